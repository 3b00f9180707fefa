// `sanquan import trades`: its options, its questions and the order of its reports.
#include <algorithm>
#include <iostream>
#include <memory>

#include "client/cli/import/commands.h"
#include "client/cli/import/import_results.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/import/sheets/column_report.h"
#include "client/import/trades/trade_import.h"
#include "client/import/trades/trade_rows.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"

namespace sanquan::cli {
namespace {

bool ask_about(const Context& context, imports::TradeDoubt doubt,
               const std::vector<imports::TradeRow>& trades) {
    std::cerr << rejected_rows(
        context, trades, [&](const imports::TradeRow& trade) { return trade.doubt == doubt; });
    return ask_yes(
        doubt == imports::TradeDoubt::kRepeat
            ? context.say("Book these rows as new sales?", "是否将这些行作为新交易入账？")
            : context.say("Book these rows for nothing?", "是否以零价格将这些行入账？"));
}

// Why nothing is sent; empty if sending may begin.
std::string reason_not_to_send(const Context& context, const imports::TradeFlags& flags,
                               const imports::TradeImport& job) {
    if (job.has_unfinished()) {
        return context.say(
            "Nothing was sent, because some rows are not completed sales. To leave them out, "
            "add{0}\nIf they are sales after all, give --allow unfinished.",
            "未发送任何交易：有些行不是已完成的交易。如要排除这些行，请加{0}\n"
            "如确为已完成的交易，请加 --allow unfinished。",
            visible(job.filter_advice()));
    }
    if (flags.dry_run) {
        return context.say("Nothing was sent. To send, repeat without --dry-run.",
                           "未发送任何交易。去掉 --dry-run 重新执行即可发送。");
    }
    if (flags.strict && std::ranges::any_of(job.trades(), &imports::TradeRow::is_rejected)) {
        return context.say("Nothing was sent, because --strict requires every row to pass.",
                           "未发送任何交易：--strict 要求每一行都通过检查。");
    }
    if (flags.yes || !can_ask(context) ||
        std::ranges::none_of(job.trades(), &imports::TradeRow::is_to_send)) {
        return {};
    }
    std::cerr << trades_summary(context, job.trades());
    return ask_yes(
               context.say("Sign and send the rows that passed?", "是否签名并发送通过检查的行？"))
               ? ""
               : context.say("Nothing was sent.", "未发送任何交易。");
}

// Sends the checked rows if it may, and reports on all of them however that ends.
Status finish_trades(Context& context, const imports::TradeFlags& flags,
                     imports::TradeImport& job) {
    const std::filesystem::path path = job.result_path(flags.dry_run);
    const auto save = [&] {
        return replace_file(path, trades_result_csv(context, job.table(), job.trades()));
    };
    boost::json::object answer = review_json(job.warnings(), job.trades());
    const std::string withheld = reason_not_to_send(context, flags, job);
    Status sent;
    if (withheld.empty()) {
        SANQUAN_TRY(save());  // a path that cannot be written must fail before money moves
        sent = job.send();
    }
    const std::string unsent = withheld.empty()
                                   ? context.say("sending stopped; run the same command again",
                                                 "发送已中止；请重新执行同一命令")
                                   : withheld.substr(0, withheld.find('\n'));
    if (!flags.dry_run) {
        job.give_up(unsent);
    }
    for (const imports::TradeRow& trade : job.trades()) {
        if (trade.is_rejected() || trade.status == imports::TradeStatus::kNotSent) {
            context.exit = ExitCode::kRefused;
        }
    }
    const Status saved = save();
    if (context.json && sent && saved) {
        add_trades_json(answer, job.trades());
        answer["columns"] = imports::columns_json(imports::report_columns(job.table()));
        answer["dry_run"] = flags.dry_run;
        answer["result_file"] = path.string();
        if (job.has_unfinished()) {
            answer["suggested_filter"] = imports::plain_cell(job.filter_advice());
        }
        show(context, answer, "");
    } else if (!context.json) {
        std::cout << trades_summary(context, job.trades());
        if (saved) {
            std::cout << context.say("Results: {0}\n", "结果文件：{0}\n", path.string());
        }
        std::cout << withheld << (withheld.empty() ? "" : "\n");
    }
    return sent ? saved : sent;
}

Status import_trades(Context& context, const imports::TradeFlags& flags) {
    imports::TradeImport job(context, flags);
    SANQUAN_TRY(job.read());
    if (!context.json) {
        std::cout << trades_preview(context, job.table(), job.trades()) << std::flush;
    }
    imports::TradeConsent consent;
    if (can_ask(context) && !flags.yes && !flags.dry_run) {
        consent = [&](imports::TradeDoubt doubt) {
            return ask_about(context, doubt, job.trades());
        };
    }
    SANQUAN_TRY(job.check(consent));
    if (!context.json) {
        std::cout << trades_review(context, job.warnings(), job.trades()) << std::flush;
    }
    return finish_trades(context, flags, job);
}

void add_sheet_flags(Subcommand& command, const Context& context, imports::TradeFlags& flags) {
    command.add_option("file", flags.file, context.say("CSV or Excel file", "CSV 或 Excel 文件"))
        ->required();
    command
        .add_option(
            "--columns", flags.columns,
            context.say(
                "FIELD=HEADING,… for asset, seller, buyer, price, currency, date, reference",
                "字段=列名,…；字段有 asset、seller、buyer、price、currency、date、reference"))
        ->delimiter(',')
        ->allow_extra_args(false);
    command
        .add_option("--where", flags.where,
                    context.say("Only rows with COLUMN=VALUE, or COLUMN!=VALUE; may be repeated",
                                "只导入符合 列名=值 或 列名!=值 的行；可多次指定"))
        ->allow_extra_args(false);
    command.add_option(
        "--sheet", flags.sheet,
        context.say("Worksheet, if several hold trades", "工作表名称（多张表含有交易时）"));
    command.add_option("--encoding", flags.encoding,
                       context.say("Encoding, if not UTF-8, UTF-16 or GB18030",
                                   "文件编码（UTF-8、UTF-16、GB18030 可自动识别）"));
    command.add_option("--currency", flags.currency,
                       context.say("Currency of rows that name none (default: CNY)",
                                   "未写明币种时使用的币种（默认 CNY）"));
    command
        .add_option("--decimal", flags.decimal,
                    context.say("Decimal sign, if the prices do not show it",
                                "小数点写法（无法从价格判断时）"))
        ->one_of({"point", "comma"});
    command
        .add_option("--date-order", flags.date_order,
                    context.say("How to read 01/02/2026", "01/02/2026 中日和月的顺序"))
        ->one_of({"dmy", "mdy"});
}

}  // namespace

void add_import_trades_command(Subcommand& importer, Context& context) {
    const auto flags = std::make_shared<imports::TradeFlags>();
    auto* command = importer.add_subcommand(
        "trades", context.say("Book the ownership sales of a spreadsheet, each once and in order",
                              "按顺序导入表格中的所有权交易，不会重复入账"));
    command
        ->add_option("--as", flags->as,
                     context.say("Sending organisation (alias or id)", "发送方机构（别名或编号）"))
        ->required();
    command
        ->add_option("--also", flags->also,
                     context.say("A party that signs too, instead of giving a mandate",
                                 "未出具委托而共同签名的交易方"))
        ->delimiter(',')
        ->allow_extra_args(false);
    add_sheet_flags(*command, context, *flags);
    command->add_option(
        "--out", flags->out,
        context.say("Result file (default: NAME.result.csv, or NAME.check.csv for a dry run)",
                    "结果文件（默认 NAME.result.csv，预演时为 NAME.check.csv）"));
    command->add_flag("--dry-run", flags->dry_run,
                      context.say("Check every row and send nothing", "只检查各行，不发送"));
    command->add_flag(
        "--strict", flags->strict,
        context.say("Send nothing if any row fails the check", "任何一行未通过检查则全部不发送"));
    command->add_flag("--out-of-order", flags->out_of_order,
                      context.say("Send a row even if a later sale of its asset is booked",
                                  "即使同一资产排在其后的交易已入账，仍发送该行"));
    command
        ->add_option("--allow", flags->allow,
                     context.say("Book rows that would be held: priced zero, equal to a booked "
                                 "sale, or marked as not completed",
                                 "允许通常会暂缓的行入账：价格为零、与已入账交易相同或标明未完成"))
        ->one_of({imports::doubt_word(imports::TradeDoubt::kZeroPrice),
                  imports::doubt_word(imports::TradeDoubt::kRepeat),
                  imports::doubt_word(imports::TradeDoubt::kUnfinished)})
        ->delimiter(',')
        ->allow_extra_args(false);
    command->add_flag("--yes", flags->yes,
                      context.say("Do not ask before sending", "发送前不再确认"));
    command->footer(
        context.say("Prices are in whole units: 125 means CNY 125.00.\n",
                    "价格以元为单位：125 即 125.00 元。\n") +
        example_footer(context,
                       "sanquan import trades sales.csv --as data-exchange --dry-run\n"
                       "  sanquan import trades sales.xlsx --as data-exchange \\\n"
                       "    --columns asset=资产编码,seller=卖方,buyer=买方,price=成交价"));
    on_call(command, context, [&context, flags] { return import_trades(context, *flags); });
}

}  // namespace sanquan::cli
