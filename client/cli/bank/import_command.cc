// `sanquan bank import`: books a statement of the custody account, or shows how it would be read.
#include <memory>

#include "client/bank/statements/preview.h"
#include "client/cli/bank/commands.h"
#include "client/cli/bank/counter.h"
#include "client/import/sheets/sheet.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/read_file.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

struct BankImportFlags : BankFlags {
    std::filesystem::path file;
    bank::StatementOptions reading;
    std::string date_order;
    std::string decimal;
    std::string amend;
    bool dry_run = false;
};

Result<bank::Statement> load_bank_statement(const Context& context, const BankImportFlags& flags,
                                            bank::StatementOptions options) {
    if (!flags.date_order.empty()) {
        options.date_order = flags.date_order == "dmy" ? imports::DateOrder::kDayFirst
                                                       : imports::DateOrder::kMonthFirst;
    }
    if (!flags.decimal.empty()) {
        options.decimal_sign = flags.decimal == "comma" ? ',' : '.';
    }
    SANQUAN_TRY_ASSIGN(const Bytes bytes, read_whole_file(flags.file, imports::kSheetFileBytesMax));
    const Wait wait("reading the statement", "正在读取对账单");
    auto statement = bank::read_statement(bytes, options, context);
    if (!statement) {
        statement.error().context.insert(0, flags.file.string() + ": ");
    }
    return statement;
}

std::string bank_sentences(const std::vector<std::string>& sentences) {
    std::string text;
    for (const std::string& sentence : sentences) {
        text += visible(sentence) + '\n';
    }
    return text;
}

std::string amendments_text(const Context& context, const api::ClerkImport& report) {
    const std::string lines = bank_lines_text(context, report.amendments(), report.currency());
    return lines.empty()
               ? ""
               : context.say("These lines amend the account, and the regulator sees them:\n",
                             "以下为调账流水，监管方可以查看：\n") +
                     lines;
}

// `report` is empty if no ledger was asked.
void show_bank_dry_run(const Context& context, const bank::Statement& statement,
                       const std::string& currency, const api::ClerkImport& report) {
    const Wait wait("listing the lines", "正在列出流水");
    if (context.json) {
        boost::json::object shown = report.json();
        shown["dry_run"] = true;
        shown["statement"] = bank::statement_json(statement);
        show(context, shown, "");
        return;
    }
    auto preview = bank::preview_statement(
        statement, context.directory().exponent(currency).value_or(2), context);
    const auto lines = report.lines();
    if (!lines.empty()) {
        preview.headings.emplace_back(context.say("result", "处理结果"));
    }
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const std::string kind = bank_kind_text(context, lines[i].kind());
        const std::string detail = lines[i].member() + lines[i].payout() + lines[i].why();
        preview.rows.at(i).push_back(
            detail.empty() ? kind : context.say("{0}: {1}", "{0}：{1}", kind, detail));
    }
    preview.rows.insert(preview.rows.begin(), preview.headings);
    for (auto& row : preview.rows) {
        row.resize(preview.headings.size());
        for (std::string& cell : row) {
            cell = visible(cell);
        }
    }
    show(context, {},
         table(context, preview.rows) + bank_sentences(preview.summary) +
             amendments_text(context, report) +
             context.say("This was a dry run, so nothing was booked.\n",
                         "仅为试运行，未记入账本。\n"));
}

Status preview_without_ledger(const Context& context, const BankImportFlags& flags,
                              const Error& cause) {
    bank::StatementOptions options = flags.reading;
    options.currency = flags.currency;
    options.exponent = context.directory().exponent(flags.currency).value_or(2);
    SANQUAN_TRY_ASSIGN(const auto statement, load_bank_statement(context, flags, options));
    show_bank_dry_run(context, statement, flags.currency, {});
    context.warn(context.say("The lines were not matched with a ledger: {0}", "未与账本匹配：{0}",
                             message_text(context, cause.context)));
    return {};
}

