#include "node/reports/books/line.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/market/orders/holding.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/figures.h"

namespace sanquan::accounting {

using journal::Cell;
using journal::Column;
using journal::Type;

void Figures::add(const Figures& more) {
    gross += more.gross;
    fee += more.fee;
    tax += more.tax;
    shares += more.shares;
    cost += more.cost;
}

std::vector<Column> Figures::columns() {
    return {{"gross", "收入总额", Type::kMoney}, {"fee", "手续费", Type::kMoney},
            {"tax", "代扣税费", Type::kMoney},   {"shares", "他方分成", Type::kMoney},
            {"net", "净额", Type::kMoney},       {"cost", "采购成本", Type::kMoney}};
}

std::vector<Cell> Figures::cells() const {
    const bool earns = *this != Figures{.cost = cost};
    return {sum_cell(gross, earns),  sum_cell(fee, earns),   sum_cell(tax, earns),
            sum_cell(shares, earns), sum_cell(net(), earns), sum_cell(cost, cost != 0)};
}

std::vector<Column> Details::columns() {
    std::vector<Column> columns{{"entry", "摘要"}};
    append(columns, Figures::columns());
    append(columns, {{"calls", "调用次数", Type::kNumber},
                     {"order", "订单"},
                     {"order_reference", "订单业务编号"},
                     {"licence_from", "许可起始时间", Type::kTime},
                     {"licence_until", "许可截止时间", Type::kTime},
                     {"title", "产品名称"}});
    return columns;
}

Result<std::vector<Cell>> Details::cells(const Source& source) const {
    SANQUAN_TRY_ASSIGN(const Cell ordered_as,
                       order.empty() ? Result<Cell>(reference) : source.order_reference(order));
    const auto grant =
        contracts::or_blank(contracts::peek<wire::GrantRecord>(source.state, keys::grant(licence)));
    // A renewal is usable at once, but pays for the term after the running one.
    const TimeMs begins{
        std::max(grant->valid_from_ms(),
                 contracts::holding_record(source.state, grant->order())->begins_ms())};
    std::vector<Cell> cells{entry};
    append(cells, figures.cells());
    append(cells, {sum_cell(calls, calls != 0), order, ordered_as, begins,
                   TimeMs{grant->valid_until_ms()}, title_cell(source.state, asset)});
    return cells;
}

Details details_of(const Payment& payment, const journal::Row& shown, const std::string& party) {
    Details details;
    Figures& figures = details.figures;
    Entry entry = payment.entry;
    const bool sells = party == payment.seller;
    figures.gross = sells ? payment.gross : 0;
    figures.cost = party == payment.buyer ? payment.gross : 0;
    for (const Part& part : payment.parts) {
        if (sells) {
            figures.fee += part.entry == Entry::kFee ? part.amount : 0;
            figures.tax += part.entry == Entry::kTax ? part.amount : 0;
            figures.shares += part.entry == Entry::kShare ? part.amount : 0;
        } else if (part.payee == party) {
            figures.gross += part.amount;
            entry = part.amount > 0 && party != payment.buyer ? part.entry : entry;
        }
    }
    details.entry = entry == Entry::kOther ? Cell(std::string(word_of(shown.kind)),
                                                  std::string(chinese_of(shown.kind)))
                                           : entry_cell(entry);
    details.asset = shown.asset;
    if (sells || !shown.is_partial) {
        details.asset = payment.asset;
        details.calls = payment.calls;
        details.order = payment.order ? payment.order->id() : "";
        details.licence = payment.licence;
        details.reference =
            payment.order || payment.gross == 0 ? payment.bank_reference : shown.reference;
    }
    return details;
}

Cell title_cell(const ReadView& state, const std::string& asset) {
    const auto record = contracts::peek<wire::DatasetRecord>(state, keys::dataset(asset));
    return record ? reports::text_cell(record->dataset().title()) : Cell();
}

Cell credit_code_cell(const std::string& party) { return party.starts_with("X-") ? "" : party; }

}  // namespace sanquan::accounting
