// Questions that several market contracts ask: the record behind an id, who may act, what a price is worth.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/base/amount.h"
#include "ledger/codec/operations_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// The record, or the refusal to give.
template <typename Record>
struct Found {
    Record record;
    Verdict verdict;
};

Found<wire::ListingRecord> find_listing(const ReadView& view,
                                        const std::string& id);  // kListingUnknown
Found<wire::OrderRecord> find_order(const ReadView& view, const std::string& id);  // kOrderUnknown
// The same without a copy, for the steps of a licence.
Found<Shared<wire::ListingRecord>> peek_listing(const ReadView& view, const std::string& id);
Found<Shared<wire::OrderRecord>> peek_order(const ReadView& view, const std::string& id);
Shared<wire::ListingRecord> listing_of(const ReadView& view, const wire::OrderRecord& order);

Verdict require_order_status(const wire::OrderRecord& order,
                             wire::OrderStatus wanted);                          // kOrderStatus
Verdict require_buyer(const wire::OrderRecord& order, const Context& context);   // kNotTheBuyer
Verdict require_seller(const wire::OrderRecord& order, const Context& context);  // kNotTheSeller
// The sender is the order's exchange and holds the role now: kNotTheExchange.
Verdict require_exchange(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);
// As above, or the sender stands in for an exchange that lost its role, became an owner of the data or
// stayed silent past the acceptance deadline: the informatisation authority or a member of the leading
// group. So it does once a side has referred or appealed. Nobody judges what it buys, sells or owns itself. kNotTheExchange.
Verdict require_arbiter(const ReadView& view, const Context& context,
                        const wire::OrderRecord& order);

// Whether `organisation` buys, sells or owns the data of the order.
bool is_party(const ReadView& view, const wire::OrderRecord& order,
              const std::string& organisation);

// As is_party, or the listing's split pays it as an owner.
bool has_interest_in(const ReadView& view, const wire::OrderRecord& order,
                     const std::string& organisation);

// Whether it is the informatisation authority or a member of the leading group.
bool is_stand_in(const ReadView& view, const Context& context, const std::string& organisation);

// kOrderTooEarly until the moment has passed, or kDecisionAwaited if it is kUntilDecided.
Verdict require_after(const Context& context, TimeMs moment);

// kOrderDeadline when `time` lies after the deadline.
Verdict require_before(std::string_view name, TimeMs deadline, TimeMs time);

// Passes when orders and negotiations may start on the listing: listed, within its term, and neither
// it nor its seller frozen. kListingStatus, kListingEnded, kSubjectFrozen and codes of require_active.
Verdict require_open(const ReadView& view, const Context& context,
                     const wire::ListingRecord& listing);

// The listing's exchange, which judges complaints, is another than `party`, the seller or the buyer, and
// owns no part of the asset or of its sources: kSelfDeal.
Verdict require_impartial_exchange(const ReadView& view, const wire::CreateListing& terms,
                                   const std::string& party);

// The seller holds the listing's grant, live, with LIST and PRICE, and exclusive when the offer is, and is no
// authority that judges the asset: kRolesIncompatible and codes of may_act_under.
Verdict require_selling_right(const ReadView& view, const Context& context,
                              const wire::CreateListing& terms, const std::string& seller);

// A canonical amount above zero with a currency. kModePrice and the codes of check_money.
Verdict check_price(const wire::Money& price);

// Every purpose that the licence may serve, for the reviews that it asks for: those of the listing,
// those that its constraints name, and `purpose`, the order's, unless it is empty.
std::vector<std::string> purposes_of(const wire::CreateListing& terms,
                                     const std::string& purpose = {});

// The split has a share for everyone who owns the asset or a source of it now, OWNER shares for nobody
// else, and leaves the owners together what the rule asks: kSplitPayee, kNoOwnerShare.
Verdict check_owners_paid(const ReadView& view, const Context& context,
                          const wire::CreateListing& listing, const std::string& seller);

bool same_price(const wire::Money& a, const wire::Money& b);

// "CNY 120000", in minor units, as receipts show it.
std::string price_text(const wire::Money& money);

// The usage right that a purchase at `time` gives the buyer.
wire::GrantRight usage_terms(const wire::ListingRecord& listing, const std::string& buyer,
                             TimeMs time);

// The usage right that the order gives when it is settled in time, at the last moment.
wire::GrantRight promised_licence(const ReadView& view, const wire::OrderRecord& order);

// The usage right that the order gives when it is settled at `time`: of the length that was offered, within what was
// judged at the delivery. Its end does not wait for a buyer that stays silent or complains without cause, who may so be left
// with a licence that is over, but not with the delivery and the price.
wire::GrantRight settlement_terms(const ReadView& view, const wire::OrderRecord& order,
                                  TimeMs time);

// Moves the asset on to `stage`, unless an earlier order has taken it there or further.
void reach_stage(Overlay& overlay, const std::string& asset, wire::Stage stage);

// Ends the order's escrow and returns what it held, for paying out.
Amount release_escrow(Overlay& overlay, const wire::OrderRecord& order);

// Whether the seller may hand over what it sold: it may grant the licence whenever the order comes to be settled, and the data
// may be traded, and the split still pays its owners. Asked once, since nothing that comes later undoes a delivery.
// kListingStatus when an authority has revoked the listing; codes of check_grant, check_owners_paid and tradable.
Verdict may_deliver(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                    ByteView content = {});

// Returns the escrow to the buyer and closes the order.
Outcome refund(Overlay& overlay, wire::OrderRecord order, const Context& context);

}  // namespace sanquan::contracts
