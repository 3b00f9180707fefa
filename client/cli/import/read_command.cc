#include "client/cli/import/read_command.h"

#include <fmt/core.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <memory>
#include <set>
#include <utility>

#include "client/cli/shell/input.h"
#include "client/import/catalogues/terms.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/codec/json_format.h"

namespace sanquan::cli {
namespace {

boost::json::object harvested_json(const imports::HarvestedDataset& record) {
    boost::json::array notes;
    for (const imports::HarvestNote& note : record.notes) {
        notes.push_back(boost::json::object{
            {"field", note.field}, {"from", note.from}, {"to", note.to}, {"why", note.why}});
    }
    return {{"number", record.number},
            {"place", record.place},
            {"left_out",
             record.left_out.empty() ? boost::json::value() : boost::json::value(record.left_out)},
            {"dataset", to_json(record.dataset)},
            {"details", to_json(record.details)},
            {"notes", std::move(notes)}};
}

template <typename Texts = imports::forms::Words>
std::string joined_by(const char* separator, const Texts& texts) {
    std::string all;
    for (const auto& text : texts) {
        all.append(all.empty() || text.empty() ? "" : separator).append(text);
    }
    return all;
}

std::string harvested_text(const Context& context, const imports::HarvestedDataset& record) {
    const wire::Dataset& dataset = record.dataset;
    const wire::DatasetDetails& details = record.details;
    std::string text =
        paint(
            context, 'b',
            visible(joined_by("  ", {record.place, dataset.title().zh(), dataset.title().en()}))) +
        "\n";
    const auto row = [&](const char* english, const char* chinese, const std::string& value) {
        if (const std::string label = context.say(english, chinese); !value.empty()) {
            text.append("  ")
                .append(label)
                .append(13 - display_width(label), ' ')
                .append(visible(joined_by(" ", imports::forms::split(value, {"\r", "\n", "\t"}))))
                .append("\n");
        }
    };
    row("identifier", "标识符", dataset.identifier());
    row("LEFT OUT", "已略去", record.left_out);
    if (!record.left_out.empty()) {
        return text + "\n";
    }
    row("publisher", "发布机构", joined_by(" > ", details.publisher_path()));
    row("access", "访问级别",
        dataset.access() == wire::PUBLIC       ? context.say("public", "公开")
        : dataset.access() == wire::NON_PUBLIC ? context.say("non-public", "不公开")
                                               : context.say("restricted", "受限公开"));
    row("licence", "许可",
        joined_by(" · ",
                  {dataset.license(), details.license_text(),
                   details.license_name() == dataset.license() ? "" : details.license_name()}));
    row("description", "描述",
        joined_by(" · ", {details.description().zh(), details.description().en()}));
    for (const wire::Translation& one : details.translations()) {
        row("translation", "译文",
            joined_by(" · ", {one.language(), one.title(), one.description()}));
    }
    row("issued", "发布日期", dataset.issued());
    row("modified", "更新日期", dataset.modified());
    static const std::map<std::string, std::pair<const char*, const char*>> kPeriodWords = {
        {"R/PT1S", {"continuously", "实时"}}, {"R/PT1H", {"hourly", "每小时"}},
        {"R/P1D", {"daily", "每日"}},         {"R/P1W", {"weekly", "每周"}},
        {"R/P1M", {"monthly", "每月"}},       {"R/P3M", {"quarterly", "每季度"}},
        {"R/P1Y", {"yearly", "每年"}}};
    const auto period = kPeriodWords.find(dataset.accrual_periodicity());
    row("updated", "更新周期",
        period == kPeriodWords.end() ? dataset.accrual_periodicity()
                                     : context.say(period->second.first, period->second.second));
    row("covers", "覆盖范围",
        joined_by(" · ", {dataset.spatial(), details.outline(), dataset.temporal()}));
    row("languages", "语言", joined_by(", ", details.languages()));
    row("themes", "主题", joined_by(" · ", details.themes()));
    row("keywords", "关键词", joined_by(" · ", dataset.keywords()));
    row("page", "网页", dataset.landing_page());
    for (const wire::Distribution& one : details.distributions()) {
        row("data", "数据",
            joined_by(" · ",
                      {one.download_url(), one.access_url(),
                       one.media_type().empty() ? one.format() : one.media_type(), one.license()}));
    }
    for (const imports::HarvestNote& note : record.notes) {
        row("note", "说明",
            joined_by(": ", {note.field, note.why, joined_by(" → ", {note.from, note.to})}));
    }
    return text + "\n";
}

// One name for all rows would be wrong in a file that has a column of publishers.
std::string publisher_advice(const Context& context, const imports::Harvest& harvest) {
    if (harvest.publisher_heading.empty()) {
        return context.say("Name a missing publisher with --publisher NAME.\n",
                           "可用 --publisher 名称 补充缺少的发布机构。\n");
    }
    if (std::ranges::count(harvest.columns.used, "publisher", &imports::ColumnReport::Use::field) ==
        0) {
        return "";  // a warning has the --columns line
    }
    return context.say("Fill in the empty cells of the column {0}.\n",
                       "请补全 {0} 列中的空白单元格。\n", visible(harvest.publisher_heading));
}

struct ReadTally {
    std::size_t records = 0;
    std::size_t usable = 0;
    bool lacks_access = false;
    bool lacks_publisher = false;
    std::map<std::string, std::size_t> left_out;
    std::map<std::string, std::size_t> notes;

