#include "client/books/invoice_plan.h"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <utility>

#include "client/books/report_sheet.h"
#include "client/books/report_tables.h"
#include "client/import/sheets/cell_values.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::books {
namespace {

constexpr std::size_t kFaultsShownMax = 20;

// A row of the node's tables, with what is left of its sum as the plan grows.
struct InvoiceRow : api::InvoiceHeading {
    std::set<std::string> names;  // all that the customer may be called
    Amount left;
    std::string sale = {};                // of an item
    std::vector<std::string> sales = {};  // of a recorded invoice

    [[nodiscard]] bool fits(const TypedInvoice& typed) const {
        return (typed.customer.empty() || names.contains(imports::upper_cell(typed.customer))) &&
               (typed.month.empty() || typed.month == month()) &&
               (typed.currency.empty() || typed.currency == currency()) &&
               typed.is_credit_note == (document() == api::InvoiceDocument::kCreditNote);
    }
};

using RowIndex = std::map<std::string, std::vector<InvoiceRow*>>;

class InvoicePlanner {
  public:
    InvoicePlanner(const api::Tables& answer, const std::string& issuer, bool allows_excess,
                   const Language& language)
        : answer_(answer), issuer_(issuer), allows_excess_(allows_excess), language_(language) {}

    Status read_own_rows() {
        SANQUAN_TRY_ASSIGN(const auto sums, read_table<api::InvoiceSumRow>(answer_, "to_issue"));
        SANQUAN_TRY_ASSIGN(const auto items, read_table<api::InvoiceItemRow>(answer_, "items"));
        SANQUAN_TRY_ASSIGN(const auto recorded,
                           read_table<api::RecordedInvoiceRow>(answer_, "recorded"));
        for (const auto& sum : sums) {
            if (sum.issuer() == issuer_) {
                InvoiceRow& row = add_row(sum, sum.missing());
                for (const std::string& name : row.names) {
                    by_customer_[name].push_back(&row);
                }
            }
        }
        for (const auto& item : items) {
            if (item.issuer() == issuer_) {
                InvoiceRow& row = add_row(item, item.missing());
                row.sale = item.sale();
                for (const std::string& name : std::set{item.sale(), item.order_reference()}) {
                    by_sale_[name].push_back(&row);
                }
            }
        }
        for (const auto& invoice : recorded) {
            if (invoice.issuer() == issuer_ &&
                invoice.status() != api::RecordedInvoiceRowStatus::kVoid) {
                InvoiceRow& row = add_row(invoice, invoice.total());
                row.sales = invoice.sales();
                by_number_[invoice.number()].push_back(&row);
            }
        }
        return {};
    }

    Status take(const TypedInvoice& typed) {
        if (!typed.issuer.empty() && typed.issuer != issuer_) {
            return refuse(language_.say("this invoice is for {0} to record; check --as",
                                        "该发票应由 {0} 登记；请核对 --as", visible(typed.issuer)));
        }
        for (const InvoiceRow* known : by_number_[typed.number]) {
            if (typed.month.empty() || typed.month == known->month()) {
                return take_again(typed, *known);
            }
        }
        SANQUAN_TRY_ASSIGN(InvoiceRow* const row, find_row(typed));
        SANQUAN_TRY_ASSIGN(const Amount total, total_of(typed, *row));
        if (total.is_zero() && !row->left.is_zero()) {
            return refuse(language_.say("the total is zero", "价税合计为零"));
        }
        if (total.is_zero()) {
            return refuse(
                language_.say("nothing is left to invoice; `sanquan invoices` shows the recorded "
                              "numbers, and `sanquan invoices void` takes a wrong one back",
                              "已无待开票金额；可用 `sanquan invoices` 查看已登记的号码，用 "
                              "`sanquan invoices void` 作废有误的登记"));
        }
        SANQUAN_TRY(add(typed, *row, total));
        SANQUAN_TRY(use_up(*row, total));
        // A sale's invoice also counts towards its customer's month.
        for (InvoiceRow* sum : by_customer_[row->customer()]) {
            if (sum != row && sum->month() == row->month() && sum->currency() == row->currency() &&
                sum->document() == row->document()) {
                SANQUAN_TRY(use_up(*sum, total));
            }
        }
        return {};
    }

