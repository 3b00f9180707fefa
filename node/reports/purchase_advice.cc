#include "node/reports/purchase_advice.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/listings/private_offers.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/meter_records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/model/state_keys.h"

namespace sanquan::reports {
namespace {

// SECURITY: sellers choose the name, and buyers paste it into a shell.
std::string plan_flag(const std::string& name) {
    const auto is_plain = [](char letter) {
        return (letter >= 'a' && letter <= 'z') || (letter >= 'A' && letter <= 'Z') ||
               (letter >= '0' && letter <= '9') || letter == '-';
    };
    if (std::ranges::all_of(name, is_plain) && !name.starts_with('-')) {
        return " --plan " + name;
    }
    std::string quoted = " --plan='";
    for (const char letter : name) {
        quoted.append(letter == '\'' ? R"('\'')" : std::string(1, letter));
    }
    return quoted + '\'';
}

// Without this option, the commands refuse terms that are dearer than those of the buyer's last order.
std::string limit_flag(const ReadView& state, const wire::Money& price) {
    const auto currency =
        contracts::peek<wire::CurrencyRecord>(state, keys::currency(price.currency()));
    if (!currency) {
        return {};
    }
    std::string digits = contracts::amount_of(price).to_string();
    if (const std::size_t decimals = currency->exponent(); decimals > 0) {
        digits.insert(0, shortfall(digits.size(), decimals + 1), '0');
        digits.insert(digits.size() - decimals, 1, '.');
    }
    return " --max-price " + digits + ':' + price.currency();
}

// Without a reference, `renew` takes a renewal that is recent or has not begun for its own earlier run, and orders nothing.
std::string reference_flag(const Agenda& agenda, const contracts::Holding& holding,
                           const wire::OrderRecord& last, bool is_agreed) {
    constexpr std::uint64_t kRecentMs = 3'600'000;
    const auto place = contracts::holding_record(agenda.state, last.id());
    const bool may_be_unused =
        is_agreed || agenda.now_ms < std::max(last.settled_ms() + kRecentMs, place->begins_ms());
    if (holding.licences.size() < 2 || !may_be_unused) {
        return {};
    }
    // Every client names a renewal so, unless a refunded one has taken the name.
    return place->renewed_by().empty() ? " --reference renew-" + last.id()
                                       : " --reference after-" + place->renewed_by();
}

std::string first_purchase_command(const ReadView& state, const std::string& listing) {
    if (contracts::find_call_offer(state, listing) != nullptr) {
        return "sanquan call " + listing + " ROUTE";
    }
    const bool is_series = contracts::plan_of(state, listing)->plan().subscription();
    return "sanquan buy " + listing + (is_series ? " -o FOLDER/" : " -o FILE");
}

}  // namespace

std::uint64_t selling_right_end_ms(const ReadView& state, const wire::ListingRecord& listing) {
    const std::string& grant = listing.terms().grant();
    return grant.empty() ? UINT64_MAX : contracts::peek_term(state, grant)->valid_until_ms();
}

std::optional<Renewal> renewal_on(const Agenda& agenda, const std::string& holder,
                                  const contracts::Holding& holding, const std::string& listing,
                                  const wire::Money* agreed) {
    if (holding.renews.empty()) {
        return std::nullopt;
    }
    const wire::Plan plan = contracts::plan_of(agenda.state, listing)->plan();
    if (plan.trial()) {
        return std::nullopt;
    }
    wire::ListingRecord record = contracts::find_listing(agenda.state, listing).record;
    const contracts::Context now = agenda.as(holder);
    wire::PlaceOrder order;
    order.set_listing(listing);
    order.set_renews(holding.renews);
    if (require_open(agenda.state, now, record).refused() ||
        require_selling_right(agenda.state, now, record.terms(), record.seller()).refused() ||
        shortfall(record.terms().licence_term_ms(), selling_right_end_ms(agenda.state, record)) <
            std::max(holding.until_ms, agenda.now_ms) ||
        check_holding(agenda.state, now, record, order).refused()) {
        return std::nullopt;
    }
    std::string command = "sanquan renew " + record.terms().asset();
    if (listing != holding.listing) {
        command.append(plan_flag(plan.name().empty() ? listing : plan.name()));
    }
    const auto last = contracts::peek_order(agenda.state, holding.renews).record;
    const wire::Money& price = agreed == nullptr ? record.terms().price() : *agreed;
    if (listing != last->listing() ||
        contracts::amount_of(price) > contracts::amount_of(last->price())) {
        // An order that is paid call by call has no price, but dearer calls need the option too.
        const auto calls = contracts::find_call_offer(agenda.state, listing);
        command.append(
            limit_flag(agenda.state, price.currency().empty() && calls ? calls->price() : price));
    }
    command.append(reference_flag(agenda, holding, *last, agreed != nullptr));
    return Renewal{std::move(record), std::move(command)};
}

std::optional<Renewal> any_renewal(const Agenda& agenda, const std::string& asset,
                                   const std::string& holder, const contracts::Holding& holding) {
    auto found = renewal_on(agenda, holder, holding, holding.listing);
    const auto offers = agenda.notes.offers.find(asset);
    if (found || offers == agenda.notes.offers.end()) {
        return found;
    }
    // The shortest term commits the customer least.
    for (const std::string& listing : offers->second) {
        auto other = renewal_on(agenda, holder, holding, listing);
        if (other && (!found || other->listing.terms().licence_term_ms() <
                                    found->listing.terms().licence_term_ms())) {
            found = std::move(other);
        }
    }
    return found;
}

void add_agreed_price(Agenda& agenda, const std::string& id,
                      const wire::NegotiationRecord& negotiation) {
    const std::string& buyer = negotiation.consumer();
    if (!agenda.has_holdings() || negotiation.state() != wire::FINALIZED || negotiation.used() ||
        !agenda.asks_about(buyer)) {
        return;
    }
    const contracts::Context now = agenda.as(buyer);
    const auto listing = contracts::find_listing(agenda.state, negotiation.listing()).record;
    if (require_open(agenda.state, now, listing).refused() ||
        require_offer_open(agenda.state, now, id).refused()) {
        return;
    }
    const auto offer = contracts::find_private_offer(agenda.state, id);
    const wire::CreateListing& terms = listing.terms();
    Item item{keys::negotiation(id),
              id,
              terms.asset(),
              std::min(terms.valid_until_ms(), offer ? offer->valid_until_ms() : UINT64_MAX),
              listing.id(),
              negotiation.price()};
    const contracts::Holding holding = holding_of(agenda.state, now, terms.asset(), buyer);
    if (const auto renewal =
            renewal_on(agenda, buyer, holding, listing.id(), &negotiation.price())) {
        item.command = renewal->command;
    } else {
        // Without a new reference, the command would only continue the earlier purchase.
        item.command = first_purchase_command(agenda.state, listing.id()) +
                       (holding.licences.empty() ? "" : " --reference " + id);
    }
    agenda.add(offer ? Duty::kPrivateOffer : Duty::kAgreedPrice, buyer, item);
}

}  // namespace sanquan::reports
