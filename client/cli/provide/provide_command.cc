// The options of `sanquan provide`.
#include <array>
#include <memory>
#include <utility>

#include "client/cli/provide/commands.h"

namespace sanquan::cli {
namespace {

using trade::SaleOptions;

constexpr auto kProvideOptions = std::to_array<SellOption>({
    {&SaleOptions::share, "With --entrust: your share of each product's price, such as 30%",
     "与 --entrust 同用：本方在每个产品价格中的分成比例，如 30%"},
    {&SaleOptions::minimum_price, "No product may cost less, such as 100.00:CNY",
     "产品的最低价格，如 100.00:CNY"},
    {&SaleOptions::platform, "Who operates it (default: the holder of the sector's franchise)",
     "运营该数据的机构（默认为该行业的特许经营平台公司）"},
    {&SaleOptions::conditions, "What an applicant must meet; may be repeated",
     "申请方须满足的开放条件，可多次指定", true},
    {&SaleOptions::share_with, "Share it with this office; may be repeated",
     "共享给该部门，可多次指定", true},
    {&SaleOptions::terms_of_use, "A licence's name or address, or a sentence",
     "使用条款：许可协议的名称、网址或一句说明"},
    {&SaleOptions::host, "Upload to this host, which delivers the files and can read them",
     "上传至该代存方，由其代为交付（代存方可以读取文件）"},
    {&SaleOptions::description, "What users read about the data", "供使用方阅读的数据描述"},
    {&SaleOptions::updates, "Make it a series with editions: daily, weekly, monthly, irregular …",
     "作为分版次更新的系列：每日、每周、每月、不定期等"},
    {&SaleOptions::source, "public (default for a government body), enterprise or personal data",
     "数据类别：public 公共（政府部门默认）、enterprise 企业、personal 个人"},
    {&SaleOptions::asset, "A registered dataset; a change of terms then needs no file",
     "已登记的数据集；仅变更条件时无须指定文件"},
});

void add_provide_switches(Subcommand& command, ProvideFlags& flags) {
    command.add_options({
        {"--table", &flags.table, "CSV or Excel inventory with a row for each file",
         "CSV 或 Excel 清单，每行一个文件"},
        {"--sheet", &flags.sheet, "Its worksheet", "表格的工作表名称", only_with("--table")},
        {"--encoding", &flags.encoding, "Its encoding, if not UTF-8, UTF-16 or GB18030",
         "表格的编码（UTF-8、UTF-16、GB18030 可自动识别）", only_with("--table")},
        {"--zip", &flags.packs, "Provide a folder as one dataset, in a ZIP file",
         "将目录打包为 ZIP 文件，作为一个数据集提供"},
        {"--promise-columns", &flags.promises_columns,
         "Promise that every edition has this file's columns", "承诺每个版次的列均与本文件相同"},
        {"--also", &flags.also, "A co-owner whose key is here", "密钥在本机的共有人",
         one_value_each()},
        {"--wait", &flags.wait, "Wait for the offices, and go on until it is provided",
         "等候各部门审批并持续办理，直至办结"},
        {"--list", &flags.lists, "Show your datasets with applications, holders and downloads",
         "列出本方的数据集及其申请、持有方和下载次数"},
        {"--received", &flags.lists_received, "List what others provide or entrust to you instead",
         "改为列出其他机构向本方提供或授权运营的数据集", only_with("--list")},
        {"--withdraw-all", &flags.withdraws_all,
         "End the entrusting of all your datasets, or of those at --platform",
         "终止本方全部数据集（或由 --platform 运营的数据集）的授权运营", only_with("--entrust")},
        {"--withdraw", &flags.withdraw, "Stop providing this dataset", "停止提供该数据集"},
        {"--party", &flags.party, "Withdraw only the access of this recipient or host",
         "仅撤回该接收方或代存方的访问权", only_with("--withdraw")},
        {"--reason", &flags.reason, "Why it is withdrawn", "撤回理由"},
        {"--again", &flags.again,
         "Start anew after a refusal, a withdrawal or the end of a franchise",
         "被拒绝、撤回或特许经营终止后重新办理"},
        {"--dry-run", &flags.dry_run, "Show the terms of every file, and sign nothing",
         "显示每个文件的条件，不签署"},
        {"--yes", &flags.yes, "Do not ask before signing", "签署前不再确认"},
    });
    command.get_option("--open")
        ->excludes("--on-application")
        ->excludes("--share-with")
        ->excludes("--conditions");
    command.get_option("--on-application")->excludes("--share-with");
    command.get_option("--entrust")
        ->excludes("--open")
        ->excludes("--on-application")
        ->excludes("--share-with");
    for (const char* other : {"files", "--table", "--asset", "--list", "--withdraw", "--again",
                              "--sector", "--title"}) {
        command.get_option("--withdraw-all")->excludes(other);
    }
    command.get_option("--table")->excludes("--zip")->excludes("files")->excludes("--asset");
    command.get_option("--withdraw")->excludes("--list")->excludes("--asset");
    for (const char* other :
         {"files", "--table", "--open", "--on-application", "--share-with", "--host"}) {
        command.get_option(other)->excludes("--list")->excludes("--withdraw");
    }
}

}  // namespace

Status run_provide(Context& context, const ProvideFlags& flags) {
    SANQUAN_TRY_ASSIGN(auto party, trade::load_selling_party(context, flags.as));
    if (!party.has_rules_6) {
        return fail(
            Code::kBadRequest,
            context.say("`provide` needs rules version 6; until the upgrade, see `sanquan asset "
                        "channel --help`",
                        "`provide` 需要第 6 版规则；升级前请见 `sanquan asset channel --help`"));
    }
    SANQUAN_TRY_ASSIGN(const auto own, trade::connect_seller_ledger(context, flags.as));
    if (flags.lists) {
        return list_provisions(context, *own.ledger, flags);
    }
    if (flags.withdraws_all) {
        return withdraw_entrusted(context, *own.ledger, flags);
    }
    return flags.withdraw.empty() ? provide_files(context, own, std::move(party), flags)
                                  : withdraw_provision(context, *own.ledger, flags);
}

void add_provide_command(Subcommand& app, Context& context) {
    const auto flags = std::make_shared<ProvideFlags>();
    auto* command = app.add_command(
        "provide", "Open, share or entrust data; run it again to continue",
        "开放、共享数据或授权运营；再次执行即可继续办理",
        "sanquan provide spots.csv --open --sector Tourism --wait --as tourism-bureau\n"
        "  sanquan provide --table inventory.xlsx --sector Tourism --wait --as tourism-bureau\n"
        "  sanquan provide guests.csv --entrust --share 30% --sector Tourism --as tourism-bureau\n"
        "  sanquan provide --withdraw Hotels --party lake-ferry --as tourism-bureau");
    command->add_note(
        "A table has the column file, and may have opening, conditions, share_with, terms_of_use, "
        "title,\n"
        "description, identifier, asset, sector, source, level, updates and not_personal. Its "
        "cells override\n"
        "the options. A closed row is left out, unless it or --share-with names an office.\n"
        "With --entrust, no row is opened, and the columns share, minimum_price and term count.\n"
        "An imported entry is found by its identifier or title, and keeps its description and "
        "frequency.\n"
        "`sanquan publish` corrects a file, or adds an edition.\n",
        "表格须有“文件”列，可有开放属性、开放条件、共享对象、使用条款、名称、描述、标识、资产编码、"
        "\n"
        "行业、数据类别、级别、更新频率、非个人信息说明等列，单元格优先于选项。\n"
        "不予开放的行将被跳过，该行或 --share-with 指定了共享对象的除外。\n"
        "使用 --entrust 时不开放任何行，并读取分成比例、最低价格和授权期限列。\n"
        "已导入的条目按标识或名称匹配，描述和更新频率不变。更正或发布新版次请用 `sanquan "
        "publish`。\n");
    command->add_options({
        {"files", &flags->files, "Files, a folder, or s3://STORE/OBJECT",
         "文件、目录或 s3://存储名/对象名"},
        {"--as", &flags->as, "The owner (alias or id)", "所有权人（别名或编号）", mandatory()},
        {"--open", &flags->is_open, "Anybody may download it, without an account",
         "无条件开放：任何人无须账号即可下载"},
        {"--on-application", &flags->is_on_application, "Members apply for it, and you decide",
         "有条件开放：成员机构提出申请，由本方决定"},
        {"--entrust", &flags->entrusts,
         "A platform company sells products made from it, and pays you a share",
         "授权运营：由平台公司开发并出售产品，向本方分成"},
        {"--term", &flags->term, "How long it is entrusted (default: 3y)",
         "授权运营的期限（默认 3y，即 3 年）"},
    });
    add_sell_options(context, kProvideOptions, *command, flags->values);
    add_sell_options(context, dataset_options(), *command, flags->values);
    add_provide_switches(*command, *flags);
    on_call(command, context, [&context, flags] { return run_provide(context, *flags); });
}

}  // namespace sanquan::cli
