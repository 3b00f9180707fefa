#include "client/import/trades/trade_rows.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <map>
#include <optional>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/date_column.h"
#include "client/import/sheets/total_cell.h"
#include "client/import/trades/damaged_references.h"
#include "ledger/model/asset_code.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kQuotedCellBytesMax = 120;

bool has_asset_code(const SheetTable& table, const SheetRow& row) {
    return parse_asset_code(upper_cell(table.cell(row, "asset").text).substr(0, kAssetCodeBytes))
        .has_value();
}

enum class TradeReading : std::uint8_t { kCurrent, kLiteral, kAsBefore };

class TradeReader {
  public:
    TradeReader(const SheetTable& table, const TradeRules& rules, TradeReading reading,
                const Language& language)
        : table_(table),
          rules_(rules),
          reading_(reading),
          language_(language),
          prices_(table, rules.prices, language) {
        const auto& columns = table.columns.contains("date") ? table.columns : table.candidates;
        if (const auto column = columns.find("date");
            reading != TradeReading::kAsBefore && column != columns.end()) {
            dates_.emplace(table.rows, column->second, rules.date_order, language);
        }
    }

    Result<std::vector<TradeRow>> read_all() {
        std::vector<TradeRow> trades;
        trades.reserve(table_.rows.size());
        for (const SheetRow& row : table_.rows) {
            TradeRow& trade = trades.emplace_back();
            trade.number = row.number;
            if (is_decoration(table_, row)) {
                trade.mark(TradeStatus::kSkipped,
                           language_.say("a total, a note or a header", "合计、备注或表头"));
                continue;
            }
            // Rows that the filter leaves out are read too, so that it changes no derived reference.
            const Status filtered = check_filtered_cells(row);
            const bool is_kept = !filtered || rules_.filter.keeps(row);
            const Status sale = read(row, is_kept, trade);
            if (!sale && info(sale.error().code).group == CodeGroup::kOperating) {
                return tl::unexpected(sale.error());
            }
            if (!is_kept) {
                trade.mark(TradeStatus::kSkipped,
                           language_.say("left out by --where", "不符合 --where"));
            } else if (const Status& fault = sale ? filtered : sale; !fault) {
                trade.mark(TradeStatus::kInvalid, fault.error().context, text(fault.error().code));
            }
        }
        return trades;
    }

  private:
    [[nodiscard]] Status check_filtered_cells(const SheetRow& row) const {
        for (const std::size_t column : rules_.filter.columns()) {
            SANQUAN_TRY(check_cell(row, column, language_));
        }
        return {};
    }

    Status read(const SheetRow& row, bool is_kept, TradeRow& trade) {
        if (has_extra_cells(row)) {
            return fail(
                Code::kBadEncoding,
                language_.say("the row has more cells than the header; quote values that contain a "
                              "comma, and give every column a heading",
                              "该行的单元格多于表头；含逗号的值须加引号，每列须有列名"));
        }
        SANQUAN_TRY(read_field(row, "asset", trade.asset,
                               [&](const auto& cell) { return asset_of(cell); }));
        trade.seller = rules_.seller;
        SANQUAN_TRY(read_field(row, "seller", trade.seller, rules_.party_of));
        SANQUAN_TRY(read_field(row, "buyer", trade.buyer, rules_.party_of));
        SANQUAN_TRY(
            read_field(row, "price", trade.price, [&](const auto&) { return prices_.read(row); }));
        SANQUAN_TRY(read_field(row, "date", trade.date, [&](const auto& cell) {
            return dates_ ? dates_->read(table_.cell(row, "date"))
                          : read_cell_date(cell, rules_.date_order, language_);
        }));
        if (dates_ && trade.date.empty() && table_.candidates.at("date") < row.cells.size()) {
            trade.unused_date = dates_->read(row.cells[table_.candidates.at("date")]).value_or("");
        }
        SANQUAN_TRY(read_field(row, "reference", trade.reference, [&](const auto& cell) {
            return is_kept ? own_reference(cell, row.number)
                           : Result<std::string>(ledger_reference(cell));
        }));
        if (trade.reference.empty()) {
            const std::string stem = derived_reference_stem(trade, trade.date);
            trade.reference = stem + "-" + std::to_string(++occurrences_[stem]);
        }
        return {};
    }

    // An unquoted 12,500.00 must not be read as 12, even when it only pushes a blank cell past the header.
    [[nodiscard]] bool has_extra_cells(const SheetRow& row) const {
        const std::size_t next = table_.columns.at("price") + 1;
        return row.cells.size() > table_.header.cells.size() ||
               (row.separators > table_.header.separators && next < row.cells.size() &&
                row.cells[next].text.find_first_of(kCellDigits) == 0);
    }

    // Leaves `value` alone if the table has no such column. A refusal names the heading and the cell.
    template <typename Value, typename Parse>
    Status read_field(const SheetRow& row, const std::string& field, Value& value,
                      const Parse& parse) const {
        if (!table_.columns.contains(field)) {
            return {};
        }
        SANQUAN_TRY(check_cell(row, table_.columns.at(field), language_));
        const auto heading = [&] { return plain_cell(table_.cell(table_.header, field).text); };
        const std::string cell = plain_cell(table_.cell(row, field).text);
        // A party may have any name.
        const bool may_be_placeholder =
            reading_ == TradeReading::kCurrent && field != "seller" && field != "buyer";
        if (cell.empty() || (may_be_placeholder && is_placeholder(cell))) {
            return fail(Code::kMissingField, language_.say("{0} is empty", "{0}为空", heading()));
        }
        auto parsed = parse(cell);
        if (!parsed) {
            return fail(parsed.error().code,
                        language_.say("{0} \"{1}\": {2}", "{0}“{1}”：{2}", heading(),
                                      cell.size() > kQuotedCellBytesMax ? "…" : cell,
                                      parsed.error().context));
        }
        value = std::move(*parsed);
        return {};
    }

