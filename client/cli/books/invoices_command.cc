// `sanquan invoices`: what a company must invoice, and which invoices it waits for.
#include <algorithm>
#include <filesystem>
#include <memory>

#include "client/api/requests.h"
#include "client/books/invoice_file.h"
#include "client/books/workbook_writer.h"
#include "client/cli/books/books_query.h"
#include "client/cli/books/commands.h"
#include "client/cli/reports/table_screen.h"
#include "client/support/read_file.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

struct InvoicesFlags {
    BooksQuery query;
    std::string out;
    bool shows_sales = false;
    bool is_wide = false;
    bool has_run = false;
};

std::string invoices_screen(const Context& context, const api::Tables& answer,
                            const InvoicesFlags& flags) {
    const std::vector<std::string> sums{"vat_rate",    "before_vat", "vat",
                                        "vat_outside", "total",      "missing",
                                        "status",      "invoices",   "corrects"};
    const auto screen = [&](const char* name, std::vector<std::string> columns) {
        columns.insert(columns.end(), sums.begin(), sums.end());
        const ScreenLayout layout{
            .columns = flags.is_wide ? std::vector<std::string>() : columns,
            .spare = {"before_vat", "vat_outside", "vat", "vat_rate", "corrects", "status"},
            .as = {},
            .only_table = name};
        return tables_screen(context, answer, layout);
    };
    std::string prepaid =
        tables_screen(context, answer,
                      {.columns = {"month", "issuer", "customer", "sale", "vat_rate", "total"},
                       .spare = {"vat_rate"},
                       .as = {},
                       .only_table = "prepaid"});
    if (!prepaid.empty()) {
        prepaid +=
            context.say("The seller may invoice a prepaid order now, or as it is paid out.\n",
                        "预付订单可由卖方现在全额开票，也可随结算分期开票。\n");
    }
    if (flags.shows_sales) {
        return screen("items", {"month", "document", "issuer", "customer", "sale", "title",
                                "order_reference"}) +
               prepaid;
    }
    return screen("to_issue", {"month", "document", "customer"}) +
           screen("to_receive", {"month", "document", "issuer"}) + prepaid;
}

std::string invoices_advice(const Context& context, const api::ListOfInvoiceSumRow& to_issue,
                            const InvoicesFlags& flags) {
    std::vector<api::InvoiceSumRow> open(to_issue.begin(), to_issue.end());
    std::erase_if(open, [](const auto& row) {
        return row.status() == api::InvoiceSumRowStatus::kInvoiced ||
               row.status() == api::InvoiceSumRowStatus::kExcess;
    });
    if (open.empty() || !flags.query.party.empty()) {
        return {};
    }
    const std::string as = flag_with("as", flags.query.as);
    std::string text;
    if (std::ranges::any_of(open, [](const auto& row) { return !row.has_vat(); })) {
        text = context.say(
            "Some income had no VAT rate; assume one with --vat 6%. For the future: sanquan "
            "invoices vat 6%{0}\n",
            "部分收入未注明税率，可加 --vat 6% 计算。为今后的收入设定税率：sanquan invoices vat "
            "6%{0}\n",
            as);
    }
    if (flags.out.empty()) {
        return text +
               context.say(
                   "For a workbook in which to enter the invoice numbers, add -o invoices.xlsx\n",
                   "如需可填写发票号码的工作簿，请加 -o invoices.xlsx\n");
    }
    return text + context.say(
                      "Issue the invoices in the tax system, enter their numbers in the yellow "
                      "column, and run:\n  sanquan invoices record --file {0}{1}\n",
                      "请在税务系统开票，将发票号码填入黄色列，然后执行：\n  sanquan invoices "
                      "record --file {0}{1}\n",
                      shell_word(flags.out), flag_with("part", flags.query.part) + as);
}

