// A listing as its buyer reads it, and the order that takes it.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "client/support/directory.h"
#include "client/trade/buy/buyer.h"
#include "ledger/codec/calls.pb.h"

namespace sanquan::trade {

struct Offer {
    std::string id;
    std::string seller;
    wire::CreateListing terms;
    std::optional<wire::CallOffer> calls;  // if it sells calls instead of a file
    Bytes content;
    // What the ledger would say to an order, to its download, and to sealed delivery.
    Code ordering = Code::kOk;
    Code download = Code::kOk;
    Code sealed = Code::kOk;
    std::optional<wire::Money> first_fee;  // the fee per use that the order pays for its download
    wire::Money price;                     // of an order: the listed one and that fee
    // With an agreed price (agreed_price.h), `terms` and `price` hold that one instead.
    std::optional<wire::Money> listed_price;
    std::string negotiation;  // that a new order uses
    wire::Plan plan;
    bool is_series = false;
    bool is_undeliverable = false;  // its seller's service has said so
    // The rest is for a new order (quote.h).
    std::shared_ptr<const Offer> earlier;  // the terms that the buyer knows, and expects
    std::optional<TimeMs> held_until;      // when the buyer's running licence ends
    std::string renews;                    // the order whose licence the new one continues
    Code renewing = Code::kOk;             // why it cannot
    // As the node has them: with the listed price and the registered content.
    api::Listing listing;
    api::ListingAbout about;

    // Listings that have replaced each other share this id.
    [[nodiscard]] std::string latest_id() const {
        return about.successor().empty() ? id : about.successor();
    }
};

Result<Offer> load_offer(Buyer& buyer, const std::string& listing);

// The uses or calls that one licence allows, if it counts them.
std::optional<std::uint64_t> counted_uses(const wire::CreateListing& terms);

// Whether the offer asks more than `earlier`, or gives less time or fewer uses.
bool is_dearer(const Offer& offer, const Offer& earlier);

// What a purchase without a reference does. The node chooses, from the buyer's orders and licences for the listing's asset.
Result<api::OwnPurchase> load_own_purchase(Buyer& buyer, const std::string& listing);

// What a buyer chooses when it orders.
struct OrderOptions {
    std::string purpose;  // empty: the only one that is offered
    std::optional<TypedMoney> max_price;
    std::chrono::milliseconds deliver_within = std::chrono::hours(1);
    std::chrono::milliseconds accept_within{};  // 0: a week, or what the listing allows
    bool sealed = false;
    bool is_asked = false;    // a person sees the price and answers, so a rise needs no `max_price`
    bool must_renew = false;  // the licence may not run beside the buyer's present one
};

// kPriceAboveLimit, kBadAmount.
Status check_max_price(const Session& session, const std::optional<TypedMoney>& limit,
                       const wire::Money& price);

// The order, with deadlines that count from now. It refuses what cannot be bought, or not within the options.
Result<wire::PlaceOrder> make_order(Buyer& buyer, const OrderOptions& options, const Offer& offer,
                                    const std::string& reference);

}  // namespace sanquan::trade
