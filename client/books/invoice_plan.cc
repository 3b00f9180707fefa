#include "client/books/invoice_plan.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "client/books/invoice_rows.h"
#include "client/import/sheets/cell_values.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"
#include "ledger/model/invoice_links.h"

namespace sanquan::books {
namespace {

constexpr std::size_t kFaultsShownMax = 20;

class InvoicePlanner {
  public:
    InvoicePlanner(const api::Tables& answer, const std::string& issuer, bool allows_excess,
                   const Language& language)
        : answer_(answer), issuer_(issuer), allows_excess_(allows_excess), language_(language) {}

    Result<InvoicePlan> plan(std::vector<TypedInvoice> typed) {
        SANQUAN_TRY(typed.empty() ? Status() : rows_.read(answer_, issuer_));
        leave_out_outsiders(typed);
        for (const TypedInvoice& one : typed) {
            if (const auto [at, is_new] = listed_.emplace(one.number, one.state); !is_new) {
                at->second = std::min(at->second, one.state);
            }
            if (turn_of(one) == kBlueTurn && rows_.by_number[one.number].empty()) {
                invoiced_anew_.insert(one.customer);
            }
        }
        RowFaults faults(language_);
        for (int turn = 0; turn < kBlueTurn; ++turn) {
            for (const TypedInvoice& one : typed) {
                faults.note(one.row, turn_of(one) == turn ? take(one) : Status());
            }
        }
        // An invoice for exactly one sum goes first, so that no other takes a part of that sum.
        for (const bool only_exact : {true, false}) {
            for (const TypedInvoice& one : typed) {
                if (turn_of(one) == kBlueTurn && (!only_exact || is_exact(one)) &&
                    taken_.insert(&one).second) {
                    faults.note(one.row, take(one));
                }
            }
        }
        SANQUAN_TRY(faults.verdict());
        plan_.known = known_.size();
        for (const auto& [key, invoice] : fresh_) {
            plan_.fresh.push_back(invoice);
        }
        return plan_;
    }

  private:
    static tl::unexpected<Error> refuse(const std::string& why) {
        return fail(Code::kBadRequest, why);
    }

    // ORDER: void, red and reversed invoices make room for the blue ones that replace them.
    static constexpr int kBlueTurn = 3;
    static int turn_of(const TypedInvoice& one) {
        if (one.state == InvoiceState::kVoid || one.is_credit_note) {
            return one.state == InvoiceState::kVoid ? 0 : 1;
        }
        return one.state == InvoiceState::kReversed ? 2 : kBlueTurn;
    }

    bool is_exact(const TypedInvoice& typed) {
        return !typed.total.empty() &&
               std::ranges::any_of(rows_.owed(typed), [&](const InvoiceRow* row) {
                   return total_of(typed, *row).value_or(Amount()) == row->left;
               });
    }

    // A list in which no customer is known is more likely the wrong list, and is refused row by row.
    void leave_out_outsiders(std::vector<TypedInvoice>& typed) {
        const auto is_outside = [&](const TypedInvoice& one) {
            return one.state != InvoiceState::kVoid && one.issuer.empty() &&
                   rows_.by_number[one.number].empty() &&
                   (one.sale.empty() ||
                    (!one.customer.empty() && rows_.by_sale[one.sale].empty())) &&
                   rows_.by_customer[imports::upper_cell(one.customer)].empty();
        };
        if (std::ranges::all_of(typed, is_outside)) {
            return;
        }
        for (const TypedInvoice& one : typed) {
            if (is_outside(one)) {
                plan_.outside.insert(one.number);
                plan_.outsiders.insert(one.customer);
            }
        }
        std::erase_if(typed, is_outside);
    }

