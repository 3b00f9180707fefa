// The checks of a genesis message, besides its encoding.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "ledger/base/result.h"
#include "ledger/codec/genesis.pb.h"
#include "ledger/model/chain.h"

namespace sanquan {

// kGenesisInvalid with the entry and what is wrong with it.
Status check_genesis(const wire::Genesis& genesis);

// Nothing unless the file names the parameter.
std::optional<std::uint64_t> genesis_parameter(const wire::Genesis& genesis, std::string_view name);

Suite suite_of(const wire::Genesis& genesis);

}  // namespace sanquan
