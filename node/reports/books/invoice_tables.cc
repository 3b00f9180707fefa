#include "node/reports/books/invoice_tables.h"

#include <utility>

#include "contracts/core/checks.h"
#include "node/reports/figures.h"

namespace sanquan::accounting {

using journal::Cell;
using journal::Column;
using journal::Table;
using journal::Type;

namespace {

template <typename Words>
Cell spaced_cell(const Words& words) {
    Cell cell;
    for (const std::string& word : words) {
        cell.text.append(cell.text.empty() ? "" : " ").append(word);
    }
    return cell;
}

Cell rates_cell(const std::set<std::uint32_t>& rates, bool has_exempt) {
    std::vector<std::string> words;
    words.reserve(rates.size());
    for (const std::uint32_t rate : rates) {
        words.push_back(
            (rate % 100 == 0 ? std::to_string(rate / 100) : reports::hundredths(rate).text) + '%');
    }
    if (has_exempt) {
        const std::string others = words.empty() ? "" : spaced_cell(words).text + ' ';
        return {others + "exempt", others + "免税"};
    }
    return spaced_cell(words);
}

Cell basis_cell(VatBasis basis) {
    switch (basis) {
        case VatBasis::kIncluded:
            return {"included", "含税"};
        case VatBasis::kNotIncluded:
            return {"not-included", "不含税"};
        case VatBasis::kAssumed:
            return {"assumed", "按指定税率含税"};
        case VatBasis::kExempt:
            return {"exempt", "免税"};
        case VatBasis::kNotStated:
            break;
    }
    return {"not-stated", "未注明"};
}

Table headed_table(const char* name, const char* zh, std::vector<Column> more) {
    Table table{name,
                zh,
                {{"month", "所属月份"},
                 {"document", "票据类型"},
                 {"issuer", "销售方", Type::kParty},
                 {"issuer_code", "销售方统一社会信用代码"},
                 {"customer", "购买方", Type::kParty},
                 {"customer_code", "购买方统一社会信用代码"},
                 {"currency", "币种"}}};
    append(table.columns, std::move(more));
    return table;
}

std::vector<Cell> headed_cells(const Heading& heading, std::vector<Cell> more) {
    std::vector<Cell> cells{
        heading.month,
        heading.is_credit_note ? Cell("credit-note", "红字发票") : Cell("invoice", "蓝字发票"),
        heading.issuer,
        credit_code_cell(heading.issuer),
        heading.customer,
        credit_code_cell(heading.customer),
        heading.currency};
    append(cells, std::move(more));
    return cells;
}

Tally tally_of(const Bill& bill) {
    Tally tally;
    for (const Item& item : bill.items) {
        tally.add(item);
    }
    tally.invoiced = 0;  // the invoices may exceed what the items took of them
    for (const auto& [number, total] : bill.standing) {
        tally.invoiced += total;
        tally.invoices.insert(number);
    }
    return tally;
}

Table bills_table(const Source& source, const Invoicing& invoicing, bool issues, Page& page) {
    Table table = headed_table(issues ? "to_issue" : "to_receive", issues ? "应开发票" : "应收发票",
                               {{"items", "业务笔数", Type::kNumber}});
    append(table.columns, Tally::columns());
    std::size_t count = 0;
    for (const auto& [heading, bill] : invoicing.bills()) {
        const Tally tally = (heading.issuer == source.party) == issues ? tally_of(bill) : Tally();
        if ((tally.total != 0 || tally.invoiced != 0) && page.takes(count++)) {
            table.rows.push_back(headed_cells(heading, {Cell(tally.items)}));
            append(table.rows.back(), tally.cells(heading));
        }
    }
    return table;
}

Result<Table> items_table(const char* name, const char* zh, const Source& source,
                          const std::map<Heading, Bill>& bills, Page& page) {
    Table table = headed_table(name, zh,
                               {{"sale", "销售编号"},
                                {"entry", "摘要"},
                                {"time", "时间", Type::kTime},
                                {"asset", "资产编码"},
                                {"title", "产品名称"},
                                {"order_reference", "订单业务编号"},
                                {"calls", "调用次数", Type::kNumber},
                                {"vat_basis", "是否含税"}});
    append(table.columns, Tally::columns());
    std::size_t count = 0;
    for (const auto& [heading, bill] : bills) {
        for (const Item& item : bill.items) {
            if (item.is_withheld || !page.takes(count++)) {
                continue;
            }
            SANQUAN_TRY_ASSIGN(const Cell reference, item.order.empty()
                                                         ? Result<Cell>(item.reference)
                                                         : source.order_reference(item.order));
            table.rows.push_back(headed_cells(
                heading, {item.sale, entry_cell(item.entry), item.time, item.asset,
                          title_cell(source.state, item.asset), reference,
                          sum_cell(item.calls, item.calls != 0), basis_cell(item.basis)}));
            Tally tally;
            tally.add(item);
            append(table.rows.back(), tally.cells(heading));
        }
    }
    return table;
}

Cell standing_cell(const std::map<std::string, Sum>& standing, const wire::InvoiceRecord& invoice) {
    if (invoice.voided_ms() != 0) {
        return {"void", "已作废"};
    }
    return invoice.terms().credit_note() || standing.contains(invoice.terms().number())
               ? Cell("valid", "有效")
               : Cell("reversed", "已红冲");
}

Table recorded_table(const Invoicing& invoicing, Page& page) {
    Table table = headed_table("recorded", "已登记发票",
                               {{"number", "发票号码"},
                                {"total", "价税合计", Type::kMoney},
                                {"sales", "销售编号", Type::kList},
                                {"time", "登记时间", Type::kTime},
                                {"status", "状态"},
                                {"reason", "作废原因"}});
    std::size_t count = 0;
    for (const auto& [heading, bill] : invoicing.bills()) {
        const auto standing = standing_totals(bill.recorded);
        for (const wire::InvoiceRecord& invoice : bill.recorded) {
            const wire::RecordInvoice& terms = invoice.terms();
            if (page.takes(count++)) {
                Heading own = heading;
                own.is_credit_note = terms.credit_note();
                table.rows.push_back(
                    headed_cells(own, {terms.number(), contracts::amount_of(terms.total()),
                                       spaced_cell(terms.sales()), TimeMs{invoice.recorded_ms()},
                                       standing_cell(standing, invoice), invoice.reason()}));
            }
        }
    }
    return table;
}

}  // namespace

void Tally::add(const Item& item) {
    if (item.is_withheld) {
        return;
    }
    ++items;
    paid += item.paid;
    vat += item.vat();
    total += item.total();
    invoiced += item.invoiced;
    if (item.basis == VatBasis::kNotStated) {
        lacks_rate = true;
    } else if (item.basis == VatBasis::kExempt) {
        has_exempt = true;
    } else {
        rates.insert(item.rate);
    }
    invoices.insert(item.invoices.begin(), item.invoices.end());
    corrects.insert(item.corrects.begin(), item.corrects.end());
}

Cell Tally::status_cell() const {
    if (invoiced == 0) {
        return total == 0 ? Cell() : Cell("missing", "未开票");
    }
    if (invoiced == total) {
        return {"invoiced", "已开票"};
    }
    return invoiced < total ? Cell("partial", "部分开票") : Cell("excess", "超额开票");
}

Cell Tally::invoices_cell() const { return spaced_cell(invoices); }

std::vector<Column> Tally::columns() {
    return {{"paid", "账本结算金额", Type::kMoney},
            {"vat_rate", "税率"},
            {"before_vat", "不含税金额", Type::kMoney},
            {"vat", "增值税额", Type::kMoney},
            {"total", "价税合计", Type::kMoney},
            {"vat_outside", "需另行结算的税额", Type::kMoney},
            {"invoiced", "已开票金额", Type::kMoney},
            {"missing", "待开票金额", Type::kMoney},
            {"status", "状态"},
            {"invoices", "已登记发票", Type::kList},
            {"corrects", "对应蓝字发票", Type::kList}};
}

std::vector<Cell> Tally::cells(const Heading& heading) const {
    const Sum sign = heading.is_credit_note ? -1 : 1;
    return {sum_cell(sign * paid),
            lacks_rate ? Cell() : rates_cell(rates, has_exempt),
            sum_cell(sign * (total - vat), !lacks_rate),
            sum_cell(sign * vat, !lacks_rate),
            sum_cell(sign * total),
            sum_cell(sign * (total - paid), total != paid),
            sum_cell(invoiced),
            sum_cell(total - invoiced),
            status_cell(),
            invoices_cell(),
            spaced_cell(corrects)};
}

Result<journal::Tables> invoice_tables(const Source& source, const Invoicing& invoicing,
                                       Page& page) {
    journal::Tables tables;
    tables.push_back(bills_table(source, invoicing, /*issues=*/true, page));
    tables.push_back(bills_table(source, invoicing, /*issues=*/false, page));
    SANQUAN_TRY_ASSIGN(Table items,
                       items_table("items", "开票明细", source, invoicing.bills(), page));
    tables.push_back(std::move(items));
    tables.push_back(recorded_table(invoicing, page));
    if (const auto* prepaid = invoicing.prepaid()) {
        SANQUAN_TRY_ASSIGN(Table orders,
                           items_table("prepaid", "可提前开票的预付款", source, *prepaid, page));
        tables.push_back(std::move(orders));
    }
    return tables;
}

}  // namespace sanquan::accounting
