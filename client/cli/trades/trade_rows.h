// Turns the rows of a table into ownership sales, each with the reference that keeps it from being booked twice.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "client/cli/trades/price_column.h"
#include "client/formats/sheets/cell_values.h"

namespace sanquan::cli {

// docs/guides/member.md explains each.
enum class TradeStatus : std::uint8_t {
    kDone,
    kAlreadyDone,
    kReady,
    kDepends,
    kSkipped,
    kInvalid,
    kRefused,
    kHeld,
    kNotSent,
    kUnknown
};

struct TradeRow {
    std::size_t number = 0;
    std::string asset;
    std::string seller;
    std::string buyer;
    RowPrice price;
    std::string date;
    std::string reference;  // empty if the row is not a readable sale

    TradeStatus status = TradeStatus::kNotSent;
    std::string code;
    std::string reason;
    std::string id;  // of the sale in the journal
    std::string transaction;

    void mark(TradeStatus new_status, std::string new_reason = {}, std::string_view new_code = {}) {
        status = new_status;
        reason = std::move(new_reason);
        code = new_code;
    }
    [[nodiscard]] bool is_to_send() const {
        return status == TradeStatus::kReady || status == TradeStatus::kDepends;
    }
    [[nodiscard]] bool is_rejected() const {
        return status == TradeStatus::kInvalid || status == TradeStatus::kRefused ||
               status == TradeStatus::kHeld;
    }
};

struct TradeRules {
    std::string seller;  // for a table without that column
    PriceRules prices;
    DateOrder date_order = DateOrder::kUnknown;
    std::function<Result<std::string>(const std::string& id_or_name)> party_of;
};

// The fields of a sale and the headings that are recognised without --columns.
std::vector<SheetField> trade_fields();

// One entry per row of the table: kNotSent, kInvalid or kSkipped. Fails only when a look-up meets an operating failure.
Result<std::vector<TradeRow>> read_trades(const SheetTable& table, const TradeRules& rules,
                                          SheetLanguage say);

}  // namespace sanquan::cli
