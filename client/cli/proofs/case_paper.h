// Lays out what people read of a case file. case_file.h adds the proofs and the seal.
#pragma once

#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "ledger/display/paper.h"

namespace sanquan::cli {

// Conclusion, decisions, deals and cited rows. `is_trade` says for each row whether a trade's voucher shows it.
Paper case_paper(const Context& context, const api::Tables& answer,
                 const std::vector<bool>& is_trade);

}  // namespace sanquan::cli