// Typed numbers may not be recorded yet, so a new workbook must not wipe them out.
Status keep_filled_workbook(const Context& context, const std::filesystem::path& file) {
    const Bytes bytes = read_whole_file(file, imports::kSheetFileBytesMax).value_or(Bytes());
    const auto sheets = imports::read_workbook(bytes, context);
    if (!sheets || std::ranges::none_of(*sheets, books::is_filled_in)) {
        return {};
    }
    std::filesystem::path copy = file;
    std::error_code absent;
    for (int count = 1; std::filesystem::exists(copy, absent); ++count) {
        copy.replace_filename(fmt::format("{}-filled-{}.xlsx", file.stem().string(), count));
    }
    SANQUAN_TRY(replace_file(copy, bytes));
    context.warn(context.say("The earlier workbook had numbers in it, and is kept as {0}",
                             "原工作簿中已填有发票号码，已另存为 {0}", copy.string()));
    return {};
}

Status list_invoices(Context& context, InvoicesFlags flags) {
    if (!flags.out.empty() && !flags.out.ends_with(".xlsx")) {
        return fail(Code::kBadRequest,
                    context.say("-o writes a workbook, so its name must end in .xlsx",
                                "-o 输出的是工作簿，文件名须以 .xlsx 结尾"));
    }
    BooksQuery& query = flags.query;
    if (query.months == 0) {
        query.months = query.month.empty() ? kUsualInvoiceMonths : 1;
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.as));
    SANQUAN_TRY_ASSIGN(query.month, month_named(context, query.month));
    SANQUAN_TRY_ASSIGN(const auto answer,
                       load_books(context, ledger, api::GetBooksInvoices(), query));
    SANQUAN_TRY_ASSIGN(const auto to_issue,
                       books::read_table<api::InvoiceSumRow>(answer, "to_issue"));
    std::string text = context.json ? "" : invoices_screen(context, answer, flags);
    if (text.empty()) {
        text = context.say("There are no invoices to issue or to receive.\n",
                           "没有应开或应收的发票。\n");
    }
    if (query.months > 1) {
        text += context.say("This covers the {0} months up to {1}; --months looks further back.\n",
                            "以上为截至 {1} 的 {0} 个月；可用 --months 查看更早的月份。\n",
                            query.months, query.month);
    }
    if (!query.part.empty()) {
        text += context.say("This is only part {0}; the other parts have the other customers.\n",
                            "以上仅为第 {0} 批；其他客户见其余各批。\n", query.part);
    }
    if (!flags.out.empty()) {
        auto sheets = books::make_sheets(answer, context, Zone());
        books::add_invoice_columns(sheets, context);
        SANQUAN_TRY_ASSIGN(const Bytes workbook, books::make_workbook(sheets));
        SANQUAN_TRY(keep_filled_workbook(context, flags.out));
        SANQUAN_TRY(replace_file(flags.out, workbook));
        text += context.say("Saved {0}\n", "已保存 {0}\n", flags.out);
    }
    show(context, answer.json(), text + invoices_advice(context, to_issue, flags));
    return {};
}

}  // namespace

void add_books_commands(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<InvoicesFlags>();
    auto* command = app.add_command(
        "invoices", "List invoices to issue and to receive, and record their numbers",
        "列出应开和应收的发票，登记发票号码",
        "sanquan invoices --as data-exchange\n"
        "  sanquan invoices --month 2026-12 -o invoices.xlsx --as data-exchange");
    add_books_options(*command, flags->query);
    command->add_options({
        {"--month", &flags->query.month, "Only this month: 2026-12 or last",
         "仅限该月：2026-12 或 上月"},
        {"--months", &flags->query.months, "Months to cover (default: 3, or 1 with --month)",
         "涵盖的月数（默认 3；指定 --month 时为 1）", from_to(1U, 24U)},
        {"--part", &flags->query.part, "Only one part of very many customers, such as 3/20",
         "客户很多时只列出其中一批，如 3/20"},
        {"--sales", &flags->shows_sales, "Show each sale with its invoice", "逐笔显示交易及其发票"},
        {"--wide", &flags->is_wide, "Show all columns on the screen", "在屏幕上显示全部列"},
        {"-o,--out", &flags->out, "Save a workbook in which to enter the numbers",
         "保存为可填写发票号码的工作簿"},
    });
    add_recording_commands(*command, context, flags->has_run);
    on_call(command, context, [&context, flags] {
        return flags->has_run ? Status() : list_invoices(context, *flags);
    });
    add_month_command(app, context);
    add_year_command(*app.get_subcommand("report"), context);
}

}  // namespace sanquan::cli