    [[nodiscard]] InvoicePlan plan() const {
        InvoicePlan made{{}, known_.size()};
        for (const auto& [key, invoice] : fresh_) {
            made.fresh.push_back(invoice);
        }
        return made;
    }

  private:
    static tl::unexpected<Error> refuse(const std::string& why) {
        return fail(Code::kBadRequest, why);
    }

    InvoiceRow& add_row(const api::InvoiceHeading& heading, const std::string& sum) {
        const std::string id = heading.customer();
        return rows_.emplace_back(
            InvoiceRow{heading,
                       {id, imports::upper_cell(party_name(answer_, id, {.chinese = false})),
                        imports::upper_cell(party_name(answer_, id, {.chinese = true}))},
                       Amount::parse(sum).value_or(Amount())});
    }

    [[nodiscard]] unsigned decimals(const InvoiceRow& row) const {
        return static_cast<std::uint8_t>(answer_.currencies().of(row.currency()));
    }

    [[nodiscard]] std::string money(const InvoiceRow& row, Amount amount) const {
        return visible(row.currency()) + ' ' + decimal_text(amount.to_string(), decimals(row));
    }

    [[nodiscard]] Result<Amount> total_of(const TypedInvoice& typed, const InvoiceRow& row) const {
        return typed.total.empty() ? row.left : parse_decimal(typed.total, decimals(row));
    }

    Status take_again(const TypedInvoice& typed, const InvoiceRow& known) {
        SANQUAN_TRY_ASSIGN(const Amount total, total_of(typed, known));
        const auto is_covered = [&](const InvoiceRow* item) {
            return std::ranges::count(known.sales, item->sale) > 0;
        };
        const bool is_part = !typed.sale.empty() && known.sales.size() > 1;
        if (!known.fits(typed) || (is_part ? total > known.left : total != known.left) ||
            (!typed.sale.empty() && std::ranges::none_of(by_sale_[typed.sale], is_covered))) {
            return refuse(language_.say(
                "{0} is recorded otherwise, with {1} for {2}; to correct it, first run `sanquan "
                "invoices void {0} --as {3}`",
                "{0} 已按其他内容登记（{2}，{1}）；如需更正，请先执行 `sanquan invoices void {0} "
                "--as {3}`",
                typed.number, money(known, known.left), visible(known.customer()), issuer_));
        }
        known_.insert(&known);
        return {};
    }

    Result<InvoiceRow*> find_row(const TypedInvoice& typed) {
        auto rows = typed.sale.empty() ? by_customer_[imports::upper_cell(typed.customer)]
                                       : by_sale_[typed.sale];
        std::erase_if(rows, [&](const InvoiceRow* row) { return !row->fits(typed); });
        const auto is_done = [](const InvoiceRow* row) { return row->left.is_zero(); };
        if (!std::ranges::all_of(rows, is_done)) {
            std::erase_if(rows, is_done);
        }
        const std::string named = visible(typed.sale.empty() ? typed.customer : typed.sale);
        if (rows.empty()) {
            return refuse(
                typed.is_credit_note
                    ? language_.say("no refund asks for a credit note for '{0}' in this period; "
                                    "see `sanquan invoices`",
                                    "该期间没有需为“{0}”开具红字发票的退款；见 `sanquan invoices`",
                                    named)
                    : language_.say("you have nothing to invoice for '{0}' in this period; see "
                                    "`sanquan invoices`",
                                    "该期间没有需为“{0}”开票的收入；见 `sanquan invoices`", named));
        }
        if (rows.size() > 1) {
            return refuse(language_.say(
                "'{0}' fits {1} rows of `sanquan invoices`; give --month, the customer's id or the "
                "currency",
                "“{0}”对应 `sanquan invoices` 中的 {1} 行；请指定 --month、客户编号或币种", named,
                rows.size()));
        }
        return rows.front();
    }

