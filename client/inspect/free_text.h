// Finds the texts of a transaction that should not reach a ledger, where nothing can be erased. Any thread.
#pragma once

#include <string>
#include <vector>

#include "ledger/base/bytes.h"

namespace sanquan::inspect {

struct PrivateText {
    std::string text;
    bool is_case_reason = false;  // otherwise it holds a person's identifier
};

// `body` is an encoded TransactionBody. The operations inside drafts and proposals count too.
std::vector<PrivateText> find_private_texts(ByteView body);

}  // namespace sanquan::inspect
