#include "client/import/trades/trade_table.h"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/date_column.h"

namespace sanquan::imports {
namespace {

// BOUND: every row gets a verdict in memory, and the header's full width in the result file.
constexpr std::size_t kTradeRowsMax = 500'000;
constexpr std::size_t kResultCellsMax = 10 * kSheetCellsMax;

constexpr std::string_view kFilterField = "where";

template <typename Fits>
void keep_guess_if_all_fit(SheetTable& table, const std::string& field, const Fits& fits) {
    const bool do_all_fit = std::ranges::all_of(table.rows, [&](const SheetRow& row) {
        return is_decoration(table, row) || fits(table.cell(row, field));
    });
    if (!do_all_fit) {
        table.candidates[field] = table.columns.at(field);
        table.columns.erase(field);
        table.guessed.erase(field);
    }
}

void claim_columns(SheetTable& table, std::string_view field,
                   const std::vector<std::size_t>& columns) {
    for (std::size_t i = 0; i < columns.size(); ++i) {
        table.columns[i == 0 ? std::string(field) : fmt::format("{}{}", field, i + 1)] = columns[i];
    }
}

}  // namespace

Result<SheetTable> find_trade_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                                    const std::vector<std::string>& choices,
                                    const Language& language) {
    SANQUAN_TRY_ASSIGN(const auto fields, choose_headings(trade_fields(), choices, language));
    SANQUAN_TRY_ASSIGN(auto table, find_table(std::move(sheets), sheet_name, fields, language));
    if (table.rows.size() > kTradeRowsMax ||
        table.rows.size() * table.header.cells.size() > kResultCellsMax) {
        return fail(Code::kTooLong,
                    language.say("the file has too many rows; split it", "行数过多，请拆分文件"));
    }
    mark_doubtful_amounts(table.rows, table.columns.at("price"));
    return table;
}

void settle_trade_columns(SheetTable& table, const TradeRules& rules, const Language& language) {
    if (table.guessed.contains("date")) {
        const DateColumn dates(table.rows, table.columns.at("date"), rules.date_order, language);
        keep_guess_if_all_fit(table, "date",
                              [&](const SheetCell& cell) { return dates.read(cell).has_value(); });
    }
    if (table.guessed.contains("reference")) {
        std::set<std::string> seen = {""};
        keep_guess_if_all_fit(table, "reference", [&](const SheetCell& cell) {
            return seen.insert(plain_cell(cell.text)).second;
        });
    }
    claim_columns(table, "unit", unit_columns_in_use(table, rules.prices));
    claim_columns(table, kFilterField, rules.filter.columns());
}

std::vector<std::size_t> other_columns(const SheetTable& table) {
    std::vector<std::size_t> columns;
    for (std::size_t i = 0; i < table.header.cells.size(); ++i) {
        if (std::ranges::none_of(table.columns, [&](const auto& use) {
                return use.second == i && !use.first.starts_with(kFilterField);
            })) {
            columns.push_back(i);
        }
    }
    return columns;
}

}  // namespace sanquan::imports
