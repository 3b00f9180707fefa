// The checks of RecordUse that a meter must pass as well. Pure.
#pragma once

#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_asset.pb.h"

namespace sanquan::contracts {

// The form of what a use states about itself: the codes of check_optional_name.
Verdict check_use_words(std::string_view purpose, std::string_view recipient,
                        std::string_view spatial);

// `use` counts all calls of a meter, and names the price of one. Its money is the caller's question.
Verdict check_metered_use(const wire::RecordUse& use, const Context& context, const ReadView& view);

}  // namespace sanquan::contracts
