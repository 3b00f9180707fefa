// The table [parameters] of a plan: rule parameters that genesis names instead of their defaults.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/founding/network_files.h"
#include "client/cli/shell/command.h"
#include "ledger/codec/toml_parser.h"

namespace sanquan::cli {

// `options` holds the rest of the plan. kBadConfig names the line and the remedy.
Result<PlannedParameters> read_parameters(const toml::table& root, const fs::path& file,
                                          const NetworkOptions& options);

// What a founder agrees to: each value beside its default. Empty if the plan names none.
std::string parameters_text(const Context& context, const NetworkOptions& options);
boost::json::object parameters_json(const NetworkOptions& options);

// Periods between an asset's registration and its certificate.
std::uint64_t notice_periods(const NetworkOptions& options);

}  // namespace sanquan::cli