    Status use_up(InvoiceRow& row, Amount total) const {
        if (total > row.left && !allows_excess_) {
            return refuse(language_.say(
                "the total is {0}, but only {1} is left to invoice; if it is right, add "
                "--allow-excess",
                "价税合计为 {0}，但待开票金额仅为 {1}；如确认无误，请加 --allow-excess",
                money(row, total), money(row, row.left)));
        }
        row.left = row.left.minus(total).value_or(Amount());
        return {};
    }

    Status add(const TypedInvoice& typed, const InvoiceRow& row, Amount total) {
        const std::string use = row.customer() + '/' + row.currency() + '/' + row.document_text();
        wire::RecordInvoice& invoice = fresh_[{typed.number, row.month()}];
        const bool is_further_sale =
            !typed.sale.empty() && !invoice.sales().empty() &&
            std::count(invoice.sales().begin(), invoice.sales().end(), row.sale) == 0;
        if (uses_.emplace(typed.number, use).first->second != use ||
            (invoice.has_total() && !is_further_sale)) {
            return refuse(language_.say("the number {0} stands in an earlier row too",
                                        "号码 {0} 与前面的行重复", typed.number));
        }
        SANQUAN_TRY_ASSIGN(const Amount sum,
                           total.plus(Amount::decode(invoice.total().amount()).value_or(Amount())));
        invoice.set_number(typed.number);
        invoice.set_customer(row.customer());
        invoice.set_month(row.month());
        invoice.set_credit_note(typed.is_credit_note);
        invoice.mutable_total()->set_currency(row.currency());
        invoice.mutable_total()->set_amount(sum.encode());
        if (!typed.sale.empty()) {
            invoice.add_sales(row.sale);
        }
        return {};
    }

    const api::Tables& answer_;
    const std::string& issuer_;
    bool allows_excess_;
    Language language_;
    std::deque<InvoiceRow> rows_;  // the indexes point into it
    RowIndex by_customer_;
    RowIndex by_sale_;
    RowIndex by_number_;
    std::set<const InvoiceRow*> known_;
    std::map<std::string, std::string> uses_;  // by number
    std::map<std::pair<std::string, std::string>, wire::RecordInvoice>
        fresh_;  // by number and month
};

}  // namespace

void RowFaults::note(std::size_t row, const Status& status) {
    if (!status && ++count_ <= kFaultsShownMax) {
        const std::string& why = status.error().context;
        text_ += row == 0 ? "\n  " + why
                          : language_.say("\n  row {0}: {1}", "\n  第 {0} 行：{1}", row, why);
    }
}

Status RowFaults::verdict() const {
    if (count_ == 0) {
        return {};
    }
    const std::string more =
        count_ > kFaultsShownMax
            ? language_.say("\n  and {0} more", "\n  另有 {0} 行", count_ - kFaultsShownMax)
            : "";
    return fail(Code::kBadRequest,
                language_.say("nothing was recorded:", "未登记任何发票：") + text_ + more);
}

Result<InvoicePlan> plan_invoices(const std::vector<TypedInvoice>& typed, const api::Tables& answer,
                                  const std::string& issuer, bool allows_excess,
                                  const Language& language) {
    InvoicePlanner planner(answer, issuer, allows_excess, language);
    SANQUAN_TRY(typed.empty() ? Status() : planner.read_own_rows());
    RowFaults faults(language);
    for (const TypedInvoice& one : typed) {
        faults.note(one.row, planner.take(one));
    }
    SANQUAN_TRY(faults.verdict());
    return planner.plan();
}

}  // namespace sanquan::books
