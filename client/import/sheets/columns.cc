#include "client/import/sheets/columns.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <iterator>
#include <span>
#include <utility>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/column_match.h"
#include "client/import/sheets/column_report.h"
#include "client/import/sheets/header_rows.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kTitleRowsMax = 100;
constexpr std::size_t kListedBytesMax = 600;

void add_to_list(std::string& list, const std::string& item) {
    if (list.size() + item.size() <= kListedBytesMax) {
        list.append(list.empty() ? "" : ", ").append(item);
    }
}

// Whether a sheet holds a table of the wanted kind.
enum class TableEvidence : std::uint8_t { kNone, kGuessed, kListed };

struct HeaderCandidate {
    Sheet* sheet = nullptr;
    std::size_t row = 0;
    SheetTable table;  // without rows
    TableEvidence evidence = TableEvidence::kNone;
    std::size_t ties = 0;

    // Fields found, those found without a guess, and width, of which a title row has little.
    [[nodiscard]] std::array<std::size_t, 3> likeness() const {
        return {table.columns.size() + ties, table.columns.size() - table.guessed.size(),
                std::min<std::size_t>(table.header.cells.size(), 3)};
    }
};

HeaderCandidate judge_header(JoinedHeader header, const std::vector<SheetField>& fields,
                             TableRules rules) {
    HeaderCandidate candidate;
    SheetTable& table = candidate.table;
    table.header = std::move(header.row);
    table.header_rows = header.height;
    const auto ties = match_columns(table, fields, rules);
    candidate.ties = ties.size();
    bool is_complete = true;
    bool is_listed = true;
    for (const SheetField& field : fields) {
        if (field.is_required) {
            is_complete &=
                table.columns.contains(field.name) || std::ranges::count(ties, field.name) > 0;
            is_listed &= !table.guessed.contains(field.name);
        }
    }
    if (rules.prefers_earlier_heading) {  // one heading such as "name" is in every sheet
        is_complete &= table.columns.size() > 1;
        is_listed = table.columns.size() - table.guessed.size() > 1;
    }
    if (is_complete) {
        candidate.evidence = is_listed ? TableEvidence::kListed : TableEvidence::kGuessed;
    }
    return candidate;
}

// The row that looks most like a header. Where ties are refused, so that nothing is skipped, the first complete one.
HeaderCandidate find_header(Sheet& sheet, const std::vector<SheetField>& fields, TableRules rules) {
    HeaderCandidate best;
    for (std::size_t i = 0; i < std::min(sheet.rows.size(), kTitleRowsMax);) {
        HeaderCandidate candidate = judge_header({sheet.rows[i], 1}, fields, rules);
        if (!candidate.table.columns.empty()) {
            if (JoinedHeader joined = join_header(std::span(sheet.rows).subspan(i));
                joined.height > 1) {
                candidate = judge_header(std::move(joined), fields, rules);
            }
        }
        candidate.sheet = &sheet;
        candidate.row = i;
        i += candidate.table.header_rows;
        if (candidate.evidence != TableEvidence::kNone && !rules.prefers_earlier_heading) {
            return candidate;
        }
        if (best.sheet == nullptr || candidate.likeness() > best.likeness()) {
            best = std::move(candidate);
        }
    }
    return best;
}

std::string column_advice(const SheetTable& table, const std::vector<std::string>& lacking,
                          const Language& language, TableRules rules) {
    if (!rules.has_columns_option) {
        return language.say("Rename the columns in the file.", "请在文件中修改列名。");
    }
    const auto hopeless = std::ranges::find_if(
        lacking, [&](const std::string& field) { return !table.candidates.contains(field); });
    if (hopeless != lacking.end()) {
        return language.say("Name the column with --columns {0}=HEADING",
                            "请指定：--columns {0}=列名", *hopeless);
    }
    return language.say("If these are the right columns, add: {0}",
                        "如下列对应关系无误，请加上：{0}", columns_option(table, table.candidates));
}

