// `sanquan invoices record | void | vat`: what a seller notes on the ledger about its invoices.
#include <algorithm>
#include <boost/json/array.hpp>
#include <chrono>
#include <memory>
#include <set>
#include <span>
#include <utility>

#include "client/api/requests.h"
#include "client/books/invoice_file.h"
#include "client/books/invoice_values.h"
#include "client/cli/books/books_query.h"
#include "client/cli/books/commands.h"
#include "client/cli/queries/vat_text.h"
#include "client/cli/shell/receipt_text.h"
#include "client/support/aliases.h"
#include "client/support/directory.h"
#include "client/support/money_text.h"
#include "client/support/progress.h"
#include "client/support/quota_dry_run.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/trade/ledger.h"
#include "client/trade/sell/listing/listing_vat.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/invoice_links.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::seconds kRecordingPatience{30};

struct RecordingFlags {
    std::string as;
    books::TypedInvoice invoice;
    std::string file;
    std::string part;
    std::string sheet;
    std::string encoding;
    std::vector<std::string> columns;
    std::string reason;
    std::string rate;
    std::string listing;
    books::InvoiceFileOptions reading;
    unsigned months = kUsualInvoiceMonths;
    bool allows_excess = false;
    bool is_dry_run = false;
};

Result<std::vector<books::TypedInvoice>> load_invoice_file(Context& context,
                                                           const RecordingFlags& flags) {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, read_whole_file(flags.file, imports::kSheetFileBytesMax));
    SANQUAN_TRY_ASSIGN(auto sheets, imports::read_sheets(bytes, flags.encoding, context));
    SANQUAN_TRY_ASSIGN(auto file, books::read_invoice_file(std::move(sheets), flags.sheet,
                                                           flags.columns, context, flags.reading));
    for (const std::string& line : imports::column_lines(file.columns, context)) {
        context.warn(visible(line));
    }
    return std::move(file.invoices);
}

Result<std::vector<books::TypedInvoice>> read_one_invoice(Context& context,
                                                          books::TypedInvoice typed) {
    if (typed.number.empty() ||
        (typed.customer.empty() && typed.sale.empty() && typed.reverses.empty())) {
        return fail(Code::kBadRequest,
                    context.say("give a number with --customer or --sale, or give --file; see "
                                "`sanquan invoices record --help`",
                                "请给出发票号码及 --customer 或 --sale，或指定 --file；见 `sanquan "
                                "invoices record --help`"));
    }
    SANQUAN_TRY_ASSIGN(typed.number, books::read_invoice_number(typed.number, context));
    if (!typed.customer.empty()) {
        typed.customer = organisation_named(context, typed.customer).value_or(typed.customer);
    }
    if (!typed.total.empty()) {
        SANQUAN_TRY_ASSIGN(const auto money, context.directory().parse_money(typed.total));
        SANQUAN_TRY_ASSIGN(const unsigned decimals, context.directory().exponent(money.currency));
        typed.total = decimal_text(money.amount.to_string(), decimals);
        typed.currency = money.currency;
    }
    if (!typed.reverses.empty()) {
        SANQUAN_TRY_ASSIGN(typed.reverses, books::read_invoice_number(typed.reverses, context));
        typed.is_credit_note = true;
    }
    typed.month.clear();
    return std::vector{std::move(typed)};
}

