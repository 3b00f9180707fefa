#include "client/cli/trades/trade_rows.h"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <set>

#include "ledger/base/limits.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/asset_code.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kQuotedCellBytesMax = 120;

// References are on the ledger for good. If their derivation changed, old files would be booked again.
std::string reference_digest(const std::string& content) {
    return hash(HashAlgorithm::kSha256, {content}).hex().substr(0, 32);
}

class TradeReader {
  public:
    TradeReader(const SheetTable& table, const TradeRules& rules, SheetLanguage say)
        : table_(table), rules_(rules), say_(say), prices_(table, rules.prices, say) {}

    // A total, a note or a repeated header. A row with an asset code is never one of them.
    [[nodiscard]] bool is_decoration(const SheetRow& row) const {
        static const std::set<std::string> kTotals = {"合计",   "总计", "小计",     "TOTAL",
                                                      "TOTALS", "SUM",  "SUBTOTAL", "GRANDTOTAL"};
        const std::string asset = upper_cell(table_.cell(row, "asset").text);
        if (parse_asset_code(asset.substr(0, kAssetCodeBytes))) {
            return false;
        }
        const auto is_total = [](const SheetCell& cell) {
            std::string word = upper_cell(cell.text);
            std::erase_if(word, [](char c) { return c == ' ' || c == ':'; });
            return kTotals.contains(word);
        };
        // A sale with other separators than the header's arrives as one cell, which is not a note.
        const std::string& first = row.cells.front().text;
        for (std::size_t at = 0; at + kAssetCodeBytes <= first.size(); ++at) {
            if (parse_asset_code(std::string_view(first).substr(at, kAssetCodeBytes))) {
                return false;
            }
        }
        return row.cells.size() == 1 || is_unit_row(table_, row) ||
               asset == upper_cell(table_.cell(table_.header, "asset").text) ||
               (table_.cell(row, "buyer").text.empty() && table_.cell(row, "price").text.empty()) ||
               std::any_of(row.cells.begin(), row.cells.end(), is_total);
    }

    Status read(const SheetRow& row, TradeRow& trade) {
        if (has_extra_cells(row)) {
            return fail(Code::kBadEncoding,
                        say_("the row has more cells than the header; quote values that contain a "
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
            return read_cell_date(cell, rules_.date_order, say_);
        }));
        SANQUAN_TRY(read_field(row, "reference", trade.reference,
                               [&](const auto& cell) { return own_reference(cell, row.number); }));
        if (trade.reference.empty()) {
            // The time of day stays out, because Excel drops the seconds when it saves a CSV file.
            const std::string digest = reference_digest(
                trade.asset + '\n' + trade.seller + '\n' + trade.buyer + '\n' +
                trade.price.currency + '\n' + trade.price.amount.to_string() + '\n' + trade.date);
            trade.reference = "row-" + digest + "-" + std::to_string(++occurrences_[digest]);
        }
        return {};
    }

  private:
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
        const auto heading = [&] { return plain_cell(table_.cell(table_.header, field).text); };
        const std::string cell = plain_cell(table_.cell(row, field).text);
        if (cell.empty()) {
            return fail(Code::kMissingField,
                        fmt::format(fmt::runtime(say_("{0} is empty", "{0}为空")), heading()));
        }
        auto parsed = parse(cell);
        if (!parsed) {
            return fail(parsed.error().code,
                        fmt::format(fmt::runtime(say_("{0} \"{1}\": {2}", "{0}“{1}”：{2}")),
                                    heading(), cell.size() > kQuotedCellBytesMax ? "…" : cell,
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
                        say_("not an asset code, or mistyped; see sanquan asset list",
                             "不是资产编码或输入有误；可用 sanquan asset list 查询"));
        }
        return code;
    }

    Result<std::string> own_reference(const std::string& cell, std::size_t number) {
        const bool is_rounded = upper_cell(cell).find("E+") != std::string::npos &&
                                cell.find_first_not_of("0123456789.,eE+") == std::string::npos;
        if (is_rounded || cell == "#N/A" || (cell.starts_with('#') && cell.ends_with('!'))) {
            return fail(Code::kBadText, say_("the spreadsheet has lost this value; format the "
                                             "column as text and enter it again",
                                             "表格软件已丢失该值；请将此列设为文本格式后重新填写"));
        }
        if (const auto [first, is_new] = row_of_reference_.try_emplace(cell, number); !is_new) {
            return fail(Code::kReferenceUsed,
                        fmt::format(fmt::runtime(say_("the same reference is in row {0}",
                                                      "编号重复，首次出现的行号为 {0}")),
                                    first->second));
        }
        const bool fits =
            cell.size() <= limits::kReferenceBytesMax &&
            std::all_of(cell.begin(), cell.end(), [](char c) { return c > ' ' && c <= '~'; });
        return fits ? cell : std::string("ref-").append(reference_digest(cell));
    }

    const SheetTable& table_;
    const TradeRules& rules_;
    SheetLanguage say_;
    PriceColumn prices_;
    std::map<std::string, std::size_t> occurrences_;
    std::map<std::string, std::size_t> row_of_reference_;
};

}  // namespace

// A new heading for `date` or `reference` would change the references of files that were already imported.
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

Result<std::vector<TradeRow>> read_trades(const SheetTable& table, const TradeRules& rules,
                                          SheetLanguage say) {
    TradeReader reader(table, rules, say);
    std::vector<TradeRow> trades;
    for (const SheetRow& row : table.rows) {
        TradeRow& trade = trades.emplace_back();
        trade.number = row.number;
        if (reader.is_decoration(row)) {
            trade.mark(TradeStatus::kSkipped,
                       say("a total, a note or a header", "合计、备注或表头"));
        } else if (const Status read = reader.read(row, trade); !read) {
            if (info(read.error().code).group == CodeGroup::kOperating) {
                return tl::unexpected(read.error());
            }
            trade.mark(TradeStatus::kInvalid, read.error().context, text(read.error().code));
        }
    }
    return trades;
}

}  // namespace sanquan::cli
