// Records of the state as messages, by the word that leads their key (ledger/model/state_keys.h).
#pragma once

#include <google/protobuf/message.h>

#include <memory>

#include "ledger/base/bytes.h"
#include "ledger/model/rules_version.h"

namespace sanquan {

// Nothing for a key or bytes that no record of the ledger has.
std::unique_ptr<google::protobuf::Message> decode_record(ByteView key, ByteView value);

// Whether that rules version has the table that `key` belongs to.
bool has_table(RulesVersion rules, ByteView key);

}  // namespace sanquan