    Status take(const TypedInvoice& typed) {
        if (!typed.issuer.empty() && typed.issuer != issuer_) {
            return refuse(language_.say("this invoice is for {0} to record; check --as",
                                        "该发票应由 {0} 登记；请核对 --as", visible(typed.issuer)));
        }
        if (typed.state == InvoiceState::kVoid ||
            (typed.state == InvoiceState::kReversed && !typed.is_credit_note &&
             !corrected_.contains(typed.number))) {
            take_cancelled(typed);
            return {};
        }
        if (!typed.doubt.empty()) {
            return refuse(typed.doubt);
        }
        InvoiceRowList known = rows_.by_number[typed.number];
        std::erase_if(known, [&](const InvoiceRow* row) {
            return !typed.month.empty() && typed.month != row->month() && typed.reverses.empty();
        });
        if (!known.empty()) {
            corrected_.insert(typed.reverses);
            return take_again(typed, known);
        }
        return typed.is_credit_note ? take_red(typed) : take_fresh(typed);
    }

    // An invoice stays if a recorded red one or a refund accounts for its reversal.
    void take_cancelled(const TypedInvoice& typed) {
        const InvoiceRowList& known = rows_.by_number[typed.number];
        if (known.empty() || !known[0]->is_for(typed.customer) ||
            listed_[typed.number] != typed.state) {
            plan_.cancelled.insert(typed.number);
        } else if (typed.state == InvoiceState::kReversed &&
                   rows_.refunded[typed.number] >= left_of(known)) {
            known_.insert(known.begin(), known.end());
        } else {
            plan_.to_void.insert(typed.number);
            for (InvoiceRow* part : known) {
                rows_.reopen(*part, part->left);
            }
        }
    }

    // A red invoice that names no other reverses the only one with its total, if the list replaces that.
    std::string number_reversed_by(const TypedInvoice& red) {
        if (!red.reverses.empty() || red.total.empty() || !invoiced_anew_.contains(red.customer)) {
            return red.reverses;
        }
        InvoiceRowList blues = rows_.invoices_by_customer[imports::upper_cell(red.customer)];
        std::erase_if(blues, [&](const InvoiceRow* row) {
            return row->document() != api::InvoiceDocument::kInvoice ||
                   total_of(red, *row).value_or(Amount()) != row->left;
        });
        return blues.size() == 1 ? blues[0]->number : "";
    }

    // A red invoice is a refund's if one asks for it. Otherwise no money has moved, and it only lowers its blue invoice.
    Status take_red(const TypedInvoice& red) {
        const InvoiceRowList refunds = rows_.owed(red);
        const std::string blue = number_reversed_by(red);
        if (blue.empty() || (!refunds.empty() && !red.total.empty() &&
                             total_of(red, *refunds[0]).value_or(Amount()) <= left_of(refunds))) {
            corrected_.insert(red.reverses);
            return take_fresh(red);
        }
        if (!rows_.by_number[blue].empty()) {
            corrected_.insert(blue);
            return reverse(red, rows_.by_number[blue]);
        }
        if (listed_.contains(blue) && listed_[blue] < InvoiceState::kReversed) {
            lowering_[blue].push_back(&red);
        } else if (listed_.contains(blue) || rows_.voided.contains(blue)) {
            plan_.cancelled.insert(red.number);
        } else {
            return refuse(language_.say(
                "it reverses {0}, which is not recorded in this period; look further back with "
                "--months, or add --skip {1}",
                "被红冲的发票 {0} 未在该期间登记；可用 --months 查找更早的月份，或加 --skip {1}",
                blue, red.number));
        }
        return {};
    }

    Status reverse(const TypedInvoice& red, const InvoiceRowList& blue) {
        const InvoiceRow& first = *blue[0];
        SANQUAN_TRY_ASSIGN(
            Amount rest, red.total.empty() ? Result<Amount>(left_of(blue)) : total_of(red, first));
        if (rest.is_zero() || rest > left_of(blue) ||
            !first.fits({.number = {}, .customer = red.customer, .currency = red.currency})) {
            return refuse(language_.say("it does not fit {0}, of which {1} stands for {2}",
                                        "与发票 {0} 不符：该发票开给 {2}，未红冲金额为 {1}",
                                        first.number, money(first, left_of(blue)),
                                        visible(first.customer())));
        }
        for (InvoiceRow* part : blue) {
            if (const Amount taken = std::min(rest, part->left); !taken.is_zero()) {
                SANQUAN_TRY(add(red, *part, taken, {std::string(kReversesLink) + first.number}));
                rows_.reopen(*part, taken);
                SANQUAN_TRY_ASSIGN(rest, rest.minus(taken));
            }
        }
        return {};
    }

