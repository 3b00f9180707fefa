#include "client/cli/sell/sale_flags.h"

#include <array>
#include <sstream>

#include "client/support/aliases.h"

namespace sanquan::cli {
namespace {

using trade::SaleOptions;

constexpr auto kDatasetOptions = std::to_array<SellOption>({
    {&SaleOptions::title, "Title (default: the file's name)", "名称（默认为文件名）"},
    {&SaleOptions::title_zh, "Chinese title, beside an English one",
     "中文名称（--title 为英文时）"},
    {&SaleOptions::description_zh, "Chinese description, beside an English one",
     "中文描述（--description 为英文时）"},
    {&SaleOptions::sector, "Sector, by name or code", "行业（名称或代码）"},
    {&SaleOptions::date,
     "The date of a series' first edition (default: from the file's name, or today)",
     "系列第一个版次的数据日期（默认取自文件名，否则为今天）"},
    {&SaleOptions::rows, "add: each edition has new rows; replace: each is the whole table",
     "add：各版次为增量数据；replace：各版次为全量数据"},
    {&SaleOptions::not_personal,
     "'COLUMN=REASON' why its identifiers are not personal; may be repeated",
     "'列名=理由'，说明该列的标识为何不属于个人信息；可多次指定", true},
    {&SaleOptions::schema, "A Table Schema with your descriptions of the columns",
     "含各列描述的 Table Schema 文件"},
    {&SaleOptions::header_rows,
     "The rows with the headings, such as 1 or 2-3, or none; it confirms them as public",
     "表头所在的行，如 1、2-3 或 none；指定即确认列名可以公开"},
    {&SaleOptions::delimiter, "comma, semicolon, pipe or tab (default: guessed)",
     "分隔符：comma、semicolon、pipe 或 tab（默认自动识别）"},
    {&SaleOptions::quoting, "no, if quotation marks are part of the cells",
     "引号属于单元格内容时填 no"},
    {&SaleOptions::level, "general (default) or important",
     "级别：general 一般（默认）、important 重要"},
    {&SaleOptions::owner, "ORG:BASIS_POINTS of each owner (default: you alone)",
     "各所有权人，写作 机构:万分比（默认仅本方）", true},
    {&SaleOptions::identifier, "Its name in your catalogue (default: the file's name)",
     "在本方目录中的标识（默认为文件名）"},
    {&SaleOptions::salt, "Salt of the fingerprint, hexadecimal; personal data gets a random one",
     "指纹的盐值，十六进制；个人数据自动生成"},
});

}  // namespace

std::span<const SellOption> dataset_options() { return kDatasetOptions; }

void add_sell_options(const Context& context, std::span<const SellOption> options,
                      Subcommand& command, TypedOptions& typed) {
    const SaleOptions names;
    for (const SellOption& option : options) {
        auto& values = typed.emplace_back(option.member, std::vector<std::string>()).second;
        command
            .add_option(std::string("--") + (names.*option.member).name, values,
                        context.say(option.english, option.chinese))
            ->expected(1, option.is_list ? 64 : 1)
            ->allow_extra_args(false);
    }
}

SaleOptions typed_options(const TypedOptions& typed) {
    SaleOptions options;
    for (const auto& [member, values] : typed) {
        const bool has_lines =
            member == &SaleOptions::route || member == &SaleOptions::example ||
            member == &SaleOptions::example_answer || member == &SaleOptions::success ||
            member == &SaleOptions::not_personal || member == &SaleOptions::conditions;
        for (const std::string& value : values) {
            (options.*member).append(value, has_lines ? "\n" : ",");
        }
    }
    return options;
}

Status look_up_parties(Context& context, SaleOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    for (auto* option : {&options.operated_by, &options.exchange, &options.tax, &options.owner}) {
        std::istringstream entries(std::exchange(option->text, {}));
        for (std::string entry; std::getline(entries >> std::ws, entry, ',');) {
            const std::string name = entry.substr(0, entry.find(':'));
            SANQUAN_TRY_ASSIGN(const std::string id, organisation_named(context, name));
            if (id != profile->organisation_id(name)) {
                entry.replace(0, name.size(), id);
            }
            option->append(entry);
        }
    }
    return {};
}

}  // namespace sanquan::cli
