// Known answers for Ed25519 and SM2, against a faulty compiler, library or machine (D15).
//
// Each test takes a few milliseconds. Any thread may call them.
#pragma once

#include "ledger/base/result.h"
#include "ledger/crypto/frequent_signers.h"

namespace sanquan {

// kSelfTestFailed names the first wrong answer.
Status self_test_signature_library();
Status self_test_signature_tables(TableMaker maker = make_table);

}  // namespace sanquan
