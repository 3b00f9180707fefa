// The values that periods had before they were lowered. contracts/core/running_periods.h reads them.
#include <algorithm>
#include <cstdint>
#include <string>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/postconditions/payment/guards.h"
#include "ledger/codec/state_payment.pb.h"
#include "ledger/model/payment_keys.h"

namespace sanquan::contracts::payment {
namespace {

// BOUND: former values. Only the leading group adds one, and the oldest makes room.
constexpr int kFormerPeriodsMax = 128;

void add_pending_cuts(wire::FormerPeriodsRecord& record, const ParameterInfo& entry,
                      const wire::ParameterRecord& parameter, const Context& context) {
    std::uint64_t value = default_value(entry, context.chain.profile);
    for (const wire::ParameterVersion& version : parameter.versions()) {
        if (version.activation_height() > context.height.value && version.value() < value) {
            wire::FormerPeriod& former = *record.add_periods();
            former.set_parameter(std::string(entry.name));
            former.set_value(value);
            former.set_activation_height(version.activation_height());
        }
        value = version.value();
    }
}

}  // namespace

Verdict note_parameter(WriteSet& writes, const Written<wire::ParameterRecord>& parameter) {
    const Context& context = writes.context;
    const auto known = find_parameter(parameter.id, context.rules);
    if (!known || !parameter.id.ends_with("_periods")) {
        return kPass;
    }
    const Bytes key = keys::former_periods();
    auto record =
        load<wire::FormerPeriodsRecord>(writes.overlay, key).value_or(wire::FormerPeriodsRecord());
    auto& periods = *record.mutable_periods();
    // The proposal may have withdrawn a pending change, or put another one before it.
    periods.erase(std::remove_if(periods.begin(), periods.end(),
                                 [&](const wire::FormerPeriod& former) {
                                     return former.parameter() == parameter.id &&
                                            former.activation_height() > context.height.value;
                                 }),
                  periods.end());
    if (parameter.after) {
        add_pending_cuts(record, info(*known), *parameter.after, context);
    }
    periods.DeleteSubrange(0, std::max(0, periods.size() - kFormerPeriodsMax));
    if (!periods.empty()) {
        store(writes.overlay, key, record);
    } else if (exists(writes.overlay, key)) {
        writes.overlay.erase(key);
    }
    return kPass;
}

void date_former_periods(WriteSet& writes) {
    const auto lacks_time = [&](const wire::FormerPeriod& former) {
        return former.until_ms() == 0 && former.activation_height() <= writes.context.height.value;
    };
    static const Bytes kKey = keys::former_periods();
    // A period that this block lowers comes into force in a later one, so it needs no time yet.
    if (!writes.once_a_block(&RuleBook::PostconditionSettings::has_former_periods,
                             [&] { return exists(writes.overlay, kKey); })) {
        return;
    }
    const auto stored = peek<wire::FormerPeriodsRecord>(writes.overlay, kKey);
    if (!stored || std::none_of(stored->periods().begin(), stored->periods().end(), lacks_time)) {
        return;
    }
    wire::FormerPeriodsRecord record = *stored;
    for (wire::FormerPeriod& former : *record.mutable_periods()) {
        if (lacks_time(former)) {
            former.set_until_ms(writes.context.time.value);
        }
    }
    store(writes.overlay, kKey, record);
}

}  // namespace sanquan::contracts::payment
