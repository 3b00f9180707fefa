// The leading group's record that the oldest blocks are lost, which is the parameter history.first_block (D13).
#pragma once

#include "ledger/base/ids.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

struct RecordedLoss {
    Height first_block;  // that archives must keep; 0 if nothing is lost
    Height since;        // when that value took effect; 0 if it was never changed
};

// The record in force at `height`.
RecordedLoss recorded_loss(const ReadView& view, Height height);

}  // namespace sanquan::contracts
