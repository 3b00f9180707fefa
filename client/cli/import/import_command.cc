// `sanquan import catalogue` brings the ledger into line with a published catalogue; `sanquan catalogue check` only compares.
#include <fstream>
#include <iostream>

#include "client/cli/founding/network_files.h"
#include "client/cli/import/commands.h"
#include "client/cli/import/outcome.h"
#include "client/cli/import/read_command.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/input.h"
#include "client/import/datasets/delivery.h"
#include "client/import/datasets/plan.h"
#include "client/import/datasets/preview.h"
#include "client/support/directory.h"
#include "client/support/error_text.h"
#include "client/support/signing_keys.h"
#include "ledger/base/text.h"

namespace sanquan::cli {
namespace {

Status check_import_flags(const Context& context, const imports::ImportFlags& flags) {
    if (!flags.dry_run && flags.as.empty()) {
        return fail(
            Code::kBadRequest,
            context.say("--as ORG is required: the registering authority, or the data's owner",
                        "须指定 --as 机构：登记部门或数据的所有权人"));
    }
    if (!flags.catalogue.empty() && !check_name(flags.catalogue, limits::kReferenceBytesMax)) {
        return fail(Code::kBadRequest,
                    context.say("--catalogue takes one line of at most 128 bytes",
                                "--catalogue 须为单行文本，至多 128 字节"));
    }
    std::vector<std::string> inputs = flags.harvest.files;
    inputs.insert(inputs.end(), {flags.mapping, flags.owners});
    for (const auto& input : inputs) {
        std::error_code absent;
        if (std::filesystem::equivalent(input, flags.report, absent) ||
            std::filesystem::equivalent(input, flags.out, absent)) {
            return fail(Code::kBadRequest,
                        context.say("{0} is an input; give --report and --out another name",
                                    "{0} 是输入文件；请为 --report 和 --out 另取文件名", input));
        }
    }
    return {};
}

// A dry run works without a ledger too.
Result<imports::Holdings> holdings_for(Context& context, const imports::ImportFlags& flags) {
    if (flags.is_check && flags.as.empty()) {
        std::cerr << context.say(
            "warning: without --as, datasets that are not public count as new\n",
            "警告：未指定 --as 时，非公开的数据集计为新增\n");
    }
    if (flags.is_check || !flags.dry_run || !flags.suggest_owners.empty()) {
        return imports::load_holdings(context, flags.as);
    }
    if (!flags.as.empty()) {
        auto ledger = imports::load_holdings(context, flags.as);
        if (ledger) {
            return ledger;
        }
        std::cerr << context.say("warning: cannot compare with the ledger: {0}\n",
                                 "警告：无法与账本比对：{0}\n",
                                 error_text(context, ledger.error()));
    }
    imports::Holdings none;
    none.rules = flags.offline_rules;
    return none;
}

// Assets are registered where their registrant is; where nothing comes of it, no node is asked.
Result<std::string> registering_region(Context& context, const imports::ImportFlags& flags) {
    if (!flags.region.empty()) {
        return context.directory().region_code(flags.region);
    }
    if (flags.as.empty() || (flags.dry_run && flags.out.empty())) {
        return NetworkOptions().region;
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    return region_of(context, profile->organisation_id(flags.as));
}

Status import_catalogue(Context& context, imports::ImportFlags& flags) {
    flags.harvest.chinese = context.chinese;
    flags.dry_run |= flags.is_check || !flags.suggest_owners.empty();
    SANQUAN_TRY(check_import_flags(context, flags));
    SANQUAN_TRY_ASSIGN(flags.region, registering_region(context, flags));
    SANQUAN_TRY_ASSIGN(auto ledger, holdings_for(context, flags));
    imports::Catalogue catalogue;
    const imports::CatalogueImport job{context, flags, ledger, catalogue};
    await_input_of(flags.harvest.files);
    SANQUAN_TRY(imports::plan_import(job));
    SANQUAN_TRY_ASSIGN(const auto preview, imports::load_preview(job));
    std::ofstream report;  // opened first, so that a wrong path costs no answers
    if (!flags.report.empty()) {
        report.open(flags.report);
    }
    if (!report) {
        return fail(Code::kIo, "cannot write " + flags.report);
    }
    if (!flags.is_check && flags.out.empty() && catalogue.obstacles.empty()) {
        imports::warn_of_quota(job);
    }
    Status sent =
        flags.dry_run || !catalogue.obstacles.empty() ? Status() : imports::send_differences(job);
    if (report.is_open()) {
        write_import_report(job, report);
    }
    if (sent || !context.json) {  // with --json, the failure is the one object
        show_outcome(context, job, preview);
    }
    if (sent && !report.flush()) {
        return fail(Code::kIo, "cannot write " + flags.report);
    }
    return sent;
}

void add_comparing_options(Subcommand& command, const Context& context,
                           imports::ImportFlags& flags) {
    add_harvest_options(command, context, flags.harvest);
    command.add_option("--as", flags.as,
                       context.say("Registering authority, or the data's owner (alias or id)",
                                   "登记部门或数据的所有权人（别名或编号）"));
    command.add_option(
        "--catalogue", flags.catalogue,
        context.say("Name of the catalogue (default: its @id, or recognised by its datasets)",
                    "目录名称（默认取其 @id，或按数据集识别）"));
    command.add_option(
        "--owners", flags.owners,
        context.say("Spreadsheet of publishers and the organisations that own their data",
                    "提供单位与所有权人的对照表"));
    command.add_option("--owner", flags.owner,
                       context.say("Owner for every publisher that --owners does not name",
                                   "对照表未列出的提供单位，其数据均归此机构"));
    command.add_option(
        "--report", flags.report,
        context.say("Write each record's result and asset code (.csv, or JSON lines)",
                    "写出每条记录的结果和资产编码（.csv 或 JSON 行）"));
    command.add_flag("--partial", flags.partial,
                     context.say("The file is part of the catalogue, so nothing counts as gone",
                                 "文件只是目录的一部分，缺少的数据集不计为已撤下"));
    command.add_flag("--refresh", flags.refresh,
                     context.say("Compare every field, even where the record's digest is unchanged",
                                 "即使记录的指纹未变，也逐项比对"));
    command.add_flag("--strict", flags.strict,
                     context.say("Fail and send nothing if a record is left out",
                                 "有记录未被采用时报错，且不提交"));
    command.add_flag(
        "--all", flags.all,
        context.say("List every difference, not only the first ten", "列出全部差异，而非仅前十条"));
}

void add_sending_options(Subcommand& command, const Context& context, imports::ImportFlags& flags) {
    command.add_flag("--dry-run", flags.dry_run,
                     context.say("Show what would change; send nothing", "只预览，不提交"));
    command.add_flag("--update", flags.update,
                     context.say("Also revise changed datasets and mark those that are gone",
                                 "同时修订有变化的数据集，并标记已撤下的数据集"));
    command.add_option("--reason", flags.reason,
                       context.say("Reason recorded with each revision", "随每次修订记录的理由"));
    command.add_option("--mapping", flags.mapping,
                       context.say("File that maps subjects to sectors", "主题到行业的映射表"));
    command.add_option("--sector", flags.sector,
                       context.say("Sector for datasets whose subjects lead to none",
                                   "主题无法对应行业时所用的行业"));
    command.add_option("--suggest-owners", flags.suggest_owners,
                       context.say("Write a table for --owners with suggestions; send nothing",
                                   "写出供 --owners 使用的对照表及建议，不提交"));
    command
        .add_option("--kind", flags.kind,
                    context.say("Kind of new owners, unless the catalogue states it",
                                "目录未注明时，新所有权人的机构类型"))
        ->one_of_any_case({"GOVERNMENT_BODY", "ASSOCIATION", "ENTERPRISE", "INSTITUTION"});
    command
        .add_option("--source-class", flags.source_class,
                    context.say("Source class, unless the catalogue states it",
                                "目录未注明时的数据来源类别"))
        ->one_of_any_case({"PUBLIC_DATA", "ENTERPRISE_DATA", "PERSONAL_DATA"});
    command.add_option("--region", flags.region,
                       context.say("Region to register in (default: the region of --as)",
                                   "登记所在行政区划（默认取 --as 机构）"));
    command.add_option(
        "--out", flags.out,
        context.say("Write the transactions for `sanquan submit --connections 1 --jsonl`",
                    "写出供 `sanquan submit --connections 1 --jsonl` 使用的文件"));
    command
        .add_option("--rules", flags.offline_rules,
                    context.say("Rules version for --out when no ledger is asked",
                                "不查询账本时，--out 所用的规则版本"))
        ->in_range(kFirstRules, kNewestRules);
    command
        .add_option("--batch", flags.batch,
                    context.say("Most operations per transaction", "每次提交的操作数量上限"))
        ->in_range(1, 500);
}

void add_catalogue_group(Subcommand& app, Context& context) {
    auto* group = app.add_subcommand(
        "catalogue", context.say("Read a catalogue file, or compare it with the ledger",
                                 "读取目录文件，或与账本比对"));
    group->require_subcommand(1);
    group->footer(example_footer(context, "sanquan catalogue read --help"));
    add_catalogue_read_command(*group, context);
    const auto flags = std::make_shared<imports::ImportFlags>();
    flags->is_check = true;
    auto* check = group->add_subcommand(
        "check", context.say("Compare a catalogue with the ledger; exit with 3 if they differ",
                             "将目录与账本比对；有差异时退出码为 3"));
    add_comparing_options(*check, context, *flags);
    check->footer(example_footer(
        context, "sanquan catalogue check data.json --as informatisation-authority"));
    on_call(check, context, [&context, flags] { return import_catalogue(context, *flags); });
}

}  // namespace

void add_import_commands(Subcommand& app, Context& context) {
    auto* importer = app.add_subcommand(
        "import",
        context.say("Import catalogues and trades into the ledger", "将目录或交易表格导入账本"));
    importer->require_subcommand(1);
    importer->footer(example_footer(context, "sanquan import catalogue --help"));
    const auto flags = std::make_shared<imports::ImportFlags>();
    auto* command = importer->add_subcommand(
        "catalogue",
        context.say("Register a catalogue's new datasets, and update those that have changed",
                    "登记目录中新增的数据集，并更新有变化的数据集"));
    add_comparing_options(*command, context, *flags);
    add_sending_options(*command, context, *flags);
    command->footer(example_footer(context,
                                   "sanquan import catalogue data.json --sector S11 --update \\\n"
                                   "    --as informatisation-authority --report report.csv"));
    on_call(command, context, [&context, flags] { return import_catalogue(context, *flags); });
    add_import_trades_command(*importer, context);
    add_catalogue_group(app, context);
}

}  // namespace sanquan::cli
