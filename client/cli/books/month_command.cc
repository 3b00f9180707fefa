// `sanquan month`: a company's month as a workbook, and as a printable page that encloses the voucher of its closing balance.
#include <filesystem>
#include <memory>

#include "client/api/requests.h"
#include "client/cli/books/books_query.h"
#include "client/cli/books/closing_vouchers.h"
#include "client/cli/books/commands.h"
#include "client/cli/books/month_page.h"
#include "client/cli/reports/table_screen.h"
#include "client/support/aliases.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

struct MonthFlags {
    BooksQuery query;
    std::filesystem::path folder;
};

Status save_month(Context& context, MonthFlags flags) {
    BooksQuery& query = flags.query;
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, query.as));
    SANQUAN_TRY_ASSIGN(const Chain chain, context.chain());
    SANQUAN_TRY_ASSIGN(query.month, month_named(context, query.month));
    SANQUAN_TRY_ASSIGN(const std::string party,
                       organisation_named(context, query.party.empty() ? query.as : query.party));
    SANQUAN_TRY_ASSIGN(const auto answer, load_books(context, ledger, api::GetBooksMonth(), query));
    if (answer.height() == 0) {
        return fail(Code::kBadRequest,
                    context.say("the ledger has no block up to {0}; name a later month",
                                "截至 {0} 账本尚无区块；请指定更晚的月份", query.month));
    }
    SANQUAN_TRY_ASSIGN(const auto balances,
                       books::read_table<api::MonthBalanceRow>(answer, "balances"));
    SANQUAN_TRY_ASSIGN(const auto vouchers,
                       load_closing_vouchers(context, ledger, party, balances));

    MonthPage page{context.say("{0}: books for {1}", "{0} {1} 月度账册",
                               visible(books::party_name(answer, party, context)), query.month),
                   vouchers.gaps, books::make_sheets(answer, context, Zone()), vouchers.enclosures};
    if (balances.empty()) {
        page.notes.emplace_back(
            context.say("The account held no money in this month.", "该账户当月没有资金。"));
    } else if (balances.front().state() == api::MonthBalanceRowState::kRunning) {
        page.notes.push_back(context.say(
            "The ledger has no block after this month yet. These figures are as of {0}.",
            "账本尚无该月之后的区块，数据截至 {0}。", time_text({answer.time_ms()}, Zone())));
    }
    std::string text = tables_screen(context, answer,
                                     {.columns = {"month", "opening", "credit", "debit", "closing"},
                                      .spare = {},
                                      .as = {},
                                      .only_table = "balances"});
    for (const std::string& note : page.notes) {
        text.append(note) += '\n';
    }
    page.notes.emplace_back(
        context.say("Times are Beijing time. Money in escrow is not part of the balance.",
                    "时间均为北京时间。托管中的款项不计入余额。"));
    const std::string stem = (flags.folder / (party + '-' + query.month)).string();
    SANQUAN_TRY(write_page_and_workbook(make_month_page(context, page), page.sheets, stem));

    text += context.say("Saved the workbook {0}.xlsx and the printable page {0}.html\n",
                        "已保存工作簿 {0}.xlsx 和打印页 {0}.html\n", stem);
    if (!page.enclosures.empty()) {
        text += context.say(
            "Anyone can check the closing balance offline:\n  sanquan verify {0} --genesis-digest "
            "{1}\n",
            "任何人可离线验证期末余额：\n  sanquan verify {0} --genesis-digest {1}\n",
            shell_word(stem + ".html"), chain.id.hex());
    }
    show(context,
         {{"workbook", stem + ".xlsx"},
          {"page", stem + ".html"},
          {"proven", !balances.empty() && vouchers.gaps.empty()},
          {"balances", balances.json()}},
         text);
    return {};
}

}  // namespace

void add_month_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<MonthFlags>();
    auto* command =
        app.add_command("month", "Save a month as a workbook and a printable page, with a voucher",
                        "将月度账册保存为工作簿和打印页，附余额凭证",
                        "sanquan month last --as data-exchange\n"
                        "  sanquan month 2026-12 -o books --lang zh --as data-exchange");
    command->add_options({
        {"month", &flags->query.month, "2026-12 or last (default: this month so far)",
         "2026-12 或 上月（默认为本月至今）"},
        {"-o,--out", &flags->folder, "Folder for the two files (default: this one)",
         "保存两个文件的目录（默认为当前目录）"},
    });
    add_books_options(*command, flags->query);
    command->get_option("--as")->required();
    on_call(command, context, [&context, flags] { return save_month(context, *flags); });
}

}  // namespace sanquan::cli
