#include "client/trade/buy/offer.h"

#include <algorithm>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "ledger/base/number.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/meter_messages.h"

namespace sanquan::trade {
namespace {

constexpr std::uint64_t kWeekMs = 604'800'000;

Status check_orderable(const Buyer& buyer, const Offer& offer) {
    if (offer.ordering != Code::kOk) {
        return buyer.stop(offer.ordering, BuyObstacle::kListingClosed, {.offer = &offer});
    }
    if (offer.about.trial_used()) {
        return fail(Code::kTrialUsed, buyer.session.say("nothing was ordered", "未下单"));
    }
    if (offer.terms.mode() == wire::EXCHANGE_MODE || offer.terms.mode() == wire::COOPERATION_MODE) {
        return fail(Code::kAgreementRequired);
    }
    return offer.calls || offer.download == Code::kOk
               ? Status()
               : buyer.stop(offer.download, BuyObstacle::kNoDownload);
}

Status check_sealed_offer(const Buyer& buyer, const Offer& offer) {
    if (offer.sealed == Code::kNotInSuite) {
        return buyer.stop(offer.sealed, BuyObstacle::kSealedNotInSuite);
    }
    return offer.sealed == Code::kOk
               ? Status()
               : fail(offer.sealed, buyer.session.say("nothing was ordered", "未下单"));
}

Status read_order_price(Offer& offer) {
    offer.price = offer.terms.price();
    if (!offer.about.has_first_fee()) {
        return {};
    }
    wire::Money fee;
    SANQUAN_TRY(from_json(offer.about.first_fee().json(), fee));
    // An escrow holds one currency, so such an order would bring no file.
    if (offer.terms.has_price() && offer.price.currency() != fee.currency()) {
        offer.download = Code::kAccessUseNeeded;
        return {};
    }
    SANQUAN_TRY_ASSIGN(const Amount sum, amount_of(offer.price).plus(amount_of(fee)));
    offer.price.set_currency(fee.currency());
    offer.price.set_amount(sum.encode());
    offer.first_fee = fee;
    return {};
}

Result<std::string> choose_purpose(const Buyer& buyer, const OrderOptions& options,
                                   const Offer& offer) {
    const auto& offered = offer.terms.purposes();
    if (options.purpose.empty() && offered.size() == 1) {
        return offered.Get(0);
    }
    if (offered.empty() || std::ranges::find(offered, options.purpose) != offered.end()) {
        return options.purpose;
    }
    return buyer.stop(Code::kPurposeNotOffered, BuyObstacle::kPurposeNeeded, {.offer = &offer});
}

bool exceeds(const wire::Money& price, const wire::Money& known) {
    return !amount_of(price).is_zero() &&
           (price.currency() != known.currency() || amount_of(price) > amount_of(known));
}

// Prices are for different numbers of calls, so it compares a number that both divide.
bool has_dearer_calls(const wire::CallOffer& calls, const wire::CallOffer& known) {
    if (!calls.has_price() || calls.price().currency() != known.price().currency()) {
        return calls.has_price();
    }
    const std::uint64_t count = std::uint64_t{calls.per_calls()} * known.per_calls();
    const auto cost = cost_of_calls(calls, count);
    const auto known_cost = cost_of_calls(known, count);
    return !cost || !known_cost || *cost > *known_cost;
}

}  // namespace

Result<Offer> load_offer(Buyer& buyer, const std::string& listing) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_listing(buyer.ledger, listing));
    Offer offer;
    offer.id = listing;
    offer.listing = answer.listing();
    offer.about = answer.about();
    offer.seller = offer.listing.seller();
    SANQUAN_TRY(from_json(offer.listing.terms().json(), offer.terms));
    SANQUAN_TRY_ASSIGN(offer.content, from_hex(offer.about.content()));
    if (offer.listing.has_calls()) {
        SANQUAN_TRY(from_json(offer.listing.calls().json(), offer.calls.emplace()));
    }
    if (offer.listing.effective_status() != word_of(api::ListingStatus::kListed)) {
        offer.ordering = find_code(offer.listing.blocked_by()).value_or(Code::kListingStatus);
    }
    offer.download = find_code(offer.about.download()).value_or(Code::kBadAnswer);
    offer.sealed = find_code(offer.about.sealed()).value_or(Code::kSealedNotOffered);
    SANQUAN_TRY(read_record(offer.about.plan().json(), offer.plan));
    offer.is_series = offer.about.series().live() && !offer.calls;
    offer.is_undeliverable = offer.about.has_undeliverable() && !offer.calls;
    SANQUAN_TRY(read_order_price(offer));
    return offer;
}

