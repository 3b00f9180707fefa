#include "node/reports/journal/row_table.h"

#include <utility>

namespace sanquan::journal {
namespace {

// A braced list would copy every cell.
template <typename... Values>
std::vector<Cell> line_of(Values&&... values) {
    std::vector<Cell> cells;
    cells.reserve(sizeof...(values));
    (cells.emplace_back(std::forward<Values>(values)), ...);
    return cells;
}

Cell kind_cell(Kind kind) { return {std::string(word_of(kind)), std::string(chinese_of(kind))}; }

Cell unless_hidden(bool may_be_hidden, Cell cell) {
    cell.is_hidden = may_be_hidden && cell.text.empty();
    return cell;
}

Cell list_cell(const std::vector<std::string>& ids) {
    Cell cell;
    for (const std::string& id : ids) {
        cell.text.append(cell.text.empty() ? "" : " ").append(id);
    }
    return cell;
}

Cell movements_cell(const Row& row) {
    Cell cell;
    cell.is_hidden = row.hides_split;
    for (const Movement& movement : row.movements) {
        cell.text.append(cell.text.empty() ? "" : " ").append(movement.party);
        cell.text.append(movement.is_debit ? ":-" : ":").append(movement.amount.to_string());
    }
    return cell;
}

const std::string& counterparty_of(const Row& row, const std::string& party) {
    if (row.kind == Kind::kIssue || row.kind == Kind::kRedemption) {
        return row.sender == party && !row.others.empty() ? row.others.front() : row.sender;
    }
    return row.buyer == party ? row.seller : row.buyer;
}

}  // namespace

Table journal_table() {
    return {"journal",
            "流水",
            {{"id", "流水号"},
             {"height", "区块高度", Type::kNumber},
             {"time", "时间", Type::kTime},
             {"transaction", "交易哈希"},
             {"operation", "操作"},
             {"kind", "类型"},
             {"code", "结果"},
             {"subject", "对象"},
             {"asset", "资产编码"},
             {"sector", "行业"},
             {"sender", "发起方", Type::kParty},
             {"seller", "卖方", Type::kParty},
             {"buyer", "买方", Type::kParty},
             {"currency", "币种"},
             {"amount", "金额", Type::kMoney},
             {"reference", "业务编号"},
             {"detail", "说明"},
             {"until", "截止时间", Type::kTime},
             {"sources", "来源资产", Type::kList},
             {"others", "其他相关方", Type::kList},
             {"movements", "资金变动", Type::kMovements}}};
}

std::vector<Cell> journal_cells(const Row& row) {
    return line_of(
        id_of(row.place), row.place.height, row.time, row.transaction.hex(), row.operation,
        kind_cell(row.kind), text(row.code), unless_hidden(row.is_partial, row.subject), row.asset,
        row.sector, unless_hidden(row.hides_origin, row.sender),
        unless_hidden(row.is_partial, row.seller), unless_hidden(row.is_partial, row.buyer),
        row.currency, unless_hidden(row.is_partial, row.amount ? Cell(*row.amount) : Cell()),
        unless_hidden(row.hides_origin, row.reference), unless_hidden(row.is_partial, row.detail),
        row.until, list_cell(row.sources), unless_hidden(row.hides_origin, list_cell(row.others)),
        movements_cell(row));
}

std::vector<Kind> kinds_with_money() {
    std::vector<Kind> kinds{
#define SANQUAN_ROW_KIND(Name, word, zh) Kind::k##Name,
#include "node/reports/journal/kinds.def"
#undef SANQUAN_ROW_KIND
    };
    for (const Kind kind : {Kind::kListing, Kind::kRegistration, Kind::kCertification,
                            Kind::kReview, Kind::kNegotiation, Kind::kGrant, Kind::kRefusal}) {
        std::erase(kinds, kind);
    }
    return kinds;
}

Table statement_table() {
    return {"statement",
            "对账单",
            {{"id", "流水号"},
             {"height", "区块高度", Type::kNumber},
             {"time", "时间", Type::kTime},
             {"kind", "类型"},
             {"party", "本方", Type::kParty},
             {"counterparty", "对方", Type::kParty},
             {"asset", "资产编码"},
             {"subject", "对象"},
             {"reference", "业务编号"},
             {"currency", "币种"},
             {"debit", "支出", Type::kMoney},
             {"credit", "收入", Type::kMoney},
             {"balance", "余额", Type::kMoney},
             {"transaction", "交易哈希"}}};
}

std::vector<Cell> Account::opening_cells(Height height) const {
    return line_of("", height, "", Cell("opening", "期初余额"), party, "", "", "", "", currency, "",
                   "", balance, "");
}

Result<std::vector<Cell>> Account::book(const Row& row) {
    const Movement* movement = row.movement_of(party);
    const Movement moved = movement == nullptr ? Movement() : *movement;
    const Cell amount = movement == nullptr ? Cell() : Cell(moved.amount);
    Amount& total = moved.is_debit ? debits : credits;
    SANQUAN_TRY_ASSIGN(total, total.plus(moved.amount));
    SANQUAN_TRY_ASSIGN(balance,
                       moved.is_debit ? balance.minus(moved.amount) : balance.plus(moved.amount));
    last = row.place;
    return line_of(id_of(row.place), row.place.height, row.time, kind_cell(row.kind), party,
                   unless_hidden(row.is_partial, counterparty_of(row, party)), row.asset,
                   unless_hidden(row.is_partial, row.subject),
                   unless_hidden(row.hides_origin, is_claim(row) && !row.detail.empty()
                                                       ? row.reference + ": " + row.detail
                                                       : row.reference),
                   currency, moved.is_debit ? amount : Cell(), moved.is_debit ? Cell() : amount,
                   balance, row.transaction.hex());
}

std::vector<Cell> Account::closing_cells(Height height, TimeMs time) const {
    return line_of("", height, time, Cell("closing", "期末余额"), party, "", "", "", "", currency,
                   debits, credits, balance, "");
}

}  // namespace sanquan::journal
