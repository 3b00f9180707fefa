#include "contracts/governance/lost_history.h"

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

RecordedLoss recorded_loss(const ReadView& view, Height height) {
    const Bytes key = keys::parameter(info(Parameter::kHistoryFirstBlock).name);
    const auto record = load<wire::ParameterRecord>(view, key).value_or(wire::ParameterRecord());
    RecordedLoss loss;
    for (const wire::ParameterVersion& version : record.versions()) {
        if (version.activation_height() <= height.value) {
            loss = {Height{version.value()}, Height{version.activation_height()}};
        }
    }
    return loss;
}

}  // namespace sanquan::contracts
