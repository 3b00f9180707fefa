// What an S3 store's refusal means, and whether asking again may help. Pure; any thread.
#pragma once

#include <string_view>

#include "ledger/base/result.h"

namespace sanquan::seller {

struct StoreFault {
    Error error;
    bool may_pass = false;
};

// SECURITY: of the store's error document it repeats only the code. The rest names buckets, objects and keys.
StoreFault explain_store_refusal(unsigned status, std::string_view document,
                                 bool is_writing = false);

}  // namespace sanquan::seller
