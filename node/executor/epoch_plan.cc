#include "node/executor/epoch_plan.h"

#include "contracts/governance/epochs.h"
#include "ledger/base/assert.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

EpochPlan::Span make_span(const Chain& chain, contracts::EpochSpan span) {
    const auto digest = validator_set_digest(chain, encode_validator_set(span.validators));
    return {std::move(span.validators), digest, span.first};
}

}  // namespace

std::shared_ptr<const EpochPlan> EpochPlan::read(const Chain& chain, const ReadView& state) {
    auto plan = std::make_shared<EpochPlan>();
    plan->latest_ = make_span(chain, contracts::latest_epoch(state));
    if (const Epoch number = plan->latest_.validators.epoch; number.value > 0) {
        plan->before_ = make_span(chain, contracts::epoch_of(state, Epoch{number.value - 1}));
    }
    return plan;
}

bool EpochPlan::is_changed_by(const StateWrites& writes) { return writes.contains(keys::epochs()); }

const EpochPlan::Span& EpochPlan::at(Height height) const {
    if (height >= latest_.first) {
        return latest_;
    }
    SANQUAN_ASSERT(before_ && height >= before_->first);
    return *before_;
}

}  // namespace sanquan::node