std::optional<std::uint64_t> counted_uses(const wire::CreateListing& terms) {
    std::optional<std::uint64_t> most;
    for (const wire::Constraint& constraint : terms.constraints()) {
        if (constraint.left_operand() == "count" && constraint.right_operand_size() > 0) {
            auto bound = parse_whole<std::uint64_t>(constraint.right_operand(0)).value_or(0);
            bound -= constraint.operator_() == "lt" && bound > 0 ? 1U : 0U;
            most = std::min(most.value_or(bound), bound);
        }
    }
    return most;
}

bool is_dearer(const Offer& offer, const Offer& earlier) {
    return exceeds(offer.price, earlier.price) ||
           offer.terms.licence_term_ms() < earlier.terms.licence_term_ms() ||
           counted_uses(offer.terms).value_or(UINT64_MAX) <
               counted_uses(earlier.terms).value_or(UINT64_MAX) ||
           (offer.calls && earlier.calls && has_dearer_calls(*offer.calls, *earlier.calls));
}

Result<api::OwnPurchase> load_own_purchase(Buyer& buyer, const std::string& listing) {
    return api::get_own_purchase(buyer.ledger, listing);
}

Status check_max_price(const Session& session, const std::optional<TypedMoney>& limit,
                       const wire::Money& price) {
    SANQUAN_TRY_ASSIGN(const Amount amount, Amount::decode(price.amount()));
    if (!limit || amount.is_zero() ||
        (price.currency() == limit->currency && amount <= limit->amount)) {
        return {};
    }
    return fail(Code::kPriceAboveLimit,
                session.say("the price is {0}, and your limit is {1}", "价格为 {0}，本方上限为 {1}",
                            price_words(session, price),
                            session.directory().money(limit->amount.to_string(), limit->currency)));
}

Result<wire::PlaceOrder> make_order(Buyer& buyer, const OrderOptions& options, const Offer& offer,
                                    const std::string& reference) {
    SANQUAN_TRY(check_orderable(buyer, offer));
    SANQUAN_TRY(check_max_price(buyer.session, options.max_price, offer.price));
    if (offer.earlier && !options.max_price && !options.is_asked &&
        is_dearer(offer, *offer.earlier)) {
        return buyer.stop(Code::kPriceAboveLimit, BuyObstacle::kDearer, {.offer = &offer});
    }
    wire::PlaceOrder order;
    order.set_renews(offer.renews);
    order.set_client_reference(reference);
    order.set_listing(offer.id);
    order.set_negotiation(offer.negotiation);
    SANQUAN_TRY_ASSIGN(*order.mutable_purpose(), choose_purpose(buyer, options, offer));
    if (options.sealed || offer.about.sealed_required()) {
        SANQUAN_TRY(check_sealed_offer(buyer, offer));
        order.set_sealed_content(offer.content);
    }
    if (offer.terms.has_price() || offer.first_fee) {
        *order.mutable_price() = offer.price;
    }
    const std::uint64_t longest = offer.listing.acceptance_ms_max();
    const std::uint64_t usual = longest == 0 ? kWeekMs : std::min(kWeekMs, longest);
    const auto asked = static_cast<std::uint64_t>(options.accept_within.count());
    order.set_delivery_deadline_ms(buyer.ledger.time().value +
                                   static_cast<std::uint64_t>(options.deliver_within.count()));
    order.set_acceptance_deadline_ms(order.delivery_deadline_ms() + (asked > 0 ? asked : usual));
    return order;
}

}  // namespace sanquan::trade
