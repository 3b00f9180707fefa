#include "contracts/governance/epochs.h"

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// Epochs are decided in the order of their numbers; a restart may decide one anew.
EpochSpan decide_epoch(EpochSpan span, std::string_view decided_by, Overlay& overlay) {
    wire::EpochRecord record;
    record.set_validator_set(encode_validator_set(span.validators));
    record.set_first_height(span.first.value);
    record.set_decided_by(std::string(decided_by));
    store(overlay, keys::epoch(span.validators.epoch), record);
    wire::EpochsRecord epochs;
    epochs.set_count(span.validators.epoch.value + 1);
    store(overlay, keys::epochs(), epochs);
    return span;
}

}  // namespace

EpochSpan epoch_of(const ReadView& view, Epoch number) {
    const auto record = load_existing<wire::EpochRecord>(view, keys::epoch(number));
    auto validators = decode_stored_validator_set(record.validator_set());
    SANQUAN_ASSERT(validators && validators->epoch == number);
    return {std::move(*validators), Height{record.first_height()}};
}

EpochSpan latest_epoch(const ReadView& view) {
    const auto epochs = load_existing<wire::EpochsRecord>(view, keys::epochs());
    SANQUAN_ASSERT(epochs.count() > 0);
    return epoch_of(view, Epoch{epochs.count() - 1});
}

EpochSpan epoch_at(const ReadView& view, Height height) {
    EpochSpan span = latest_epoch(view);
    // One step is enough for present heights; a caller may also ask about the past.
    while (span.first > height) {
        span = epoch_of(view, Epoch{span.validators.epoch.value - 1});
    }
    return span;
}

EpochSpan begin_next_epoch(ValidatorSet validators, Height height, std::string_view decided_by,
                           Overlay& overlay) {
    const EpochSpan present = latest_epoch(overlay);
    SANQUAN_ASSERT(present.first <= height);
    validators.epoch = present.validators.epoch.next();
    return decide_epoch({std::move(validators), Height{height.value + kEpochDelayBlocks}},
                        decided_by, overlay);
}

EpochSpan begin_restarted_epoch(ValidatorSet validators, Height height, std::string_view decided_by,
                                Overlay& overlay) {
    SANQUAN_ASSERT(validators.epoch == epoch_at(overlay, height).validators.epoch.next());
    return decide_epoch({std::move(validators), height.next()}, decided_by, overlay);
}

}  // namespace sanquan::contracts
