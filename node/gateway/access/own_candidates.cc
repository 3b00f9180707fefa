#include "node/gateway/access/own_candidates.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/hosting_keys.h"
#include "ledger/model/policy_keys.h"
#include "ledger/model/provision.h"
#include "ledger/model/split_keys.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/access/alert_access.h"
#include "node/gateway/access/present_time.h"
#include "node/gateway/access/statement_access.h"
#include "node/reports/task_query.h"

namespace sanquan::node {
namespace {

// An owner reads all trades in its assets. A server reads those of the series that its seller has inherited, and of what it hosts.
Result<std::vector<std::string>> assets_read_in_full(Candidates& candidates,
                                                     const LedgerService& ledger,
                                                     const Viewer& viewer,
                                                     const std::optional<std::string>& only) {
    const std::string& reader = viewer.organisation;
    std::vector lists{
        candidates.filed(viewer.only_delivers ? "succession/" : "asset/", Facet::kParty, reader)};
    if (viewer.only_delivers) {
        lists.push_back(ids_under(ledger, keys::hosted_by(reader)));
    }
    std::vector<std::string> codes;
    for (IdList& one : lists) {
        if (!only || only->empty()) {
            SANQUAN_TRY(one.append_to(codes));
            continue;
        }
        SANQUAN_TRY_ASSIGN(const auto found, one.seek(*only));
        if (found == only) {
            codes.push_back(*only);
        }
    }
    return codes;
}

bool decides_on_assets(const LedgerService& ledger, const StateSnapshot& state,
                       const std::string& office) {
    constexpr std::array kRoles{wire::LEADING_GROUP, wire::OFFICE, wire::INFORMATISATION_AUTHORITY,
                                wire::SECRECY_AUTHORITY, wire::CYBER_SECURITY_AUTHORITY};
    return std::ranges::any_of(kRoles,
                               [&](wire::Role role) { return has_role(state, office, role); }) ||
           !authority_sectors(ledger, office).empty();
}

}  // namespace

std::vector<IdList> disputed_orders(Candidates& candidates) {
    return {candidates.filed("order/", Facet::kStatus, std::to_string(wire::COMPLAINED)),
            candidates.filed("deposit/", Facet::kStatus, std::to_string(wire::DEPOSIT_DISPUTED))};
}

Status keep_own_trades(Candidates& candidates, const LedgerService& ledger, ByteView table,
                       const Viewer& viewer, const std::optional<std::string>& asset) {
    candidates.filter(table, Facet::kAsset, asset);
    if (viewer.sees_everything || candidates.state() == nullptr) {
        return {};
    }
    const std::string& reader = viewer.organisation;
    std::vector lists{candidates.filed(table, Facet::kParty, reader)};
    SANQUAN_TRY_ASSIGN(const auto codes, assets_read_in_full(candidates, ledger, viewer, asset));
    for (const std::string& code : codes) {
        lists.push_back(candidates.filed(table, Facet::kAsset, code));
    }
    for (const std::string& sector : authority_sectors(ledger, reader)) {
        lists.push_back(candidates.filed(table, Facet::kSector, sector));
    }
    if (table == "order/") {
        lists.push_back(candidates.filed("dispute/", Facet::kParty, reader));
        if (has_role(*candidates.state(), reader, wire::LEADING_GROUP)) {
            std::ranges::move(disputed_orders(candidates), std::back_inserter(lists));
        }
    }
    candidates.keep(std::move(lists));
    return {};
}

Status keep_own_grants(Candidates& candidates, const LedgerService& ledger, const Viewer& viewer) {
    // Grants are not filed by sector. An authority reads so many of them that its page fills soon.
    if (viewer.sees_everything || !authority_sectors(ledger, viewer.organisation).empty()) {
        return {};
    }
    std::vector lists{candidates.filed("grant/", Facet::kParty, viewer.organisation)};
    SANQUAN_TRY_ASSIGN(const auto codes, assets_read_in_full(candidates, ledger, viewer, {}));
    for (const std::string& code : codes) {
        lists.push_back(
            candidates.listed("grant/", list(reports::subjects::ListKind::kLicences, code)));
    }
    candidates.keep(std::move(lists));
    return {};
}

void keep_own_customers(Candidates& candidates, const std::string& asset,
                        const std::vector<std::string>& sellers) {
    const StateSnapshot* state = candidates.state();
    if (state == nullptr) {
        return;
    }
    const auto succession = contracts::or_blank(
        contracts::peek<wire::SuccessionRecord>(*state->view, keys::succession(asset)));
    std::vector<IdList> lists;
    for (const std::string& seller : sellers) {
        // An heir also serves the customers of earlier sellers.
        if (std::ranges::count(succession->handovers(), seller, &wire::SeriesHandover::heir) > 0) {
            return;
        }
        lists.push_back(candidates.listed(keys::right(asset, ""),
                                          reports::subjects::customer_list(asset, seller)));
    }
    candidates.keep(std::move(lists));
}

void keep_sellers_assets(Candidates& candidates, const std::string& seller) {
    candidates.keep(
        {candidates.filed("asset/", Facet::kParty, seller),
         candidates.listed("right/", list(reports::subjects::ListKind::kRights, seller))});
}

Status keep_office_cases(Candidates& candidates, const LedgerService& ledger, const Call& call,
                         const std::string& office) {
    const StateSnapshot* state = candidates.state();
    if (state == nullptr) {
        return {};
    }
    std::vector lists{candidates.filed("asset/", Facet::kUnprocessedProduct),
                      candidates.filed("series/", Facet::kOpen)};
    if (decides_on_assets(ledger, *state, office)) {
        const std::uint64_t horizon_ms =
            reports::task_horizon_ms(present_time(*state, call).value, std::nullopt);
        SANQUAN_TRY_ASSIGN(IdList ending,
                           candidates.due("asset/", Facet::kApprovalEnds, horizon_ms));
        lists.push_back(std::move(ending));
        lists.push_back(candidates.filed("asset/", Facet::kLacksApproval));
        // No single record says whether a series or a provision is still approved.
        lists.push_back(candidates.filed("dataset/", Facet::kLive));
        lists.push_back(ids_under(ledger, keys::statements(kProvisionForm, "asset/")));
        for (std::uint64_t level = parameter(*state->view, next_block_context(*state),
                                             contracts::Parameter::kSecurityReviewLevel);
             level <= std::uint64_t{wire::Level_MAX}; ++level) {
            lists.push_back(
                candidates.filed("asset/", Facet::kLacksSecurityReview, std::to_string(level)));
        }
    }
    candidates.keep(std::move(lists));
    return {};
}

}  // namespace sanquan::node
