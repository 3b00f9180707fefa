#include "contracts/rights/content/content_claims.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/content/trivial_content.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {
namespace {

// Whether the asset gets a title by having the holder's owners. A released twin gives none, because
// the new asset would be tied to the owners of its former lead. A copy made by consent gives none,
// because that consent does not cover the new asset.
bool shares_owners(const ReadView& view, const wire::AssetRecord& asset,
                   const wire::ContentHolder& holder) {
    return have_same_owners(asset, load_asset(view, lead_of(view, holder.asset()))) &&
           !holder.consented() && !load_ties(view, holder.asset()).released();
}

// An asset has one set of twins, so one that has ties already needs consent like a stranger's.
// A holder stands for its twins, one of which may still have the content.
wire::CopyTitle own_title(const ReadView& view, std::string_view code,
                          const wire::AssetRecord& asset, const wire::ContentHolder& holder,
                          ByteView digest) {
    if (asset.content() != digest || (load_asset(view, holder.asset()).content() != digest &&
                                      twins_of(view, holder.asset()).record.lead().empty())) {
        return wire::COPY_PART;
    }
    return exists<tables::ContentTies>(view, code) ? wire::COPY_TITLE_UNSPECIFIED : wire::COPY_TWIN;
}

// Ceded content comes back when all who had the title to it have ended.
ContentHolders with_title(const ReadView& view, ContentHolders holders) {
    const auto is_live = [&](const wire::ContentHolder& holder) {
        return !holder.ceded() &&
               !has_ended(load_asset(view, lead_of(view, holder.asset())).status());
    };
    if (std::ranges::any_of(holders, &wire::ContentHolder::ceded) &&
        std::ranges::any_of(holders, is_live)) {
        std::erase_if(holders, [](const auto& holder) { return holder.ceded(); });
    }
    return holders;
}

// Whether the asset registered the content before all its holders recorded it as a batch. It then
// has priority, because anybody can copy a digest from the public notice into a batch, which nobody
// examines.
bool precedes_batches(const ReadView& view, std::string_view code, ByteView digest,
                      const ContentHolders& holders) {
    const auto asset = peek<tables::Asset>(view, code);
    if (!asset || !asset->certificate().empty() || asset->content() != digest) {
        return false;
    }
    const std::uint64_t since = content_since(view, code, *asset);
    return std::ranges::all_of(holders, [&](const wire::ContentHolder& holder) {
        return since < holder.collected_ms() &&
               load_asset(view, holder.asset()).content() != digest;
    });
}

// An ended asset still protects its content for an appeal, for its twins and for co-owners.
ContentClaim claim_after_end(const ReadView& view, const Context& context, std::string_view code,
                             const wire::AssetRecord& asset, ByteView digest,
                             const ContentHolders& holders) {
    ContentClaim claim{holders.front().asset(), wire::COPY_SUCCESSOR};
    for (const wire::ContentHolder& holder : holders) {
        const wire::AssetRecord lead = load_asset(view, lead_of(view, holder.asset()));
        const wire::CopyTitle title = own_title(view, code, asset, holder, digest);
        if (title != wire::COPY_TITLE_UNSPECIFIED && !holder.decided() &&
            shares_owners(view, asset, holder)) {
            return {holder.asset(), title};
        }
        if (context.time.value < lead.appeal_ends_ms() || lead.owners_size() > 1 ||
            !twins_of(view, holder.asset()).record.lead().empty()) {
            claim = {holder.asset()};
        }
    }
    return claim;
}

// The same sources give the same bytes, so a product that ended with its franchise does not keep them from the successor.
bool remakes_product(const ReadView& view, std::string_view code, const std::string& earlier) {
    const auto former = peek<tables::Derivation>(view, earlier);
    const auto remade = peek<tables::Derivation>(view, code);
    if (!former || !remade) {
        return false;
    }
    const auto sources = sources_of_asset(view, code);
    const auto former_sources = sources_of_asset(view, earlier);
    const auto is_kept = [&](const wire::AggregationInput& source) {
        return std::ranges::count(sources, source.asset(), &wire::AggregationInput::asset) > 0 ||
               peek_asset(view, source.asset())->derived();
    };
    const auto has_lost_franchise = [&](const wire::AggregationInput& source) {
        const std::string id = peek_term(view, source.grant())->franchise();
        return !id.empty() &&
               peek_existing<tables::Franchise>(view, id)->valid_until_ms() <= remade->time_ms();
    };
    return std::ranges::all_of(former_sources, is_kept) &&
           std::ranges::any_of(former_sources, has_lost_franchise);
}

ContentClaim claim_against(const ReadView& view, const Context& context, std::string_view code,
                           const wire::AssetRecord& asset, ByteView digest,
                           const ContentHolders& holders) {
    ContentClaim claim;
    for (const wire::ContentHolder& holder : holders) {
        const wire::AssetRecord lead = load_asset(view, lead_of(view, holder.asset()));
        if (has_ended(lead.status())) {
            continue;
        }
        if (shares_owners(view, asset, holder) && can_pass_on(view, context, holder)) {
            return {holder.asset(), own_title(view, code, asset, holder, digest)};
        }
        if (!claim.lacks_title()) {
            const bool is_remade = context.has(Change::kFranchisesSucceed) && asset.derived() &&
                                   remakes_product(view, code, holder.asset());
            claim = {holder.asset(),
                     is_remade ? wire::COPY_SUCCESSOR : wire::COPY_TITLE_UNSPECIFIED};
        }
    }
    return claim.earlier.empty() ? claim_after_end(view, context, code, asset, digest, holders)
                                 : claim;
}

}  // namespace

ContentHolders holders_of(const ReadView& view, ByteView digest) {
    if (const auto record = peek<tables::DigestHolders>(view, in_hex(digest))) {
        return {record->holders().begin(), record->holders().end()};
    }
    ContentHolders holders;
    if (const auto first = peek<tables::Digest>(view, in_hex(digest))) {
        holders.emplace_back().set_asset(first->asset());
    }
    return holders;
}

ContentHolders holders_before(const ReadView& view, std::string_view code, ContentHolders holders) {
    holders = with_title(view, std::move(holders));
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
    const wire::ContentTiesRecord ties = load_ties(view, holder.asset());
    if (has_ended(lead.status()) || lead.certificate().empty() || holder.consented() ||
        (ties.released() && ties.title() == wire::COPY_CONSENTED)) {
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
    const ContentHolders holders = with_title(view, holders_of(view, digest));
    const std::string lead = lead_of(view, code);
    const auto is_own = [&](const auto& holder) {
        return holder.consented() ? holder.asset() == code : lead_of(view, holder.asset()) == lead;
    };
    if (holders.empty() || std::ranges::any_of(holders, is_own) ||
        is_trivial_content(context, digest)) {
        return {};
    }
    ContentClaim claim = claim_against(view, context, code, asset, digest, holders);
    if (const auto permit = peek<tables::CopyPermit>(view, code, in_hex(digest))) {
        return {permit->holder().empty() ? claim.earlier : permit->holder(), permit->title()};
    }
    return claim.lacks_title() && precedes_batches(view, code, digest, holders) ? ContentClaim()
                                                                                : claim;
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
