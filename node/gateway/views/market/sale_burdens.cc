#include "node/gateway/views/market/sale_burdens.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <set>
#include <vector>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/pledges.h"
#include "contracts/rights/revenue/dues.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/ownership_keys.h"

namespace sanquan::node {
namespace {

// BOUND: full pages of an asset's grants that one answer reads, the newest first.
constexpr std::uint32_t kBurdenPagesMax = 4;

std::string date_if_ahead(std::uint64_t until, const contracts::Context& context) {
    return std::to_string(until > context.time.value ? until : 0);
}

wire::GrantIndexRecord grant_index_of(const ReadView& view, const std::string& code) {
    return contracts::load<wire::GrantIndexRecord>(view, keys::grants(code))
        .value_or(wire::GrantIndexRecord());
}

// Every exclusive grant, and the newest of the others.
std::set<std::string> grants_to_show(const ReadView& view, const std::string& code) {
    const wire::GrantIndexRecord index = grant_index_of(view, code);
    std::set<std::string> ids(index.exclusive().begin(), index.exclusive().end());
    ids.insert(index.grants().begin(), index.grants().end());
    for (std::uint32_t back = 0; back < std::min(index.full_pages(), kBurdenPagesMax); ++back) {
        const auto page = contracts::load_existing<wire::GrantIndexRecord>(
            view, keys::grants(code, index.full_pages() - back));
        ids.insert(page.grants().begin(), page.grants().end());
    }
    return ids;
}

bool owners_can_revoke(const ReadView& view, const contracts::Context& context,
                       const std::string& id, const wire::GrantRecord& grant) {
    if (context.has(contracts::Change::kUnpaidLicencesRevocable)) {
        return !contracts::is_paid(view, context, id, grant);
    }
    return grant.order().empty() && !contracts::exists(view, keys::in_kind(id));
}

boost::json::object remaining_right_json(const wire::GrantRecord& grant, std::uint64_t until,
                                         bool revocable, const wire::AssetRecord& asset) {
    boost::json::array actions;
    for (const int action : grant.actions()) {
        actions.emplace_back(contracts::name_of(static_cast<wire::Action>(action)));
    }
    return {{"right", contracts::name_of(grant.right())},
            {"actions", std::move(actions)},
            {"exclusive", grant.exclusive()},
            {"valid_from_ms", std::to_string(grant.valid_from_ms())},
            {"valid_until_ms", std::to_string(until)},
            {"revocable", revocable},
            {"held_by_owner", contracts::share_of(asset, grant.holder()) > 0}};
}

// The end of the running agreement that made the licence; 0 if there is none.
std::uint64_t agreement_end_of(const ReadView& view, const wire::GrantRecord& licence) {
    const auto link = licence.order().empty() ? nullptr
                                              : contracts::peek<wire::ReferenceRecord>(
                                                    view, keys::order_agreement(licence.order()));
    return link ? contracts::find_agreement(view, link->subject()).record.ends_ms() : 0;
}

// A link is safe from its asset's owners and from its grantor once each has pledged it, now or in an earlier sale.
bool others_can_revoke(const ReadView& view, const contracts::Context& context,
                       const std::set<std::string>& sellers, const contracts::RoyaltySource& source,
                       const std::vector<contracts::GrantLink>& chain) {
    if (!context.has(contracts::Change::kSaleShowsBurdens)) {
        return true;
    }
    const bool owners_pledge = contracts::can_pledge(view, context, *source.record, sellers);
    return std::ranges::any_of(chain, [&](const contracts::GrantLink& link) {
        const auto pledge = contracts::load<wire::PledgeRecord>(view, keys::pledge(link.id))
                                .value_or(wire::PledgeRecord());
        const bool grantor_pledges = link.record->parent().empty() || pledge.grantor_bound() ||
                                     sellers.contains(link.record->grantor());
        return !grantor_pledges || !(owners_pledge || pledge.owners_bound());
    });
}

// What a buyer that owns none of the sources would owe their owners.
std::uint64_t share_of_sources(const ReadView& view, const contracts::Context& context,
                               const std::vector<contracts::RoyaltySource>& sources) {
    std::uint64_t total = 0;
    const auto rounded = context.has(contracts::Change::kPromisedSharesPaid)
                             ? contracts::DuesRounded::kUp
                             : contracts::DuesRounded::kDown;
    for (const auto& [owner, due] : contracts::dues_of(view, context, {}, sources, "", rounded)) {
        total += due;
    }
    return total == 0 ? 0
                      : std::max(total, contracts::parameter(
                                            view, context, contracts::Parameter::kOwnersShareMin));
}

}  // namespace

void add_remaining_rights(const ReadView& sold, const contracts::Context& context,
                          const std::string& code, boost::json::object& body) {
    const wire::AssetRecord asset = contracts::load_asset(sold, code);
    const wire::GrantIndexRecord index = grant_index_of(sold, code);
    const bool is_cut = index.full_pages() > kBurdenPagesMax;
    boost::json::array rights;
    std::uint64_t irrevocable = is_cut ? index.usage_until_ms() : 0;
    std::uint64_t agreements = 0;
    std::uint64_t operated = is_cut ? index.operation_until_ms() : 0;
    for (const std::string& id : grants_to_show(sold, code)) {
        const std::uint64_t until = contracts::running_term(sold, context, id).until;
        if (until <= context.time.value) {
            continue;
        }
        const wire::GrantRecord grant = *contracts::peek_term(sold, id);
        const bool revocable = owners_can_revoke(sold, context, id, grant);
        const bool operates = grant.right() == wire::OPERATION_MANAGEMENT;
        irrevocable = std::max(irrevocable, revocable ? 0 : until);
        operated = std::max(operated, operates ? until : 0);
        agreements = std::max(agreements, agreement_end_of(sold, grant));
        if (operates || grant.exclusive()) {
            rights.push_back(remaining_right_json(grant, until, revocable, asset));
        }
    }
    // Only an operator that keeps its right can still deliver what it offers.
    const auto offers = contracts::peek<wire::OffersRecord>(sold, keys::offers(code));
    body["rights"] = std::move(rights);
    body["rights_left_off"] = is_cut;
    body["irrevocable_until_ms"] = date_if_ahead(irrevocable, context);
    body["agreements_until_ms"] = date_if_ahead(agreements, context);
    body["offered_until_ms"] =
        date_if_ahead(offers ? std::min(offers->until_ms(), operated) : 0, context);
}

void add_owners_rights(const ReadView& view, const contracts::Context& context,
                       const std::string& code, boost::json::object& body) {
    const wire::AssetRecord asset = contracts::load_asset(view, code);
    std::uint64_t operation = 0;
    std::uint64_t exclusive = 0;
    for (const std::string& id : grants_to_show(view, code)) {
        const wire::GrantRecord grant = *contracts::peek_term(view, id);
        if (contracts::share_of(asset, grant.holder()) > 0) {
            const std::uint64_t until = contracts::effective_term(view, id).until;
            operation = std::max(operation, grant.right() == wire::USAGE ? 0 : until);
            exclusive = std::max(exclusive, grant.exclusive() ? until : 0);
        }
    }
    body["owners_operation_until_ms"] = date_if_ahead(operation, context);
    body["owners_exclusive_until_ms"] = date_if_ahead(exclusive, context);
}

void add_sources(const ReadView& view, const contracts::Context& context, const std::string& code,
                 boost::json::object& body) {
    const std::vector<contracts::RoyaltySource> sources =
        contracts::royalty_sources_of(view, code, "");
    const std::set<std::string> sellers = contracts::willing_sellers(
        view, context, contracts::load_asset(view, code), context.signers);
    boost::json::array list;
    for (const contracts::RoyaltySource& source : sources) {
        const auto chain = contracts::source_chain(view, source.grant);
        boost::json::object item{
            {"asset", source.asset},
            {"valid_until_ms", std::to_string(contracts::chain_end_ms(chain))},
            {"owners_basis_points", share_of_sources(view, context, {source})},
            {"revocable", others_can_revoke(view, context, sellers, source, chain)}};
        if (source.terms && source.terms->has_price_min()) {
            item["price_min"] = to_json(source.terms->price_min());
        }
        list.push_back(std::move(item));
    }
    boost::json::array constraints;
    if (const auto derivation =
            contracts::peek<wire::DerivationRecord>(view, keys::derivation(code))) {
        for (const wire::Constraint& constraint : derivation->constraints()) {
            constraints.push_back(to_json(constraint));
        }
    }
    const auto own = contracts::peek<wire::SourceRecord>(view, keys::source(code));
    body["sources"] = std::move(list);
    body["sources_basis_points"] = share_of_sources(view, context, sources);
    body["constraints"] = std::move(constraints);
    body["pledged_until_ms"] = date_if_ahead(own ? own->pledged_until_ms() : 0, context);
}

}  // namespace sanquan::node