// Gives --month to the invoices that name none, and loads the months that they may belong to.
Result<api::Tables> load_invoiced_months(Context& context, const RecordingFlags& flags,
                                         std::vector<books::TypedInvoice>& invoices) {
    SANQUAN_TRY_ASSIGN(std::string usual, month_named(context, flags.invoice.month));
    std::set<std::string> months;
    for (books::TypedInvoice& invoice : invoices) {
        if (invoice.month.empty() && !flags.invoice.month.empty()) {
            invoice.month = usual;
        }
        months.insert(invoice.month);
        if (!invoice.reverses.empty()) {
            months.insert("");  // the reversed invoice may be older
        }
    }
    for (auto left = months.erase("") * flags.months; left > 0; --left) {
        months.insert(std::exchange(usual, books::month_before(usual)));
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    std::vector<api::Tables> parts;
    for (const std::string& month : months) {
        SANQUAN_TRY_ASSIGN(parts.emplace_back(),
                           load_books(context, ledger, api::GetBooksInvoices(),
                                      {.as = flags.as, .month = month, .part = flags.part}));
    }
    return books::join_pages(parts);
}

Status send_invoices(Context& context, trade::Ledger& ledger,
                     std::span<const wire::RecordInvoice> invoices) {
    Progress progress(context, context.say("recording invoices", "正在登记发票"));
    for (std::size_t done = 0; done < invoices.size();) {
        trade::Submission batch{.operations = {}, .mode = wire::ATOMIC};
        DryRun room;
        for (const wire::RecordInvoice& invoice : invoices.subspan(done)) {
            wire::Operation operation;
            *operation.mutable_record_invoice() = invoice;
            if (!room.add(operation) && !batch.operations.empty()) {
                break;
            }
            batch.operations.push_back(std::move(operation));
        }
        SANQUAN_TRY_ASSIGN(const trade::Sent sent, ledger.send(batch));
        if (sent.refusal != Code::kOk) {
            SANQUAN_TRY_ASSIGN(const auto outcome, api::Outcome::read(sent.answer));
            // The results end with the refused operation.
            const auto count = std::clamp<std::size_t>(outcome.receipt().results().size(), 1,
                                                       batch.operations.size());
            return fail(
                sent.refusal,
                context.say("invoice {0} was refused, and {1} of {2} were recorded; mend it, and "
                            "run the same command again",
                            "发票 {0} 被拒绝，{2} 张中已登记 {1} 张；请更正后再次执行同一命令",
                            invoices[done + count - 1].number(), done, invoices.size()));
        }
        done += batch.operations.size();
        progress.update(fmt::format("{} / {}", done, invoices.size()));
    }
    return {};
}

Status void_cancelled_invoices(trade::Ledger& ledger, const books::InvoicePlan& plan,
                               const Language& language) {
    for (const std::string& number : plan.to_void) {
        wire::Operation operation;
        operation.mutable_void_invoice()->set_number(number);
        operation.mutable_void_invoice()->set_reason(
            language.say("void or reversed in the tax system", "已在税务系统作废或红冲"));
        SANQUAN_TRY_ASSIGN(const trade::Sent sent, ledger.send({.operations = {operation}}));
        if (sent.refusal != Code::kOk) {
            return fail(sent.refusal, number);
        }
    }
    return {};
}

std::string first_names(const std::set<std::string>& names) {
    constexpr std::size_t kBytesMax = 400;
    std::string text;
    for (const std::string& name : names) {
        if (text.size() > kBytesMax) {
            return text + " …";
        }
        text.append(text.empty() ? "" : ", ").append(visible(name));
    }
    return text;
}

void warn_of_invoice_plan(Context& context, const books::InvoicePlan& plan) {
    if (!plan.outside.empty()) {
        context.warn(
            context.say("Invoices left out, because these months show no business with their "
                        "customers: {0} ({1}). --months looks further back.",
                        "已略过 {0} 张发票，其购买方在这些月份没有场内业务（{1}）。可用 --months "
                        "查找更早的月份。",
                        plan.outside.size(), first_names(plan.outsiders)));
    }
    if (!plan.cancelled.empty()) {
        context.warn(
            context.say("Invoices left out, because they are void or cancel each other: {0}",
                        "已略过作废或红蓝相抵的发票 {0} 张", plan.cancelled.size()));
    }
    if (!plan.to_void.empty()) {
        context.warn(
            context.say("The file calls these recorded invoices void or reversed, so recording it "
                        "voids them: {0}",
                        "以下已登记的发票在文件中标为作废或已红冲，登记该文件即作废其记录：{0}",
                        first_names(plan.to_void)));
    }
    for (const std::string& warning : plan.warnings) {
        context.warn(warning);
    }
}

std::string invoice_document_text(const Language& language, const wire::RecordInvoice& invoice) {
    const std::string sale = invoice.sales().empty() ? "" : invoice.sales(0);
    if (const std::string blue = link_target(kReversesLink, sale); !blue.empty()) {
        return language.say("reverses {0}", "红冲 {0}", visible(blue));
    }
    if (sale.starts_with(kPrepaidLink)) {
        return language.say("invoice in advance", "预付款发票");
    }
    return invoice.credit_note() ? language.say("credit note", "红字发票")
                                 : language.say("invoice", "发票");
}

void show_invoice_plan(Context& context, const books::InvoicePlan& plan, bool is_dry_run) {
    boost::json::array fresh;
    std::vector<std::vector<std::string>> rows{
        {context.say("number", "发票号码"), context.say("document", "票据类型"),
         context.say("month", "所属月份"), context.say("customer", "购买方"),
         context.say("total", "价税合计")}};
    for (const wire::RecordInvoice& invoice : plan.fresh) {
        if (const std::string& number = invoice.number();
            (number.size() != 8 && number.size() != 20) ||
            number.find_first_not_of("0123456789") != std::string::npos) {
            context.warn(
                context.say("Check {0}: the tax system's numbers are 20 or 8 digits. `sanquan "
                            "invoices void` takes a wrong one back.",
                            "请核对 {0}：税务系统的发票号码为 20 位或 8 位数字。如登记有误，可用 "
                            "`sanquan invoices void` 作废。",
                            number));
        }
        fresh.emplace_back(to_json(invoice));
        rows.push_back({invoice.number(), invoice_document_text(context, invoice),
                        visible(invoice.month()),
                        context.directory().organisation(invoice.customer()),
                        context.directory().money(
                            Amount::decode(invoice.total().amount()).value_or(Amount()).to_string(),
                            invoice.total().currency())});
    }
    show(
        context,
        {{"invoices", fresh},
         {"recorded", is_dry_run ? 0 : fresh.size()},
         {"recorded_before", plan.known},
         {"voided", boost::json::array(plan.to_void.begin(), plan.to_void.end())},
         {"cancelled", plan.cancelled.size()},
         {"outside", boost::json::array(plan.outside.begin(), plan.outside.end())}},
        (fresh.empty() ? "" : table(context, rows)) +
            (is_dry_run ? context.say("To record: {0}. Recorded before: {1}. Nothing was signed.\n",
                                      "待登记 {0} 张，此前已登记 {1} 张。未签署任何内容。\n",
                                      fresh.size(), plan.known)
                        : context.say("Recorded now: {0}. Recorded before: {1}.\n",
                                      "本次登记 {0} 张，此前已登记 {1} 张。\n", fresh.size(),
                                      plan.known)));
}

Status record_invoices(Context& context, trade::Ledger& ledger, const RecordingFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto typed, flags.file.empty() ? read_one_invoice(context, flags.invoice)
                                                      : load_invoice_file(context, flags));
    SANQUAN_TRY_ASSIGN(const auto answer, load_invoiced_months(context, flags, typed));
    context.directory().learn(answer);
    const auto planned =
        books::plan_invoices(typed, answer, ledger.member().id, flags.allows_excess, context);
    if (!planned && planned.error().code == Code::kBadRequest && !flags.file.empty()) {
        return fail(
            Code::kBadRequest,
            planned.error().context +
                context.say("\nTo leave out an invoice for other business, add --skip NUMBER",
                            "\n如需略过场外业务的发票，请加 --skip 号码"));
    }
    SANQUAN_TRY_ASSIGN(const auto plan, planned);
    warn_of_invoice_plan(context, plan);
    SANQUAN_TRY(flags.is_dry_run ? Status() : void_cancelled_invoices(ledger, plan, context));
    SANQUAN_TRY(flags.is_dry_run ? Status() : send_invoices(context, ledger, plan.fresh));
    show_invoice_plan(context, plan, flags.is_dry_run);
    return {};
}

