#include "client/bank/statements/header_search.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "client/bank/statements/cells.h"
#include "client/import/sheets/header_rows.h"

namespace sanquan::bank::statements {
namespace {

constexpr std::size_t kTitleRowsMax = 100;

// A sheet of daily sums has dates and amounts too, but names nobody.
bool has_details(const Layout& layout) {
    return layout.has(Field::kName) || layout.has(Field::kPayerName) || layout.has(Field::kParty) ||
           layout.has(Field::kRemark);
}

auto header_likeness(const HeadedSheet& one) {
    const Layout& layout = one.header.layout;
    return std::tuple(one.header.is_complete(), has_details(layout), layout.field_count(),
                      layout.header().cells.size());
}

// The first complete header, or else the row that is most like one.
HeadedSheet search_sheet(const imports::Sheet& sheet, const ColumnChoices& choices) {
    HeadedSheet best;
    for (std::size_t i = 0;
         i < std::min(sheet.rows.size(), kTitleRowsMax) && !best.header.is_complete(); ++i) {
        HeadedSheet candidate{&sheet, i, read_header(std::span(sheet.rows).subspan(i), choices)};
        if (best.sheet == nullptr || header_likeness(candidate) > header_likeness(best)) {
            best = std::move(candidate);
        }
    }
    return best;
}

tl::unexpected<Error> refuse_header(const HeadedSheet& best, const Language& language) {
    const imports::SheetRow& row = best.sheet->rows[best.row];
    std::string headings;
    for (std::size_t i = 0; i < best.header.layout.header().cells.size(); ++i) {
        headings.append(i == 0 ? "" : ", ").append(excerpt(value_at(row, i)));
    }
    const Error error{
        Code::kBadRequest,
        language.say("no column for {0}; row {1} has: {2}\nName the column with --columns "
                     "{0}=HEADING, or by its number, as in --columns {0}=#3",
                     "找不到对应的列：{0}；第 {1} 行为：{2}\n请用 --columns {0}=列名 "
                     "指定，或按序号指定，如 --columns {0}=#3",
                     best.header.layout.lacking(), row.number, headings)};
    imports::ColumnReport columns = best.header.layout.report();
    columns.unused.clear();  // the sentence has them all
    return tl::unexpected(with_columns(error, columns, language));
}

}  // namespace

Header read_header(std::span<const imports::SheetRow> rows, const ColumnChoices& choices) {
    if (has_figure(rows.front())) {
        imports::SheetRow blank = rows.front();
        blank.cells.assign(std::max(blank.cells.size(), blank.separators + 1), {});
        return {Layout(std::move(blank), choices), 0};
    }
    Header single{Layout(rows.front(), choices)};
    if (imports::JoinedHeader joined = imports::join_header(rows); joined.height > 1) {
        if (Layout layout(std::move(joined.row), choices);
            layout.field_count() >= single.layout.field_count()) {
            return {std::move(layout), joined.height};
        }
    }
    return single;
}

Result<std::vector<HeadedSheet>> find_headed_sheets(const std::vector<imports::Sheet>& sheets,
                                                    const ColumnChoices& choices,
                                                    const Reading& reading,
                                                    std::vector<std::string>& notes) {
    const Language& language = reading.language;
    const std::string& wanted = reading.options.sheet;
    std::vector<HeadedSheet> found;
    std::string names;
    for (const imports::Sheet& sheet : sheets) {
        names.append(names.empty() ? "" : ", ").append(excerpt(sheet.name));
        if (!sheet.rows.empty() && (wanted.empty() || sheet.name.empty() || sheet.name == wanted)) {
            found.push_back(search_sheet(sheet, choices));
        }
    }
    if (found.empty()) {
        return fail(Code::kBadRequest,
                    wanted.empty() ? language.say("the file is empty; export the statement again",
                                                  "文件为空；请重新导出对账单")
                                   : language.say("choose a sheet with --sheet: {0}",
                                                  "请用 --sheet 指定工作表：{0}", names));
    }
    const HeadedSheet best = *std::ranges::max_element(found, {}, header_likeness);
    if (!best.header.is_complete()) {
        return refuse_header(best, language);
    }
    std::vector<HeadedSheet> kept;
    for (HeadedSheet& one : found) {
        if (one.header.is_complete() &&
            has_details(one.header.layout) == has_details(best.header.layout)) {
            kept.push_back(std::move(one));
        } else {
            notes.push_back(
                language.say("The sheet {0} was left out, because it lacks a statement's header.",
                             "工作表“{0}”没有交易明细的表头，未读取。", excerpt(one.sheet->name)));
        }
    }
    return kept;
}

}  // namespace sanquan::bank::statements
