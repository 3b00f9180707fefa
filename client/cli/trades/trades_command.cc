// The options of `sanquan import trades`.
#include <memory>

#include "client/cli/shell/command.h"
#include "client/cli/trades/commands.h"
#include "client/cli/trades/trade_import.h"
#include "client/cli/trades/trade_rows.h"

namespace sanquan::cli {
namespace {

void add_sheet_flags(Subcommand& command, const Context& context, TradeFlags& flags) {
    command.add_option("file", flags.file, context.say("CSV or .xlsx file", "CSV 或 .xlsx 文件"))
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
    const auto flags = std::make_shared<TradeFlags>();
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
        ->one_of({doubt_word(TradeDoubt::kZeroPrice), doubt_word(TradeDoubt::kRepeat),
                  doubt_word(TradeDoubt::kUnfinished)})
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
