#include "client/trade/buy/agreed_price.h"

#include <string>
#include <utility>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/trade/buy/all_pages.h"
#include "ledger/codec/json_format.h"

namespace sanquan::trade {
namespace {

// Each negotiation leaves a reference of its buyer, so most buyers need not look through all negotiations.
bool has_never_negotiated(Buyer& buyer) {
    const auto page =
        api::ListRecords("reference/" + buyer.id() + "/negotiation/").limit(1).get(buyer.ledger);
    return page && page->records().empty() && page->next_cursor().empty();
}

// The record is empty if there is none. Nodes of every release answer these requests.
Result<wire::NegotiationRecord> load_best_negotiation(Buyer& buyer, const std::string& listing) {
    wire::NegotiationRecord best;
    SANQUAN_TRY_ASSIGN(const auto entries,
                       load_all_pages(buyer, api::ListRecords("negotiation/").limit(200),
                                      &api::RecordPage::records));
    for (const auto& entry : entries) {
        wire::NegotiationRecord one;
        SANQUAN_TRY(read_record(entry.record().json(), one));
        const bool is_usable = one.state() == wire::FINALIZED && !one.used() &&
                               one.consumer() == buyer.id() && one.listing() == listing;
        if (is_usable && (best.id().empty() || amount_of(one.price()) < amount_of(best.price()))) {
            best = std::move(one);
        }
    }
    return best;
}

// The node knows private offers too. An older node has none, and a buyer with very many orders gets no answer.
Result<wire::NegotiationRecord> load_agreement(Buyer& buyer, const std::string& listing) {
    wire::NegotiationRecord agreed;
    const auto own = load_own_purchase(buyer, listing);
    if (!own && info(own.error().code).group == CodeGroup::kOperating) {
        return tl::unexpected(own.error());
    }
    if (!own || !own->mentions_agreed()) {
        return has_never_negotiated(buyer) ? agreed : load_best_negotiation(buyer, listing);
    }
    agreed.set_id(own->agreed().negotiation());
    SANQUAN_TRY(from_json(own->agreed().price().json(), *agreed.mutable_price()));
    return agreed;
}

void replace_listed_price(Offer& offer, const wire::Money& agreed) {
    offer.listed_price = offer.terms.price();
    offer.price = agreed;
    *offer.terms.mutable_price() = agreed;
}

}  // namespace

Result<Offer> load_agreed_offer(Buyer& buyer, Offer offer) {
    if (!offer.terms.has_price() || offer.listed_price) {
        return offer;
    }
    SANQUAN_TRY_ASSIGN(const auto agreed, load_agreement(buyer, offer.id));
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
