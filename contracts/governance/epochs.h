// Epochs as the state records them: which validators certify which blocks (D7).
//
// A set that is decided in block d certifies from block d + 3 on. So the old set certifies the result that names the new one
// (in the header of d + 1) and the boundary block (d + 2). Read by the node for headers, certificates and connections, and
// by the contracts that change validators; pure.
#pragma once

#include <cstdint>
#include <string_view>

#include "ledger/model/block.h"
#include "ledger/state/overlay.h"

namespace sanquan::contracts {

constexpr std::uint64_t kEpochDelayBlocks = 3;

struct EpochSpan {
    ValidatorSet validators;  // with the epoch's number
    Height first;             // until the next epoch's first
};

// The epoch decided last: it may still lie ahead of the chain.
EpochSpan latest_epoch(const ReadView& view);

// The epoch that certifies the block at `height`, which lies at most kEpochDelayBlocks above the block that `view` is the
// result of.
EpochSpan epoch_at(const ReadView& view, Height height);

// The epoch of that number, which exists.
EpochSpan epoch_of(const ReadView& view, Epoch number);

// Records the next epoch, decided in the block at `height`; the latest one has begun. Gives it its number.
EpochSpan begin_next_epoch(ValidatorSet validators, Height height, std::string_view decided_by,
                           Overlay& overlay);

// Records an epoch that follows the restart block at `height` at once, in place of one that was decided and cannot begin.
EpochSpan begin_restarted_epoch(ValidatorSet validators, Height height, std::string_view decided_by,
                                Overlay& overlay);

}  // namespace sanquan::contracts