Result<SheetTable> make_table(HeaderCandidate found, const std::vector<SheetField>& fields,
                              const Language& language, TableRules rules) {
    std::vector<SheetRow>& rows = found.sheet->rows;
    const auto header = rows.begin() + static_cast<std::ptrdiff_t>(found.row);
    SheetTable table;
    table.titles.assign(rows.begin(), header);
    table.header = std::move(found.table.header);
    table.header_rows = found.table.header_rows;
    table.rows.assign(
        std::make_move_iterator(header + static_cast<std::ptrdiff_t>(table.header_rows)),
        std::make_move_iterator(rows.end()));
    SANQUAN_TRY(settle_columns(table, fields, language, rules));
    return table;
}

}  // namespace

const SheetCell& SheetTable::cell(const SheetRow& row, const std::string& field) const {
    static const SheetCell kBlank;
    const auto column = columns.find(field);
    return column != columns.end() && column->second < row.cells.size() ? row.cells[column->second]
                                                                        : kBlank;
}

Result<std::vector<SheetField>> choose_headings(std::vector<SheetField> fields,
                                                const std::vector<std::string>& choices,
                                                const Language& language) {
    std::string names;
    for (const SheetField& field : fields) {
        names.append(names.empty() ? "" : " ").append(field.name);
    }
    for (const std::string& typed : choices) {
        const std::string choice = plain_cell(typed);
        const auto field = std::find_if(fields.begin(), fields.end(), [&](const SheetField& one) {
            return choice.starts_with(one.name + "=");
        });
        if (field == fields.end()) {
            return fail(
                Code::kBadRequest,
                language.say("{0}: --columns takes FIELD=HEADING; the fields are {1}",
                             "{0}：--columns 的写法是 字段=列名；可用字段：{1}", choice, names));
        }
        field->is_chosen = true;
        field->headings.clear();
        if (choice.size() > field->name.size() + 1) {
            field->headings.push_back(choice.substr(field->name.size() + 1));
            field->is_required = true;
        }
    }
    return fields;
}

Status settle_columns(SheetTable& table, const std::vector<SheetField>& fields,
                      const Language& language, TableRules rules) {
    std::vector<std::string> lacking = match_columns(table, fields, rules);
    const bool is_tied = !lacking.empty();
    for (const SheetField& field : fields) {
        if (!is_tied && field.is_required && !table.columns.contains(field.name)) {
            lacking.push_back(field.name);
        }
    }
    if (lacking.empty()) {
        return {};
    }
    std::string names;
    for (const std::string& field : lacking) {
        add_to_list(names, field);
    }
    std::string headings;
    for (std::size_t i = 0; i < std::min(table.header.cells.size(), kMatchedColumnsMax); ++i) {
        add_to_list(headings, column_name(table, i));
    }
    const std::string fault =
        is_tied ? language.say("several columns could be {0}; the headings are: {1}",
                               "有多列可能对应 {0}；现有列：{1}", names, headings)
                : language.say("no column for {0}; the headings are: {1}",
                               "找不到对应的列：{0}；现有列：{1}", names, headings);
    return fail(Code::kBadRequest, fault + '\n' + column_advice(table, lacking, language, rules));
}

Result<SheetTable> find_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                              const std::vector<SheetField>& fields, const Language& language,
                              TableRules rules) {
    std::vector<HeaderCandidate> found;
    std::string names;
    for (Sheet& sheet : sheets) {
        add_to_list(names, sheet.name);
        if (!sheet.rows.empty() &&
            (sheet_name.empty() || sheet.name.empty() || sheet.name == sheet_name)) {
            found.push_back(find_header(sheet, fields, rules));
        }
    }
    if (found.empty() && sheet_name.empty()) {
        return fail(Code::kBadRequest, language.say("the file is empty", "文件为空"));
    }
    const auto best = std::ranges::max_element(found, {}, [](const HeaderCandidate& one) {
        return std::pair(one.evidence, one.likeness());
    });
    const auto is_rival = [&](const HeaderCandidate& other) {
        return other.sheet != best->sheet && other.evidence != TableEvidence::kNone &&
               (other.evidence == best->evidence || other.likeness() > best->likeness());
    };
    if (found.empty() || std::ranges::any_of(found, is_rival)) {
        return fail(Code::kBadRequest, language.say("choose a sheet with --sheet: {0}",
                                                    "请用 --sheet 指定工作表：{0}", names));
    }
    return make_table(std::move(*best), fields, language, rules);
}

}  // namespace sanquan::imports