std::string bank_import_text(const Context& context, const BankImportFlags& flags,
                             const api::ClerkImport& report) {
    std::string text = bank_sentences(report.notes()) + amendments_text(context, report);
    text += context.say("New lines booked: {0}. The account's balance is {1}.\n",
                        "新入账 {0} 笔，存管账户余额 {1}。\n", report.booked(),
                        context.directory().money(report.balance(), report.currency()));
    const auto counts = report.counts();
    for (const std::string& kind : counts.keys()) {
        text += context.say("  {0}: {1}\n", "  {0}：{1} 笔\n", bank_kind_text(context, kind),
                            counts.of(kind));
    }
    if (counts.contains("waiting") || !report.amendments().empty()) {
        text +=
            context.say("To see the lines that wait: sanquan bank waiting{0}\n",
                        "查看挂账流水：sanquan bank waiting{0}\n",
                        flag_with("as", flags.sending.as) + flag_with("currency", flags.currency) +
                            flag_with("folder", flags.folder.string()));
    }
    return text;
}

Status run_bank_import(Context& context, const BankImportFlags& flags) {
    const Result<bank::Clerk> clerk =
        flags.sending.as.empty() ? fail(Code::kBadRequest, context.say("name the bank with --as",
                                                                       "请用 --as 指定结算银行"))
                                 : open_clerk(context, flags);
    const Result<wire::CustodyRecord> head =
        clerk ? bank::load_custody(*clerk) : tl::unexpected(clerk.error());
    if (!head) {
        return flags.dry_run ? preview_without_ledger(context, flags, head.error())
                             : tl::unexpected(head.error());
    }
    const std::string& currency = head->terms().currency();
    SANQUAN_TRY_ASSIGN(
        const auto statement,
        load_bank_statement(context, flags,
                            bank::options_for_account(*clerk, *head, flags.reading)));
    if (flags.dry_run) {
        auto plan = bank::plan_import(*clerk, statement, {.dry_run = true, .amend = flags.amend});
        const auto report =
            plan ? api::ClerkImport::read(std::move(plan->report)) : tl::unexpected(plan.error());
        if (report || !context.json) {
            show_bank_dry_run(context, statement, currency, report.value_or(api::ClerkImport()));
        }
        return report ? Status() : tl::unexpected(report.error());
    }
    SANQUAN_TRY_ASSIGN(const auto report,
                       api::ClerkImport::read(carry_out_plan(context, *clerk, [&] {
                           return bank::plan_import(*clerk, statement, {.amend = flags.amend});
                       })));
    show(context, report.json(), bank_import_text(context, flags, report));
    return {};
}

}  // namespace

void add_bank_import_command(Subcommand& group, Context& context) {
    const auto flags = std::make_shared<BankImportFlags>();
    auto* command =
        group.add_command("import", "Bank: credit deposits and confirm payouts from a statement",
                          "银行：导入对账单，记入入金并确认出金",
                          "sanquan bank import statement.xlsx --dry-run\n  sanquan bank import "
                          "statement.xlsx --as settlement-bank");
    command->add_note("A line is booked once, however often statements repeat it.\n",
                      "无论对账单如何重复或重叠，每笔流水只入账一次。\n");
    command->add_options({
        {"file", &flags->file, "The statement: CSV, .xlsx, .xls or HTML",
         "对账单：CSV、.xlsx、.xls 或 HTML", mandatory()},
        {"--as", &flags->sending.as, "The bank (alias or id)", "结算银行（别名或编号）"},
        {"--dry-run", &flags->dry_run, "Only show how each line is read; this needs no ledger",
         "仅显示每笔流水的识别结果，无需账本"},
        {"--amend", &flags->amend,
         "Make the booked lines agree with this statement's whole days, for this recorded reason",
         "以该对账单（须为整日）为准调整已入账的流水；所填理由将记入账本"},
        {"--columns", &flags->reading.columns,
         "FIELD=HEADING,… for columns that are not recognised", "字段=表头,…，用于未能识别的列",
         one_value_each(), [](Option& option) { option.delimiter(','); }},
        {"--sheet", &flags->reading.sheet, "The workbook's sheet", "工作表"},
        {"--encoding", &flags->reading.encoding, "Encoding of a CSV file (default: detected)",
         "CSV 文件的编码（默认自动识别）"},
        {"--date-order", &flags->date_order, "How to read 02/11/2026", "02/11/2026 中日与月的顺序",
         one_of_words({"dmy", "mdy"})},
        {"--decimal", &flags->decimal, "The decimal sign", "小数分隔符",
         one_of_words({"point", "comma"})},
        {"--opening", &flags->reading.opening,
         "The balance before the first line, for a file without balances",
         "首笔流水之前的余额，用于没有余额的文件"},
    });
    add_bank_flags(command, *flags);
    on_call(command, context, [&context, flags] { return run_bank_import(context, *flags); });
}

}  // namespace sanquan::cli