    // What the list's own red invoices take from a new one.
    Result<Amount> lowered_part(const TypedInvoice& typed, const InvoiceRow& row) {
        Amount sum;
        for (const TypedInvoice* red : lowering_[typed.number]) {
            SANQUAN_TRY_ASSIGN(const Amount part, parse_decimal(red->total, decimals(row)));
            SANQUAN_TRY_ASSIGN(sum, sum.plus(part));
        }
        return sum;
    }

    Result<Amount> standing_part(const TypedInvoice& typed, const InvoiceRow& row) {
        SANQUAN_TRY_ASSIGN(const Amount total, total_of(typed, row));
        SANQUAN_TRY_ASSIGN(const Amount lowered, lowered_part(typed, row));
        return total.minus(lowered).value_or(Amount());
    }

    Status take_fresh(const TypedInvoice& typed) {
        SANQUAN_TRY_ASSIGN(const InvoiceRowList rows, find_rows(typed));
        const InvoiceRow& first = *rows[0];
        SANQUAN_TRY_ASSIGN(const Amount total, standing_part(typed, first));
        if (total.is_zero() && !first.left.is_zero()) {
            return refuse(language_.say("the total is zero", "价税合计为零"));
        }
        if (total.is_zero()) {
            return refuse(
                language_.say("nothing is left to invoice; `sanquan invoices` shows the recorded "
                              "numbers, and `sanquan invoices void` takes a wrong one back",
                              "已无待开票金额；可用 `sanquan invoices` 查看已登记的号码，用 "
                              "`sanquan invoices void` 作废有误的登记"));
        }
        std::string rates;
        for (InvoiceRow* row : rows) {
            const Amount part = rows.size() == 1 ? total : row->left;
            SANQUAN_TRY(add(typed, *row, part, row->sales));
            SANQUAN_TRY(use_up(*row, part));
            InvoiceRow* const sum = rows_.sum_behind(*row);
            SANQUAN_TRY(sum == nullptr ? Status() : use_up(*sum, part));
            rates += row->rates.empty() ? "" : ' ' + row->rates;
        }
        compare_rates(typed, rates);
        for (const TypedInvoice* red : std::exchange(lowering_[typed.number], {})) {
            SANQUAN_TRY_ASSIGN(const Amount part, total_of(*red, first));
            SANQUAN_TRY(add(typed, first, part, {}));
            SANQUAN_TRY(add(*red, first, part, {std::string(kReversesLink) + typed.number}));
        }
        return {};
    }

