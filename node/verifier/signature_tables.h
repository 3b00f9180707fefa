// Decides whether a node checks signatures with our own tables, or with the library alone (D15).
#pragma once

#include "ledger/base/result.h"
#include "ledger/crypto/table_alarm.h"
#include "node/base/config.h"

namespace sanquan::node {

// Runs the self-tests, and returns what the node's Verifier takes: null for the library alone.
// The alarm belongs to the process, so it stays raised when the node reopens. kSelfTestFailed if
// the library fails; tables that fail only raise the alarm.
Result<TableAlarm*> choose_signature_tables(const NodeConfig& config);

}  // namespace sanquan::node
