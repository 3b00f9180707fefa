// Says who may decide a buyer's complaint. Either side can insist on a decision that it can appeal,
// and need never lose because an arbiter stays silent. Pure.
//
//  1. The order's exchange is the arbiter. Either side can refer the complaint to the "stand-ins":
//     the informatisation authority and the members of the leading group. They decide from the
//     start if the exchange has hosted the order.
//  2. If nobody decides by the deadline, the seller loses, or the buyer in a sealed order. That
//     side removes the deadline by referring the complaint.
//  3. If the network requires panels, an arbiter may decide alone only about a small sum. Otherwise
//     it may decide any complaint alone.
//  4. A stand-in's decision takes effect only after the time for an appeal. So does the exchange's,
//     if panels are required or a side has referred the complaint.
//  5. A different office hears the appeal. It convenes a panel, but may decide alone about a small
//     sum that no panel has heard.
#pragma once

#include <string>

#include "contracts/core/contract.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

// Whether the sender may refer the complaint now: kNotTheBuyer, kOrderStatus, kDisputeStatus.
Verdict may_refer(const ReadView& view, const Context& context, const wire::OrderRecord& order);

// Whether the sender may decide the complaint without a panel and without the losing side's signature: kNotTheExchange,
// kOrderStatus, kPanelRequired, kDisputeStatus, kOrderDeadline, kSameOffice.
Verdict may_decide_alone(const ReadView& view, const Context& context,
                         const wire::OrderRecord& order);

// Whether such a decision of the sender is recorded as a ruling, instead of being carried out at once.
bool decision_awaits_appeal(const ReadView& view, const Context& context,
                            const wire::OrderRecord& order);

// The sender may hear the appeal, if there is one: kSameOffice.
Verdict require_second_office(const Context& context, const wire::DisputeRecord& dispute);

// `member` may sit on the panel that hears the appeal, if there is one: kSameOffice, kSeatNotIndependent.
Verdict require_independent_seat(const ReadView& view, const Context& context,
                                 const wire::DisputeRecord& dispute, const std::string& member);

// Ends the complaint without a refund. A delivery counts as accepted, and a deposit runs on.
Outcome dismiss_complaint(Overlay& overlay, const Context& context, wire::OrderRecord order);

}  // namespace sanquan::contracts
