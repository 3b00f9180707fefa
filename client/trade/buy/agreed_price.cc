#include "client/trade/buy/agreed_price.h"

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/support/answer.h"
#include "ledger/codec/json_format.h"

namespace sanquan::trade {
namespace {

// BOUND: a node could hand out cursors for ever.
constexpr std::size_t kNegotiationPagesMax = 10'000;

// Each negotiation leaves a reference of its buyer, so most buyers need not look through all negotiations.
bool has_never_negotiated(Buyer& buyer) {
    const auto page =
        buyer.ledger.get("/v1/records?limit=1&key=reference/" + buyer.id() + "/negotiation/");
    return page && member_list(*page, "records").empty() &&
           member_text(*page, "next_cursor").empty();
}

// The record is empty if there is none. Nodes of every release answer these requests.
Result<wire::NegotiationRecord> load_best_negotiation(Buyer& buyer, const std::string& listing) {
    wire::NegotiationRecord best;
    std::string cursor;
    for (std::size_t pages = 0; pages < kNegotiationPagesMax; ++pages) {
        std::string target = "/v1/records?limit=200&key=negotiation/";
        target.append(cursor.empty() ? "" : "&cursor=").append(client::percent_encode(cursor));
        SANQUAN_TRY_ASSIGN(const auto page, buyer.ledger.get(target));
        for (const auto& entry : member_objects(page, "records")) {
            wire::NegotiationRecord one;
            SANQUAN_TRY(read_record(member_object(entry, "record"), one));
            const bool is_usable = one.state() == wire::FINALIZED && !one.used() &&
                                   one.consumer() == buyer.id() && one.listing() == listing;
            if (is_usable &&
                (best.id().empty() || amount_of(one.price()) < amount_of(best.price()))) {
                best = std::move(one);
            }
        }
        cursor = member_text(page, "next_cursor");
        if (cursor.empty()) {
            return best;
        }
    }
    return fail(Code::kBadAnswer, "the node's list of negotiations does not end");
}

void replace_listed_price(Offer& offer, const wire::Money& agreed) {
    offer.listed_price = offer.terms.price();
    offer.price = agreed;
    *offer.terms.mutable_price() = agreed;
    boost::json::object terms = member_object(offer.listing, "terms");
    terms["price"] = to_json(agreed);
    offer.listing["terms"] = std::move(terms);
}

}  // namespace

Result<Offer> load_agreed_offer(Buyer& buyer, Offer offer) {
    if (!offer.terms.has_price() || has_never_negotiated(buyer)) {
        return offer;
    }
    SANQUAN_TRY_ASSIGN(const auto agreed, load_best_negotiation(buyer, offer.id));
    if (agreed.id().empty()) {
        return offer;
    }
    offer.negotiation = agreed.id();
    replace_listed_price(offer, agreed.price());
    if (offer.first_fee) {
        SANQUAN_TRY_ASSIGN(const Amount sum,
                           amount_of(offer.price).plus(amount_of(*offer.first_fee)));
        offer.price.set_amount(sum.encode());
    }
    return offer;
}

Offer offer_as_ordered(Offer offer, const Order& order) {
    const Amount paid = amount_of(order.record.price());
    if (paid != amount_of(offer.price)) {
        // The order does not say whether its price includes the fee.
        offer.first_fee.reset();
        offer.price = order.record.price();
        if (paid != amount_of(offer.terms.price())) {
            replace_listed_price(offer, order.record.price());
        }
    }
    return offer;
}

}  // namespace sanquan::trade
