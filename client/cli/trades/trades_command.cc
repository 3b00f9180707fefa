// `sanquan import trades`: reads a spreadsheet, checks its sales, sends them and writes a result file.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <system_error>

#include "client/cli/shell/command.h"
#include "client/cli/shell/confirm.h"
#include "client/cli/shell/directory.h"
#include "client/cli/shell/reader.h"
#include "client/cli/shell/write_file.h"
#include "client/cli/trades/earlier_sales.h"
#include "client/cli/trades/import_results.h"
#include "client/cli/trades/party_names.h"
#include "client/cli/trades/trade_batches.h"

namespace sanquan::cli {
namespace {

// BOUND: every row gets a verdict in memory, and the header's full width in the result file.
constexpr std::size_t kTradeRowsMax = 500'000;
constexpr std::size_t kResultCellsMax = 10 * kSheetCellsMax;

struct TradeFlags {
    std::string file;
    std::string as;
    std::vector<std::string> also;
    std::vector<std::string> columns;
    std::string sheet;
    std::string encoding;
    std::string currency;
    std::string decimal;
    std::string date_order;
    std::string out;
    bool dry_run = false;
    bool strict = false;
    bool out_of_order = false;
    bool yes = false;
};

Result<SheetTable> load_trade_table(const TradeFlags& flags, SheetLanguage say) {
    SANQUAN_TRY_ASSIGN(const auto fields, choose_headings(trade_fields(), flags.columns, say));
    SANQUAN_TRY_ASSIGN(const auto bytes, read_whole_file(flags.file, kSheetFileBytesMax));
    SANQUAN_TRY_ASSIGN(auto sheets, read_sheets(bytes, flags.encoding, say));
    SANQUAN_TRY_ASSIGN(auto sheet, find_table(std::move(sheets), flags.sheet, fields, say));
    if (sheet.rows.size() > kTradeRowsMax ||
        sheet.rows.size() * sheet.header.cells.size() > kResultCellsMax) {
        return fail(Code::kTooLong,
                    say("the file has too many rows; split it", "行数过多，请拆分文件"));
    }
    return sheet;
}

Result<std::vector<TradeRow>> load_trades(Context& context, client::LedgerClient& ledger,
                                          const TradeFlags& flags, const SheetTable& sheet) {
    PartyNames parties(context, ledger);
    TradeRules rules;
    SANQUAN_TRY_ASSIGN(rules.seller, parties.id_of(flags.as));
    rules.party_of = [&](const std::string& cell) { return parties.id_of(cell); };
    rules.prices.exponent_of = [&](const std::string& currency) {
        return context.directory().exponent(currency);
    };
    rules.prices.currency = flags.currency;
    if (!flags.decimal.empty()) {
        rules.prices.decimal_sign = flags.decimal == "comma" ? ',' : '.';
    }
    if (!flags.date_order.empty()) {
        rules.date_order =
            flags.date_order == "dmy" ? DateOrder::kDayFirst : DateOrder::kMonthFirst;
    }
    return read_trades(sheet, rules, {context.chinese});
}

Result<std::filesystem::path> result_path(const Context& context, const TradeFlags& flags) {
    std::filesystem::path path = flags.out;
    if (path.empty()) {
        path = std::filesystem::path(flags.file)
                   .replace_extension(flags.dry_run ? ".check.csv" : ".result.csv");
    }
    if (std::error_code absent; std::filesystem::equivalent(path, flags.file, absent)) {
        return fail(Code::kBadRequest,
                    context.say("the results would replace the file itself; give another --out",
                                "结果会覆盖原文件；请另行指定 --out"));
    }
    return path;
}

// Why nothing is sent; null if sending may begin.
const char* reason_not_to_send(const Context& context, const TradeFlags& flags,
                               const std::vector<TradeRow>& trades) {
    if (flags.dry_run) {
        return context.say("Nothing was sent. To send, repeat without --dry-run.",
                           "未发送任何交易。去掉 --dry-run 重新执行即可发送。");
    }
    if (flags.strict && std::ranges::any_of(trades, &TradeRow::is_rejected)) {
        return context.say("Nothing was sent, because --strict requires every row to pass.",
                           "未发送任何交易：--strict 要求每一行都通过检查。");
    }
    if (flags.yes || !can_ask(context) || std::ranges::none_of(trades, &TradeRow::is_to_send)) {
        return nullptr;
    }
    std::cerr << trades_summary(context, trades);
    return ask_yes(
               context.say("Sign and send the rows that passed?", "是否签名并发送通过检查的行？"))
               ? nullptr
               : context.say("Nothing was sent.", "未发送任何交易。");
}

// Sends the checked rows if it may, and reports on all of them however that ends.
Status finish_import(Context& context, const TradeFlags& flags, const SheetTable& sheet,
                     TradeBatches& batches, std::vector<TradeRow>& trades) {
    SANQUAN_TRY_ASSIGN(const auto path, result_path(context, flags));
    const auto save = [&] { return replace_file(path, trades_result_csv(context, sheet, trades)); };
    const char* withheld = reason_not_to_send(context, flags, trades);
    Status sent;
    if (withheld == nullptr) {
        SANQUAN_TRY(save());  // a path that cannot be written must fail before money moves
        sent = batches.send(trades);
    }
    for (TradeRow& trade : trades) {
        if (!flags.dry_run && trade.is_to_send()) {
            trade.mark(TradeStatus::kNotSent,
                       withheld != nullptr
                           ? withheld
                           : context.say("sending stopped; run the same command again",
                                         "发送已中止；请重新执行同一命令"));
        }
        if (trade.is_rejected() || trade.status == TradeStatus::kNotSent) {
            context.exit = ExitCode::kRefused;
        }
    }
    const Status saved = save();
    if (context.json && sent && saved) {
        auto answer = trades_json(trades);
        answer["dry_run"] = flags.dry_run;
        answer["result_file"] = path.string();
        show(context, answer, "");
    } else if (!context.json) {
        std::cout << trades_summary(context, trades);
        if (saved) {
            std::cout << context.say("Results: {0}\n", "结果文件：{0}\n", path.string());
        }
        if (withheld != nullptr) {
            std::cout << withheld << '\n';
        }
    }
    return sent ? saved : sent;
}

Status import_trades(Context& context, const TradeFlags& flags) {
    SANQUAN_TRY_ASSIGN(const auto sheet, load_trade_table(flags, {context.chinese}));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    std::vector<std::string> signers = flags.also;
    signers.insert(signers.begin(), flags.as);
    for (std::string& signer : signers) {
        signer = profile->organisation_id(signer);
    }
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags.as));
    SANQUAN_TRY_ASSIGN(auto trades, load_trades(context, ledger, flags, sheet));
    if (!context.json) {
        std::cout << trades_preview(context, sheet, trades) << std::flush;
    }
    TradeBatches batches(context, ledger, signers);
    SANQUAN_TRY(batches.check(trades));
    if (!flags.out_of_order) {
        SANQUAN_TRY(batches.hold_overtaken(trades));
    }
    match_earlier_sales(context, ledger, signers.front(), trades);
    return finish_import(context, flags, sheet, batches, trades);
}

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