    // Each of `rates` follows a blank.
    void compare_rates(const TypedInvoice& typed, const std::string& rates) {
        for (const std::string& rate : typed.rates) {
            if (!rates.empty() && rates.find(' ' + rate) == std::string::npos) {
                plan_.warnings.push_back(language_.say(
                    "Check {0}: its VAT is {1}, but the books have{2}.",
                    "请核对 {0}：发票税率为 {1}，账目中为{2}。", typed.number,
                    rate == "exempt" ? language_.say("exempt", "免税") : rate, visible(rates)));
            }
        }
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

    Status take_again(TypedInvoice typed, InvoiceRowList parts) {
        const auto lacks_sale = [&](const InvoiceRow* part) {
            return !typed.sale.empty() && typed.reverses.empty() &&
                   std::ranges::none_of(rows_.by_sale[typed.sale], [&](const InvoiceRow* item) {
                       return std::ranges::count(part->sales, item->sales[0]) > 0;
                   });
        };
        const InvoiceRow& known = *parts[0];
        std::erase_if(parts, lacks_sale);
        Amount whole;
        for (const InvoiceRow* part : parts) {
            SANQUAN_TRY_ASSIGN(whole, whole.plus(part->total));
        }
        SANQUAN_TRY_ASSIGN(const Amount total,
                           typed.total.empty() ? Result<Amount>(whole) : total_of(typed, known));
        const bool is_part = !typed.sale.empty() && !parts.empty() && parts[0]->sales.size() > 1;
        typed.month.clear();
        if (parts.empty() || !known.fits(typed) || (is_part ? total > whole : total != whole)) {
            return refuse(language_.say(
                "{0} is recorded otherwise, with {1} for {2}; to correct it, first run `sanquan "
                "invoices void {0} --as {3}`",
                "{0} 已按其他内容登记（{2}，{1}）；如需更正，请先执行 `sanquan invoices void {0} "
                "--as {3}`",
                typed.number, money(known, known.total), visible(known.customer()), issuer_));
        }
        known_.insert(parts.begin(), parts.end());
        return {};
    }

    Result<InvoiceRowList> find_rows(const TypedInvoice& typed) {
        InvoiceRowList rows = rows_.owed(typed);
        const InvoiceRowList prepaid = rows_.owed(typed, /*prepaid=*/true);
        if (const auto& some = rows.empty() ? prepaid : rows;
            !some.empty() && !typed.total.empty()) {
            const auto total = standing_part(typed, *some[0]).value_or(Amount());
            if (auto exact = rows_.adding_up_to(typed, total); !exact.empty()) {
                return exact;
            }
        }
        // Invoicing in advance changes how the whole order is booked, so it is never guessed.
        if (rows.empty() && !prepaid.empty() && typed.sale.empty()) {
            return refuse(
                language_.say("nothing is paid out yet; to invoice the prepaid {0}, give that "
                              "total or --sale {1}",
                              "尚无已结算的款项；如为预付款 {0} 开票，请给出该金额或 --sale {1}",
                              money(*prepaid[0], prepaid[0]->left), visible(prepaid[0]->sales[0])));
        }
        if (rows.empty()) {
            rows = prepaid;
        }
        const std::string named = visible(typed.sale.empty() ? typed.customer : typed.sale);
        if (rows.empty()) {
            return refuse(
                typed.is_credit_note
                    ? language_.say("no refund asks for a credit note for '{0}' in this period; "
                                    "if it only takes an invoice back, record it singly with "
                                    "--reverses NUMBER",
                                    "该期间没有需为“{0}”开具红字发票的退款；如仅为冲销原发票，请用 "
                                    "--reverses 号码 单独登记",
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
        return rows;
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

    Status add(const TypedInvoice& typed, const InvoiceRow& row, Amount total,
               const std::vector<std::string>& sales) {
        const std::string use =
            fmt::format("{}/{}/{}", row.customer(), row.currency(), typed.is_credit_note);
        wire::RecordInvoice& invoice = fresh_[{typed.number, row.month()}];
        const auto is_new = [&](const std::string& sale) {
            return std::count(invoice.sales().begin(), invoice.sales().end(), sale) == 0;
        };
        const bool is_further_sale =
            !typed.sale.empty() && !invoice.sales().empty() && std::ranges::all_of(sales, is_new);
        if (uses_.emplace(typed.number, use).first->second != use ||
            (begun_by_.emplace(&invoice, &typed).first->second != &typed && !is_further_sale)) {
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
        for (const std::string& sale : sales) {
            if (is_new(sale)) {
                invoice.add_sales(sale);
            }
        }
        return {};
    }

    const api::Tables& answer_;
    const std::string& issuer_;
    bool allows_excess_;
    Language language_;
    InvoiceRows rows_;
    InvoicePlan plan_;
    std::set<const TypedInvoice*> taken_;
    std::map<std::string, InvoiceState> listed_;  // by number
    std::set<std::string> invoiced_anew_;         // customers
    std::set<std::string> corrected_;  // the numbers whose red invoice is recorded, now or before
    std::map<std::string, std::vector<const TypedInvoice*>> lowering_;  // by the new blue number
    std::map<const wire::RecordInvoice*, const TypedInvoice*> begun_by_;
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
    return InvoicePlanner(answer, issuer, allows_excess, language).plan(typed);
}

}  // namespace sanquan::books
