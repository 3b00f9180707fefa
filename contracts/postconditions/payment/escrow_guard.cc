// What must happen before a price leaves its escrow for the seller.
#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/working_days.h"
#include "contracts/market/orders/price_hold.h"
#include "contracts/postconditions/payment/guards.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/agreement_keys.h"
#include "ledger/model/payment_keys.h"

namespace sanquan::contracts::payment {
namespace {

// BOUND: objections in one list. One that finds no place still holds the price, like one from before the upgrade.
constexpr int kListedObjectionsMax = 64;

// The order keeps its acceptance deadline, because the licence that the delivery reserved is measured from it.
void give_time_to_complain(WriteSet& writes, const wire::OrderRecord& order) {
    const Context& context = writes.context;
    const std::uint64_t by_rule =
        context.time.value + parameter(writes.overlay, context, Parameter::kAcceptanceMsMin);
    const TimeMs least = reach_working_day(
        writes.overlay, context, TimeMs{std::max(by_rule, order.acceptance_deadline_ms())});
    // The signature under an agreement is also its acceptance.
    if (order.acceptance_deadline_ms() >= least.value ||
        exists<tables::OrderAgreement>(writes.overlay, order.id())) {
        return;
    }
    wire::ComplaintTimeRecord record;
    record.set_until_ms(least.value);
    store(writes.overlay, keys::complaint_time(order.id()), record);
    writes.outcome.facts.push_back(fact("complaint_deadline", least));
}

Verdict require_no_hold(const WriteSet& writes, const wire::OrderRecord& order) {
    const auto hold = price_hold(writes.before(), writes.context, order);
    if (!hold) {
        return kPass;
    }
    if (hold->until.value == kUntilDecided) {
        return refuse(hold->is_upheld ? Code::kDecisionAwaited : Code::kAssetObjected,
                      {fact("asset", hold->asset)});
    }
    if (hold->is_upheld) {
        return refuse(Code::kPriceHeld, {fact("asset", hold->asset), fact("upheld", "yes")},
                      {fact("operation", "cancel_order"), fact("block_time after", hold->until)});
    }
    return refuse(Code::kAssetObjected,
                  {fact("asset", hold->asset), fact("held_until", hold->until)},
                  {fact("block_time after", hold->until)});
}

}  // namespace

Verdict guard_escrow(WriteSet& writes, const Written<wire::OrderRecord>& order) {
    if (!order.before || !order.before->has_price()) {
        return kPass;
    }
    if (order.after->status() == wire::DELIVERED) {
        give_time_to_complain(writes, *order.after);
    }
    return order.after->status() == wire::SETTLED ? require_no_hold(writes, *order.before) : kPass;
}

Verdict note_objection(WriteSet& writes, const Written<wire::ObjectionRecord>& objection) {
    const std::size_t slash = objection.id.find('/');
    const Bytes key = keys::holds(objection.id.substr(0, slash));
    const std::string objector(objection.id.substr(slash + 1));
    const auto& after = objection.after;
    auto record = load<wire::HoldsRecord>(writes.overlay, key).value_or(wire::HoldsRecord());
    auto& list = *record.mutable_objections();
    list.erase(std::remove_if(list.begin(), list.end(),
                              [&](const auto& open) { return open.objector() == objector; }),
               list.end());
    // An appeal against the dismissal of an objection does not keep the price in escrow.
    const bool is_upheld = after && after->state() == wire::OBJECTION_APPEALED &&
                           after->appeal().against() == wire::OBJECTION_UPHELD;
    const bool is_open = after && after->state() == wire::OBJECTION_OPEN;
    if ((is_open || is_upheld) && list.size() < kListedObjectionsMax) {
        wire::OpenObjection& open = *list.Add();
        open.set_objector(objector);
        open.set_since_ms(is_upheld ? after->appeal().time_ms() : after->time_ms());
        open.set_upheld(is_upheld);
    }
    if (!list.empty()) {
        store(writes.overlay, key, record);
    } else if (exists(writes.overlay, key)) {
        writes.overlay.erase(key);
    }
    return kPass;
}

}  // namespace sanquan::contracts::payment
