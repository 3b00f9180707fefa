#include "contracts/rights/grants/rights_query.h"

#include <algorithm>
#include <iterator>
#include <set>

#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/stops/clock.h"
#include "ledger/base/limits.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

// BOUND: a holder's page ends with the page of the index on which it reaches one of these.
constexpr std::size_t kHolderScanMax = 2'048;
constexpr std::size_t kHolderPageMax = 480;

const std::string kNobody;
const std::set<std::string> kNoSigners;

Code code_of(const Verdict& verdict) {
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

HeldGrant describe(const ReadView& view, const Context& context, const std::string& id) {
    HeldGrant held;
    held.id = id;
    for (GrantLink& link : grant_chain(view, id)) {
        if (link.id == id) {
            held.record = *link.record;
        } else {
            held.rests_on.push_back(std::move(link.id));
        }
    }
    held.until_ms = paid_until(view, context, id, held.record);
    held.state = code_of(grant_live(view, context, id));
    return held;
}

std::vector<HeldGrant> describe_all(const ReadView& view, const Context& context,
                                    const google::protobuf::RepeatedPtrField<std::string>& ids) {
    std::vector<HeldGrant> grants;
    for (auto id = ids.rbegin(); id != ids.rend(); ++id) {
        grants.push_back(describe(view, context, *id));
    }
    return grants;
}

}  // namespace

Context question_context(const BlockContext& block) {
    return {block.chain, block.height, block.time, TransactionId{},
            0,           kNobody,      kNoSigners, block.rules};
}

std::optional<AssetRights> rights_on_asset(const ReadView& view, const BlockContext& block,
                                           std::string_view asset,
                                           std::optional<std::uint32_t> page) {
    if (require_asset(view, asset).refused()) {
        return std::nullopt;
    }
    const Context context = question_context(block);
    AssetRights rights;
    rights.asset = load_asset(view, asset);
    rights.state = code_of(certified(view, context, asset));
    const auto head = peek<tables::Grants>(view, asset);
    if (!page) {
        for (const auto& owner : rights.asset.owners()) {
            rights.owners.push_back({owner.organisation(), owner.basis_points(),
                                     owner_actions(view, context, owner.organisation(), asset)});
        }
        if (head) {
            rights.grants = describe_all(view, context, head->grants());
            rights.next_page =
                head->full_pages() > 0 ? std::optional(head->full_pages()) : std::nullopt;
        }
        return rights;
    }
    const auto full = peek<wire::GrantIndexRecord>(view, keys::grants(asset, *page));
    if (!full) {
        return std::nullopt;
    }
    rights.grants = describe_all(view, context, full->grants());
    rights.next_page = *page > 1 ? std::optional(*page - 1) : std::nullopt;
    return rights;
}

HeldGrant describe_grant(const ReadView& view, const BlockContext& block, const std::string& id) {
    return describe(view, question_context(block), id);
}

std::optional<HolderPage> grants_of_holder(const ReadView& view, std::string_view asset,
                                           std::string_view holder,
                                           std::optional<std::uint32_t> page) {
    const auto held = peek<wire::HolderRecord>(view, holder_proof_key(asset, holder));
    auto index =
        load<wire::GrantIndexRecord>(view, page ? keys::grants(asset, *page) : keys::grants(asset));
    if (!held || !index) {
        return page ? std::nullopt : std::optional(HolderPage());
    }
    std::set<std::string> listed(held->grants().begin(), held->grants().end());
    HolderPage found;
    for (std::uint32_t older = page ? *page - 1 : index->full_pages();; --older) {
        for (auto id = index->grants().rbegin(); id != index->grants().rend(); ++id) {
            ++found.scanned;
            if (listed.erase(*id) != 0 ? !page : peek_term(view, *id)->holder() == holder) {
                found.grants.push_back(*id);
            }
        }
        if (older == 0) {
            break;
        }
        if (found.scanned >= kHolderScanMax || found.grants.size() >= kHolderPageMax) {
            found.next_page = older;
            break;
        }
        index = load_existing<wire::GrantIndexRecord>(view, keys::grants(asset, older));
    }
    if (!page) {
        std::copy_if(held->grants().rbegin(), held->grants().rend(),
                     std::back_inserter(found.grants),
                     [&](const std::string& id) { return listed.contains(id); });
    }
    return found;
}

Bytes holder_proof_key(std::string_view asset, std::string_view holder) {
    return keys::right(asset, holder);
}

}  // namespace sanquan::contracts