Status send_books_note(Context& context, trade::Ledger& ledger, const wire::Operation& operation,
                       const std::string& success) {
    SANQUAN_TRY_ASSIGN(const trade::Sent sent, ledger.send({.operations = {operation}}));
    const bool is_done = sent.refusal == Code::kOk;
    show(context, sent.answer, is_done ? success : receipt_text(context, sent.answer));
    context.exit = is_done ? ExitCode::kOk : ExitCode::kRefused;
    return {};
}

Status void_recorded_invoice(Context& context, trade::Ledger& ledger, const RecordingFlags& flags) {
    SANQUAN_TRY_ASSIGN(const std::string number,
                       books::read_invoice_number(flags.invoice.number, context));
    wire::Operation operation;
    operation.mutable_void_invoice()->set_number(number);
    operation.mutable_void_invoice()->set_reason(flags.reason);
    return send_books_note(
        context, ledger, operation,
        context.say("The entry for {0} is void. This changes nothing in the tax system.\n",
                    "发票 {0} 的登记已作废，税务系统中的发票不受影响。\n", number));
}

Status state_vat_rate(Context& context, trade::Ledger& ledger, const RecordingFlags& flags) {
    wire::Operation operation;
    wire::SetVat& vat = *operation.mutable_set_vat();
    SANQUAN_TRY_ASSIGN(vat, trade::parse_vat(context, flags.rate));
    vat.set_listing(flags.listing);
    const std::string words = vat_text(context, vat);
    return send_books_note(
        context, ledger, operation,
        flags.listing.empty()
            ? context.say("From now on, income without a rate of its own counts as {0}.\n",
                          "此后未单独注明税率的收入均视为{0}。\n", words)
            : context.say("From now on, {0} sells at its price {1}.\n",
                          "此后挂牌 {0} 的价格{1}。\n", visible(flags.listing), words));
}

