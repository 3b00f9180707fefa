// Turns a forged snapshot into an error, where the rules would stop the process.
//
// The rules assert that the state is one that blocks have made. The state of a snapshot may hold
// anything until a certified block proves it, and it must be read to find that proof.
#pragma once

#include <functional>

#include "ledger/base/result.h"
#include "ledger/store/state_store.h"

namespace sanquan::node {

// Runs `work` on a thread of its own, and waits for it. If that thread aborts after
// suspect_snapshot(), the result is kSnapshotInvalid. The thread then sleeps for ever and keeps
// all that it holds, so the caller should report the error and end the process. One call at a time.
Status guard_against_snapshot(const std::function<Status()>& work);

// Call it before any rule reads `state`. If the state began with a snapshot, it checks the
// records of the epochs (kSnapshotInvalid), and arms this thread's guard, if it has one.
Status suspect_snapshot(const StateStore& state);

}  // namespace sanquan::node