    [[nodiscard]] Result<std::string> asset_of(const std::string& cell) const {
        std::string code = upper_cell(cell);
        std::erase_if(code, [](char c) { return c == ' ' || c == '-'; });
        if (!parse_asset_code(code)) {
            return fail(Code::kBadAssetCode,
                        language_.say("not an asset code, or mistyped; see sanquan asset list",
                                      "不是资产编码或输入有误；可用 sanquan asset list 查询"));
        }
        return code;
    }

    Result<std::string> own_reference(const std::string& cell, std::size_t number) {
        const bool is_rounded = upper_cell(cell).find("E+") != std::string::npos &&
                                cell.find_first_not_of("0123456789.,eE+") == std::string::npos;
        if (is_rounded) {
            return fail(Code::kBadText,
                        language_.say("the spreadsheet has lost this value; format the "
                                      "column as text and enter it again",
                                      "表格软件已丢失该值；请将此列设为文本格式后重新填写"));
        }
        if (const auto [first, is_new] = row_of_reference_.try_emplace(cell, number); !is_new) {
            return fail(Code::kReferenceUsed,
                        language_.say("the same reference is in row {0}",
                                      "编号重复，首次出现的行号为 {0}", first->second));
        }
        return ledger_reference(cell);
    }

    const SheetTable& table_;
    const TradeRules& rules_;
    TradeReading reading_;
    Language language_;
    PriceColumn prices_;
    std::optional<DateColumn> dates_;
    std::map<std::string, std::size_t> occurrences_;
    std::map<std::string, std::size_t> row_of_reference_;
};

}  // namespace

// These lists never change: read_trades_as_before relies on them. Other headings are guessed.
std::vector<SheetField> trade_fields() {
    return {{"asset", true, {"asset", "asset code", "资产", "资产编码", "资产编号", "资产代码"}},
            {"seller", false, {"seller", "卖方", "卖家", "卖方名称", "转让方", "出让方"}},
            {"buyer", true, {"buyer", "买方", "买家", "买方名称", "受让方"}},
            {"price",
             true,
             {"price", "amount", "成交价", "成交价格", "成交金额", "交易金额", "价格", "金额"}},
            {"currency", false, {"currency", "ccy", "币种", "货币"}},
            {"date",
             false,
             {"date", "trade date", "日期", "成交日期", "交易日期", "成交时间", "交易时间"}},
            {"reference",
             false,
             {"reference", "ref", "client reference", "trade id", "流水号", "交易编号", "成交编号",
              "合同编号", "业务编号"}}};
}

const char* doubt_word(TradeDoubt doubt) {
    constexpr std::array kWords = {"", "unfinished", "repeat", "zero-price"};
    return kWords.at(static_cast<std::size_t>(doubt));
}

bool is_total_row(const SheetTable& table, const SheetRow& row) {
    return !has_asset_code(table, row) && std::ranges::any_of(row.cells, [](const SheetCell& cell) {
        return says_total(cell.text);
    });
}

bool is_decoration(const SheetTable& table, const SheetRow& row) {
    if (has_asset_code(table, row)) {
        return false;
    }
    // A sale with other separators than the header's arrives as one cell, which is not a note.
    const std::string first = row.cells.empty() ? "" : row.cells.front().text;
    for (std::size_t at = 0; at + kAssetCodeBytes <= first.size(); ++at) {
        if (parse_asset_code(std::string_view(first).substr(at, kAssetCodeBytes))) {
            return false;
        }
    }
    return row.cells.size() == 1 || is_unit_row(table, row) ||
           upper_cell(table.cell(row, "asset").text) ==
               upper_cell(table.cell(table.header, "asset").text) ||
           (table.cell(row, "buyer").text.empty() && table.cell(row, "price").text.empty()) ||
           is_total_row(table, row);
}

// The time of day stays out, because Excel drops the seconds when it saves a CSV file.
std::string derived_reference_stem(const TradeRow& trade, const std::string& date) {
    return "row-" + reference_digest(trade.asset + '\n' + trade.seller + '\n' + trade.buyer + '\n' +
                                     trade.price.currency + '\n' + trade.price.amount.to_string() +
                                     '\n' + date);
}

Result<std::vector<TradeRow>> read_trades(const SheetTable& table, const TradeRules& rules,
                                          const Language& language) {
    return TradeReader(table, rules, TradeReading::kCurrent, language).read_all();
}

Result<std::vector<TradeRow>> read_trades_as_before(const SheetTable& table,
                                                    const TradeRules& rules,
                                                    const Language& language) {
    SheetTable earlier = table;
    std::ranges::transform(table.rows, earlier.rows.begin(), earlier_row);
    for (const SheetField& field : trade_fields()) {
        if (!field.is_required && table.guessed.contains(field.name)) {
            earlier.columns.erase(field.name);
        }
    }
    TradeRules earlier_rules = rules;
    earlier_rules.prices.reads_as_before = true;
    earlier_rules.prices.drops_joined_units = true;
    return TradeReader(earlier, earlier_rules, TradeReading::kAsBefore, language).read_all();
}

Result<std::vector<TradeRow>> read_trades_literally(const SheetTable& table,
                                                    const TradeRules& rules,
                                                    const Language& language) {
    TradeRules literal_rules = rules;
    literal_rules.prices.drops_joined_units = true;
    return TradeReader(table, literal_rules, TradeReading::kLiteral, language).read_all();
}

}  // namespace sanquan::imports