    void count(const imports::HarvestedDataset& record) {
        ++records;
        if (!record.left_out.empty()) {
            ++left_out[record.left_out];
            lacks_publisher |=
                record.publisher_path.empty() && !record.dataset.identifier().empty();
            return;
        }
        ++usable;
        lacks_access |= !record.has_access;
        std::set<std::string> kinds;
        for (const imports::HarvestNote& note : record.notes) {
            const auto [kind, is_new] = kinds.insert(note.field + " " + note.why);
            notes[*kind] += is_new ? 1 : 0;
        }
    }

    [[nodiscard]] std::string text(const Context& context, const imports::Harvest& harvest) const {
        std::string lines = context.say("{0} usable, {1} left out\n", "{0} 条可用，{1} 条略去\n",
                                        usable, records - usable);
        const auto add = [&](const char* lead, const auto& counts) {
            for (const auto& [kind, number] : counts) {
                lines += fmt::format("{}{} {}", std::exchange(lead, " · "), kind, number);
            }
            lines += counts.empty() ? "" : "\n";
        };
        add(context.say("Left out: ", "略去："), left_out);
        add(context.say("Notes: ", "说明："), notes);
        lines +=
            lacks_access
                ? context.say(
                      "Datasets that state no access stay hidden. If they are open, add --access "
                      "public.\n",
                      "未注明访问级别的数据集不会公开。如属开放数据，请加上 --access public。\n")
                : "";
        return lines + (lacks_publisher ? publisher_advice(context, harvest) : "");
    }
};

Status show_catalogue(const Context& context, const imports::HarvestOptions& options,
                      bool is_strict) {
    ReadTally tally;
    const auto print = [&](const imports::HarvestedDataset& record, const boost::json::value&,
                           const imports::Harvest&) {
        tally.count(record);
        context.json ? show(context, harvested_json(record), "")
                     : show(context, {}, harvested_text(context, record));
        return Status();
    };
    await_input_of(options.files);
    SANQUAN_TRY_ASSIGN(const imports::Harvest harvest, imports::harvest_catalogue(options, print));
    (context.json ? std::cerr : std::cout)
        << harvest_text(context, harvest) << tally.text(context, harvest);
    if (tally.usable == 0) {
        return fail(Code::kBadCatalogue, context.say("no record is usable", "没有可用的记录"));
    }
    if (is_strict && (tally.usable < tally.records || !harvest.is_complete)) {
        return fail(Code::kBadCatalogue, context.say("--strict: records are left out or missing",
                                                     "--strict：有记录被略去或缺失"));
    }
    return {};
}

}  // namespace

void add_harvest_options(Subcommand& command, const Context& context,
                         imports::HarvestOptions& options) {
    options.chinese = context.chinese;
    command
        .add_option("file", options.files,
                    context.say("The catalogue, or all its pages; - is standard input",
                                "目录文件或其全部分页；- 表示标准输入"))
        ->required();
    command
        .add_option(
            "--format", options.format,
            context.say("Form of the file (default: recognised)", "文件格式（默认自动识别）"))
        ->one_of({"dcat-us", "dcat-jsonld", "turtle", "rdf-xml", "ckan", "schema-org", "sheet",
                  "json-list", "firstdata"});
    command.add_option("--encoding", options.encoding,
                       context.say("Such as GB18030 or Big5 (default: recognised)",
                                   "文件编码，如 GB18030、Big5（默认自动识别）"));
    command.add_option("--sheet", options.sheet, context.say("Sheet of a workbook", "工作表名称"));
    command
        .add_option("--columns", options.columns,
                    context.say("FIELD=HEADING,… (default: guessed from headings and values)",
                                "字段=列名,…（默认按表头和内容推测）"))
        ->delimiter(',')
        ->allow_extra_args(false);
    command.add_option("--access", options.access,
                       context.say("For datasets that state none: public, restricted or non-public",
                                   "未注明时的访问级别：public、restricted 或 non-public"));
    command.add_option("--publisher", options.publisher,
                       context.say("For datasets that name none", "未注明时的发布机构"));
    command
        .add_option("--date-order", options.date_order,
                    context.say("How to read 01/02/2024", "01/02/2024 中日与月的顺序"))
        ->one_of({"dmy", "mdy"});
}

std::string harvest_text(const Context& context, const imports::Harvest& harvest) {
    std::string text = context.say("Form: {0}\n", "格式：{0}\n",
                                   visible(joined_by(" · ", {harvest.form, harvest.id})));
    for (const std::string& line : imports::column_lines(harvest.columns, context)) {
        text.append(visible(line)).append("\n");
    }
    for (const std::string& warning : harvest.warnings) {
        text.append(paint(context, 'y', context.say("Warning: ", "警告：")))
            .append(visible(warning))
            .append("\n");
    }
    return text;
}

void add_catalogue_read_command(Subcommand& catalogue, Context& context) {
    const auto options = std::make_shared<imports::HarvestOptions>();
    auto* command = catalogue.add_subcommand(
        "read", context.say("Show each dataset as it would be registered; needs no ledger",
                            "显示每个数据集将如何登记；无需账本"));
    add_harvest_options(*command, context, *options);
    const auto* strict = command->add_flag(
        "--strict", context.say("Fail if a record is left out or a page is missing",
                                "有记录被略去或缺少分页时视为失败"));
    command->footer(example_footer(
        context, "sanquan catalogue read inventory.xlsx --columns title=Name,publisher=Office"));
    on_call(command, context, [&context, options, strict] {
        return show_catalogue(context, *options, strict->count() > 0);
    });
}

}  // namespace sanquan::cli
