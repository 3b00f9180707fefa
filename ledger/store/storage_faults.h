// Counts the failed reads and writes of this process's stores. The caller that meets one may be a client's request, which
// passes the error on and forgets it; the operator has to hear of it too. Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "ledger/base/result.h"

namespace sanquan {

// Counts `error` against the store in `folder`, tells the listener, and returns the error.
tl::unexpected<Error> storage_fault(const std::string& folder, Error error);

// Counts damage that the pure code of ledger/state found, unless a store beneath it has just counted it.
void note_state_damage(const Error& error);

// The faults so far, by the name of the store's folder.
std::map<std::string, std::uint64_t> storage_faults();

// After a repair, the store in `folder` starts again from none.
void forget_storage_faults(const std::string& folder);

// Sets the one listener. Its calls never overlap, and it must not use a store.
using FaultListener = std::function<void(const std::string& store, const Error& error)>;
void listen_for_storage_faults(FaultListener listener);

}  // namespace sanquan
