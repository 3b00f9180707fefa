// What every feed sends on a quiet day, such as an empty file or "[]". From rules version 5 on, it is nobody's content. Pure.
#pragma once

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// SECURITY: the ledger knows these files by their fingerprints. A stated size would let anybody call a stolen file trivial.
bool is_trivial_content(const Context& context, ByteView digest);

}  // namespace sanquan::contracts
