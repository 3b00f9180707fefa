// Who gives which bytes to whom, and on what terms?
#include <algorithm>
#include <vector>

#include "contracts/access/questions.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/gate/licensee.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/deposits/escrow.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/meters/meter_split.h"
#include "contracts/market/orders/first_fee.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/succession.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/stops/delivery_stops.h"

namespace sanquan::contracts::questions {
namespace {

AccessTerms terms_of_grant(const ReadView& view, const Context& now, const std::string& id) {
    const wire::GrantRecord grant = *peek_term(view, id);
    AccessTerms terms;
    terms.basis = AccessBasis::kGrant;
    terms.asset = grant.asset();
    terms.seller = seller_of_use(view, grant);
    terms.holder = grant.holder();
    terms.order = grant.order();
    terms.grant = id;
    terms.fingerprint = grant.order().empty()
                            ? load_asset(view, grant.asset()).content()
                            : licensed_content(view, now, find_order(view, grant.order()).record);
    terms.until_ms = running_term(view, now, id).until;
    if (!grant.order().empty()) {
        if (terms.until_ms <= now.time.value) {
            terms.until_ms = std::max(terms.until_ms, late_downloads_end(view, now, grant.order()));
        }
        terms.calls = find_call_offer(view, find_order(view, grant.order()).record.listing());
        const auto seal = find_seal(view, grant.order());
        terms.seal = seal && seal->content() == terms.fingerprint ? seal : nullptr;
    }
    for (const GrantLink& link : counting_links(view, grant_chain(view, id))) {
        const Constraints& constraints = link.record->constraints();
        terms.is_paid_by_use = terms.is_paid_by_use || has_operand(constraints, "payAmount");
        terms.is_metered =
            terms.is_metered || terms.is_paid_by_use || has_operand(constraints, "count");
        if (const auto most = most_uses(constraints)) {
            const std::uint64_t left = *most - std::min(*most, uses_at(view, link));
            terms.uses_left = std::min(left, terms.uses_left.value_or(left));
        }
    }
    return terms;
}

AccessTerms terms_of_order(const ReadView& view, const Context& now,
                           const wire::OrderRecord& order) {
    AccessTerms terms;
    terms.basis = AccessBasis::kOrder;
    terms.asset = order.asset();
    terms.seller = order.seller();
    terms.holder = order.buyer();
    terms.order = order.id();
    terms.must_deliver = order.status() == wire::FUNDED;
    terms.fingerprint = terms.must_deliver
                            ? ordered_content(view, order, load_asset(view, order.asset()))
                            : order.delivered();
    terms.seal = find_seal(view, order.id());
    if (terms.seal) {
        terms.must_deliver = false;
        terms.fingerprint = terms.seal->content();
    }
    if (sells_ownership(order)) {
        return terms;
    }
    terms.until_ms = promised_licence(view, order).valid_until_ms();
    terms.calls = find_call_offer(view, order.listing());
    // A server records the delivery and asks again before it sends a byte. The buyer then settles and pays for a use.
    terms.is_paid_by_use = now.has(Change::kFirstDownloadPaysFee) && !terms.seal &&
                           fee_exceeds_price(listing_of(view, order)->terms(), order.price());
    terms.is_metered = terms.is_paid_by_use && !terms.must_deliver;
    return terms;
}

std::optional<AccessTerms> terms_of_meter(const ReadView& view, const Context& now,
                                          const std::string& id) {
    const auto meter = peek<tables::Meter>(view, id);
    if (!meter) {
        return std::nullopt;
    }
    AccessTerms terms = terms_of_grant(view, now, meter->grant());
    terms.basis = AccessBasis::kMeter;
    terms.seller = meter->seller();
    terms.until_ms = std::min(terms.until_ms, with_owners_change(view, *meter).until_ms());
    terms.meter = meter;
    return terms;
}

bool is_server_stopped(const ReadView& view, const Context& now, const std::string& server,
                       const std::string& asset) {
    const auto is_running = [&](Span stop) {
        return stop.from <= now.time.value && now.time.value < stop.until;
    };
    return frozen_until(view, now, keys::organisation(server)) != 0 ||
           std::ranges::any_of(stops_of_hosting(view, now.time, asset, server), is_running);
}

bool still_serves(const ReadView& view, const Context& now, const std::string& server,
                  const std::string& asset) {
    return require_active(view, now, server).passed() && service_for(view, now, server, asset) &&
           !undeliverable_mark(view, now, server, asset);
}

// The present owners, if they may serve this licence in its seller's place.
std::vector<std::string> serving_owners(const ReadView& view, const Context& now,
                                        const AccessTerms& terms) {
    std::vector<std::string> owners;
    if (now.has(Change::kOwnersServeCustomers) && terms.basis == AccessBasis::kGrant &&
        !terms.calls) {
        const auto asset = peek_asset(view, terms.asset);
        for (const wire::OwnershipShare& owner : asset->owners()) {
            if (owner.organisation() != terms.seller) {
                owners.push_back(owner.organisation());
            }
        }
    }
    return owners;
}

// A seller is unlikely to have an edition that appeared after it had lost its right.
bool appeared_after_seller(const ReadView& view, const AccessTerms& terms, std::uint32_t number) {
    const auto edition = find_edition(view, terms.asset, number);
    const std::string right = peek_term(view, terms.grant)->parent();
    return edition && !right.empty() &&
           edition->published_ms() >= effective_term(view, right).until;
}

// The seller, each heir of a sold series and each present owner may serve. The buyer is sent to the one in whose time the
// edition appeared, because only that one is sure to have the file. Once it no longer serves, the last heir or an owner does.
AccessTerms with_server(const ReadView& view, const Context& now, const AccessQuestion& question,
                        AccessTerms terms) {
    if (!now.has(Change::kSubscribersFollowSeries) || terms.order.empty() || terms.must_deliver) {
        return terms;
    }
    const auto order = peek_existing<tables::Order>(view, terms.order);
    std::vector<Heir> servers = heirs_of(view, *order);
    const std::vector<std::string> owners = serving_owners(view, now, terms);
    if (servers.empty() && owners.empty()) {
        return terms;
    }
    servers.insert(servers.begin(), {order->seller()});
    terms.seller = servers.back().organisation;
    // The licence gains the time for which this one is stopped, so nobody else serves it meanwhile.
    if (is_server_stopped(view, now, terms.seller, terms.asset)) {
        return terms;
    }
    const bool asks_as_buyer = question.asker == terms.holder && !question.only_delivers;
    const auto asks = [&](const std::string& server) {
        return !asks_as_buyer && asks_for(view, question, server, terms.asset);
    };
    const auto serves = [&](const std::string& server) {
        return still_serves(view, now, server, terms.asset);
    };
    std::string keeper = order->seller();
    for (const Heir& server : servers) {
        if (asks(server.organisation)) {
            terms.seller = server.organisation;
            return terms;
        }
        if (question.edition > server.editions) {
            keeper = server.organisation;
        }
    }
    if (serves(keeper)) {
        terms.seller = keeper;
    }
    auto owner = std::ranges::find_if(owners, asks);
    if (owner == owners.end() && !owners.empty() &&
        (!serves(terms.seller) ||
         (servers.size() == 1 && appeared_after_seller(view, terms, question.edition)))) {
        owner = std::ranges::find_if(owners, serves);
    }
    if (owner != owners.end()) {
        terms.seller = *owner;
    }
    return terms;
}

}  // namespace

std::optional<AccessTerms> terms_of_licence(const ReadView& view, const Context& now,
                                            const AccessQuestion& question) {
    if (!question.meter.empty()) {
        return terms_of_meter(view, now, question.meter);
    }
    if (question.order.empty()) {
        return require_grant(view, question.grant).passed()
                   ? std::optional(with_server(view, now, question,
                                               terms_of_grant(view, now, question.grant)))
                   : std::nullopt;
    }
    const auto [order, verdict] = find_order(view, question.order);
    if (verdict.refused()) {
        return std::nullopt;
    }
    return with_server(view, now, question,
                       order.status() == wire::SETTLED && !sells_ownership(order)
                           ? terms_of_grant(view, now, order.usage_grant())
                           : terms_of_order(view, now, order));
}

AccessTerms terms_of_open_channel(const ReadView& view, const std::string& code) {
    const wire::AssetRecord asset = load_asset(view, code);
    AccessTerms terms;
    terms.asset = code;
    terms.seller = largest_owner(asset);
    terms.fingerprint = asset.content();
    return terms;
}

}  // namespace sanquan::contracts::questions