void add_record_options(Subcommand& command, RecordingFlags& flags) {
    books::TypedInvoice& one = flags.invoice;
    command.add_options({
        {"--file", &flags.file, "The filled-in workbook, or a CSV or Excel list of invoices",
         "填好的工作簿，或 CSV、Excel 发票清单"},
        {"number", &one.number, "The invoice's number", "发票号码", not_with("--file")},
        {"--customer", &one.customer, "Whom it is for", "购买方", not_with("--file")},
        {"--sale", &one.sale, "The only sale that it covers, from `sanquan invoices --sales`",
         "发票对应的单笔交易，见 `sanquan invoices --sales`", not_with("--file")},
        {"--total", &one.total, "With VAT, such as 500.00:CNY (default: all that is missing)",
         "价税合计，如 500.00:CNY（默认为全部待开票金额）", not_with("--file")},
        {"--credit-note", &one.is_credit_note, "It is a credit note for a refund",
         "为退款开具的红字发票", not_with("--file")},
        {"--reverses", &one.reverses,
         "It is a red invoice that takes back the one with this number",
         "该红字发票所冲销的蓝字发票号码", not_with("--file")},
        {"--months", &flags.months, "Months in which to look for the payments",
         "在最近几个月中查找款项", from_to(1U, 24U)},
        {"--part", &flags.part, "Only this part of the customers, as in `sanquan invoices --part`",
         "仅限这一批客户，同 `sanquan invoices --part`"},
        {"--skip", &flags.reading.skipped, "Numbers to leave out", "要略过的发票号码",
         only_with("--file")},
        {"--add-lines", &flags.reading.adds_equal_lines,
         "Add up an invoice's rows even if their totals are equal",
         "同一发票各行金额相同时仍然相加", only_with("--file")},
        {"--month", &one.month, "Of the payments (default: the only open one of the last three)",
         "款项的所属月份（默认为近三个月中唯一待开票的月份）"},
        {"--sheet", &flags.sheet, "The file's worksheet", "工作表名称", only_with("--file")},
        {"--encoding", &flags.encoding, "Its encoding, if not UTF-8, UTF-16 or GB18030",
         "文件编码（UTF-8、UTF-16、GB18030 可自动识别）", only_with("--file")},
        {"--columns", &flags.columns,
         "FIELD=HEADING for number, customer, month, total, net, tax, sale, status or reverses",
         "字段=列名；字段有 number、customer、month、total、net、tax、sale、status、reverses",
         only_with("--file")},
        {"--allow-excess", &flags.allows_excess, "Accept a total above what is missing",
         "允许价税合计超过待开票金额"},
        {"--dry-run", &flags.is_dry_run, "Show what would be recorded", "只显示将登记的内容"},
    });
    command.get_option("--columns")->delimiter(',');
    command.get_option("--skip")->delimiter(',');
}

}  // namespace

void add_recording_commands(Subcommand& invoices, Context& context, bool& has_run) {
    const auto flags = std::make_shared<RecordingFlags>();
    const auto signing = [&](Status (*body)(Context&, trade::Ledger&, const RecordingFlags&),
                             Subcommand* command) {
        command->add_options({{"--as", &flags->as, "The issuer (alias or id)",
                               "开票方（别名或编号）", mandatory()}});
        on_call(command, context, [&context, &has_run, flags, body]() -> Status {
            has_run = true;
            SANQUAN_TRY_ASSIGN(const auto ledger,
                               trade::connect_ledger(context, flags->as, kRecordingPatience));
            return body(context, *ledger, *flags);
        });
        return command;
    };
    auto* command = signing(
        record_invoices,
        invoices.add_command("record", "Record invoice numbers; repeating it is safe",
                             "登记发票号码，可放心重复执行",
                             "sanquan invoices record --file invoices.xlsx --as data-exchange\n"
                             "  sanquan invoices record 26532000000012345678 --customer "
                             "platform-company --as data-exchange"));
    add_record_options(*command, *flags);

    command = signing(
        void_recorded_invoice,
        invoices.add_command(
            "void", "Take back a mistyped or cancelled invoice", "作废登记有误或已撤销的发票记录",
            "sanquan invoices void 26532000000012345678 --reason mistyped --as data-exchange"));
    command->add_options(
        {{"number", &flags->invoice.number, "The invoice's number", "发票号码", mandatory()},
         {"--reason", &flags->reason, "Why; the customer can read it", "原因，购买方可见"}});

    command = signing(state_vat_rate,
                      invoices.add_command("vat", "State the VAT rate of your future income",
                                           "设定本方今后收入的增值税税率",
                                           "sanquan invoices vat 6% --as data-exchange"));
    command->add_options(
        {{"rate", &flags->rate, "Such as 6% or exempt; for a listing also '6% extra'",
          "如 6% 或 免税；挂牌也可写 6%不含税", mandatory()},
         {"--listing", &flags->listing,
          "Only this listing (default: all that has no rate of its own)",
          "仅限该挂牌（默认为未单独注明税率的全部收入）"}});
}

}  // namespace sanquan::cli
