// What an operator chooses about the check of the stock, and where its findings show.
#pragma once

#include <chrono>
#include <cstdint>
#include <string_view>

namespace sanquan::seller {

constexpr std::string_view kStockReportName = "stock.json";
// /healthz has this header while a file is at fault. It names nothing, because anybody may ask.
constexpr std::string_view kStockHeader = "X-Sanquan-Stock";

struct StockSettings {
    std::chrono::milliseconds read_every = std::chrono::days(7);
    std::uint64_t bytes_per_second = 16U << 20U;
};

}  // namespace sanquan::seller
