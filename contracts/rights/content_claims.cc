#include "contracts/rights/content_claims.h"

#include <algorithm>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/standing.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts {
namespace {

// An asset has one set of twins, so one that has ties already needs consent like a stranger's.
// A released twin takes none, because they would join the owners of its former lead.
bool may_become_twin(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                     const wire::ContentHolder& holder) {
    return have_same_owners(asset, load_asset(view, lead_of(view, holder.asset()))) &&
           !exists(view, keys::content_ties(code)) && !load_ties(view, holder.asset()).released();
}

// An ended asset still protects its content for an appeal, for its twins and for co-owners.
ContentClaim claim_after_end(const ReadView& view, const Context& context, std::string_view code,
                             const wire::AssetRecord& asset, const ContentHolders& holders) {
    ContentClaim claim{holders.front().asset(), wire::COPY_SUCCESSOR};
    for (const wire::ContentHolder& holder : holders) {
        const wire::AssetRecord lead = load_asset(view, lead_of(view, holder.asset()));
        if (!holder.decided() && may_become_twin(view, code, asset, holder)) {
            return {holder.asset(), wire::COPY_TWIN};
        }
        if (context.time.value < lead.appeal_ends_ms() || lead.owners_size() > 1 ||
            !twins_of(view, holder.asset()).record.lead().empty()) {
            claim = {holder.asset()};
        }
    }
    return claim;
}

ContentClaim claim_against(const ReadView& view, const Context& context, std::string_view code,
                           const wire::AssetRecord& asset, const ContentHolders& holders) {
    ContentClaim claim;
    for (const wire::ContentHolder& holder : holders) {
        const wire::AssetRecord lead = load_asset(view, lead_of(view, holder.asset()));
        if (has_ended(lead.status())) {
            continue;
        }
        if (may_become_twin(view, code, asset, holder) && can_pass_on(view, context, holder)) {
            return {holder.asset(), wire::COPY_TWIN};
        }
        if (claim.earlier.empty()) {
            claim.earlier = holder.asset();
        }
    }
    return claim.earlier.empty() ? claim_after_end(view, context, code, asset, holders) : claim;
}

}  // namespace

ContentHolders holders_of(const ReadView& view, ByteView digest) {
    if (const auto record = peek<wire::ContentHoldersRecord>(view, keys::content_holders(digest))) {
        return {record->holders().begin(), record->holders().end()};
    }
    ContentHolders holders;
    if (const auto first = peek<wire::DatasetIdRecord>(view, keys::content(digest))) {
        holders.emplace_back().set_asset(first->asset());
    }
    return holders;
}

ContentHolders holders_before(const ReadView& view, std::string_view code, ContentHolders holders) {
    const std::string first = twins_of(view, code).first;
    holders.erase(std::ranges::find_if(holders,
                                       [&](const wire::ContentHolder& holder) {
                                           return twins_of(view, holder.asset()).first == first;
                                       }),
                  holders.end());
    return holders;
}

bool can_pass_on(const ReadView& view, const Context& context, const wire::ContentHolder& holder) {
    const wire::AssetRecord lead = load_asset(view, lead_of(view, holder.asset()));
    if (has_ended(lead.status()) || lead.certificate().empty()) {
        return false;
    }
    return !holder.decided() ||
           (lead.open_objections() == 0 &&
            require_no_appeal_possible(view, context, holder.asset()).passed());
}

ContentClaim claim_to(const ReadView& view, const Context& context, std::string_view code,
                      const wire::AssetRecord& asset, ByteView digest) {
    if (twin_rests(view, code, asset)) {
        return {lead_of(view, code)};
    }
    const ContentHolders holders = holders_of(view, digest);
    const std::string lead = lead_of(view, code);
    const auto is_own = [&](const auto& holder) { return lead_of(view, holder.asset()) == lead; };
    if (holders.empty() || std::ranges::any_of(holders, is_own)) {
        return {};
    }
    ContentClaim claim = claim_against(view, context, code, asset, holders);
    if (const auto permit = peek<wire::CopyPermitRecord>(view, keys::copy_permit(code, digest))) {
        claim.title = permit->title();
    }
    return claim;
}

std::string copy_command(std::string_view form, std::string_view code, ByteView digest) {
    std::string command = "sanquan attest ";
    command.append(form).append(" --of ").append(code);
    command.append(" --set digest=").append(to_hex(digest));
    return form == kCopyDecisionForm ? command.append(" --set reason=TEXT --file FILE") : command;
}

Verdict refuse_copy(std::string_view code, std::string_view earlier, ByteView digest) {
    return refuse(Code::kCopyNeedsConsent, {fact("asset", code), fact("same_content_as", earlier)},
                  {fact("owners_consent", copy_command(kCopyConsentForm, code, digest)),
                   fact("authority_decides", copy_command(kCopyDecisionForm, code, digest))});
}

}  // namespace sanquan::contracts
