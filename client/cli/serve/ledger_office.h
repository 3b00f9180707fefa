// Connects paid calls to the service's ledger link, list of APIs, limits and log.
#pragma once

#include <filesystem>
#include <memory>
#include <string_view>

#include "client/cli/serve/buyer_limits.h"
#include "client/cli/serve/calls/call_office.h"
#include "client/cli/serve/ledger_link.h"
#include "client/cli/serve/service_log.h"

namespace sanquan::cli {

// In the service's folder; it holds the buyers' logs.
constexpr std::string_view kCallsFolder = "calls";

// The API that this asset's calls go to. A mistake in its file is logged, and buyers get kApiNotServed.
Result<ServedApi> load_served_api(const std::filesystem::path& folder, const std::string& asset,
                                  ServiceLog& log);

// The three must outlive the office.
std::unique_ptr<CallOffice> make_ledger_office(std::filesystem::path folder, LedgerLink& ledger,
                                               BuyerLimits& limits, ServiceLog& log);

}  // namespace sanquan::cli
