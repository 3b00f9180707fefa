// The seller's meters as the nodes show them, each with the API that its calls go to. Any thread.
#pragma once

#include <filesystem>
#include <memory>
#include <string_view>

#include "client/seller/calls/meter_ledger.h"
#include "client/seller/ledger_link.h"
#include "client/seller/service_log.h"

namespace sanquan::seller {

// In the service's folder; it holds the buyers' logs.
constexpr std::string_view kCallsFolder = "calls";

// The API that this asset's calls go to. A mistake in its file is logged, and buyers get kApiNotServed.
Result<ServedApi> load_served_api(const std::filesystem::path& folder, const std::string& asset,
                                  ServiceLog& log);

// The link and the log must outlive it.
std::unique_ptr<MeterLedger> make_node_meter_ledger(std::filesystem::path folder,
                                                    LedgerLink& ledger, ServiceLog& log);

}  // namespace sanquan::seller
