// Takes one purchase from wherever the ledger says that it is to the file and the voucher.
//
// Every run of it uses the same reference, which the ledger accepts once. So a run that is killed, repeated elsewhere or
// started twice cannot pay twice, and it needs no state of its own.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "client/trade/buy/description_check.h"
#include "client/trade/buy/offer.h"
#include "client/trade/buy/order.h"
#include "client/trade/buy/receive.h"
#include "client/trade/buy/sealed_order.h"
#include "ledger/proof/trade_voucher.h"

namespace sanquan::trade {

// For a series, `out` may be a folder. It gets the ordered edition and the voucher; folder_pass.h brings the rest.
struct PurchaseOptions : OrderOptions, ReceiveOptions {
    std::string listing;                   // or an order to finish, such as that of a whole asset
    std::string reference;                 // empty: the node finds one for the asset
    std::string complaint;                 // a reason to complain instead of accepting
    std::filesystem::path voucher;         // empty: beside the file
    bool inspect = false;                  // stop before accepting
    bool accept_anyway = false;            // even if the file is not as described
    bool order_anyway = false;             // even if the file cannot be downloaded or saved now
    std::shared_ptr<const Offer> earlier;  // the terms that the buyer expects; empty: the listing's

    [[nodiscard]] bool names_order() const { return listing.starts_with("O-"); }
};

class PurchaseListener : public SealedListener {
  public:
    // Comes before anything is signed under these terms.
    virtual void on_terms(const Offer& offer, bool is_sealed) = 0;
    virtual void on_ordered(const std::string& order) = 0;
    // An earlier run has placed the order, perhaps from another listing of the asset, or without sealing.
    virtual void on_continued(const Order& order) = 0;
    virtual void on_other_listing(const Order& order) = 0;
    virtual void on_not_sealed(const Order& order) = 0;

    // A failure declines, and ends the purchase with that error.
    virtual Status confirm_order(const Offer& offer) = 0;
    virtual Status confirm_acceptance(const Order& order) = 0;
    // The error is kWrongContent or kNotAsDescribed.
    virtual bool wants_complaint(const Order& order, const Error& wrong_content) = 0;
};

// How far a purchase has come. After a failure too, it says where the money is.
struct PurchaseReport {
    Status outcome;
    std::string reference;
    api::OwnPurchase own;  // the earlier purchase that stands in the way; otherwise empty
    Offer offer;
    Order order;               // without an id, unless the purchase has one
    bool has_ordered = false;  // in this run
    bool was_settled = false;  // before this run
    bool fills_folder = false;
    std::filesystem::path file;
    std::filesystem::path voucher;
    DescriptionCheck check;               // of a delivery that was not accepted before this run
    std::optional<VerifiedTrade> proven;  // once the voucher is saved
};

// After a success the order is settled, or it is delivered (`inspect`) or complained of.
PurchaseReport purchase(Buyer& buyer, const PurchaseOptions& options, PurchaseListener& listener);

}  // namespace sanquan::trade
