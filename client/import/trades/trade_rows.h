// Turns the rows of a table into ownership sales, each with the reference that keeps it from being booked twice.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "client/import/sheets/cell_values.h"
#include "client/import/trades/price_column.h"
#include "client/import/trades/row_filter.h"
#include "client/support/language.h"

namespace sanquan::imports {

// docs/reference/trade-import.md explains each.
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

// Why a row is booked only with the user's consent.
enum class TradeDoubt : std::uint8_t { kNone, kUnfinished, kRepeat, kZeroPrice };

// The value of --allow that gives this consent.
const char* doubt_word(TradeDoubt doubt);

struct TradeRow {
    std::size_t number = 0;
    std::string asset;
    std::string seller;
    std::string buyer;
    RowPrice price;
    std::string date;
    std::string reference;    // empty if the row is not a readable sale
    std::string unused_date;  // from a column that is only a candidate
    std::string unfinished;   // "HEADING=VALUE" if the row says that it is not a completed sale
    std::size_t turn = 0;     // see booking_order.h

    TradeStatus status = TradeStatus::kNotSent;
    TradeDoubt doubt = TradeDoubt::kNone;
    std::string code;
    std::string reason;
    std::string id;  // of the sale in the journal
    std::string transaction;

    void mark(TradeStatus new_status, std::string new_reason = {}, std::string_view new_code = {}) {
        status = new_status;
        reason = std::move(new_reason);
        code = new_code;
        doubt = TradeDoubt::kNone;
    }
    void hold(TradeDoubt new_doubt, std::string new_reason) {
        mark(TradeStatus::kHeld, std::move(new_reason));
        doubt = new_doubt;
    }
    // Readable, and not left out by --where.
    [[nodiscard]] bool is_sale() const {
        return !reference.empty() && status != TradeStatus::kSkipped;
    }
    [[nodiscard]] bool is_unchecked() const { return status == TradeStatus::kNotSent; }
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
    RowFilter filter;
    DateOrder date_order = DateOrder::kUnknown;
    std::function<Result<std::string>(const std::string& id_or_name)> party_of;
};

// The fields of a sale and the headings that are recognised without --columns.
std::vector<SheetField> trade_fields();

// A total, a note or a repeated header. A row with an asset code is never one of them.
bool is_decoration(const SheetTable& table, const SheetRow& row);
bool is_total_row(const SheetTable& table, const SheetRow& row);

// The reference of a row that has none of its own, before its number among equal rows.
std::string derived_reference_stem(const TradeRow& trade, const std::string& date);

// One entry per row of the table: kNotSent, kInvalid or kSkipped. Fails only when a look-up meets an operating failure.
Result<std::vector<TradeRow>> read_trades(const SheetTable& table, const TradeRules& rules,
                                          const Language& language);

// The same rows as releases up to dc14a9b read them, which guessed no heading. Their references may be booked.
Result<std::vector<TradeRow>> read_trades_as_before(const SheetTable& table,
                                                    const TradeRules& rules,
                                                    const Language& language);

// The same rows as 0985a185 read them, which dropped a unit that is joined to a heading and took 暂无 for a reference.
Result<std::vector<TradeRow>> read_trades_literally(const SheetTable& table,
                                                    const TradeRules& rules,
                                                    const Language& language);

}  // namespace sanquan::imports
