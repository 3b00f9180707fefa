#include "client/formats/sheets/columns.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "client/formats/sheets/cell_values.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kTitleRowsMax = 100;
constexpr std::size_t kListedBytesMax = 400;

void add_to_list(std::string& list, const std::string& item) {
    if (list.size() + item.size() <= kListedBytesMax) {
        list.append(list.empty() ? "" : ", ").append(item);
    }
}

std::string heading_key(const std::string& heading) {
    std::string key = upper_cell(heading);
    std::erase_if(
        key, [](char c) { return std::string_view(" _-*:.#").find(c) != std::string_view::npos; });
    return key;
}

std::vector<std::size_t> columns_of(const SheetRow& row, const SheetField& field) {
    std::set<std::string> wanted;
    for (const std::string& heading : field.headings) {
        wanted.insert(heading_key(heading));
    }
    std::vector<std::size_t> exact;
    std::vector<std::size_t> annotated;
    for (std::size_t i = 0; i < row.cells.size(); ++i) {
        const std::string key = heading_key(row.cells[i].text);
        if (wanted.contains(key)) {
            exact.push_back(i);
        } else if (wanted.contains(key.substr(0, key.find_first_of("([/")))) {
            annotated.push_back(i);
        }
    }
    if (exact.empty() || wanted.size() > 1) {  // only the user's own choice settles a tie
        exact.insert(exact.end(), annotated.begin(), annotated.end());
    }
    return exact;
}

struct HeaderCandidate {
    Sheet* sheet = nullptr;
    std::size_t row = 0;
    std::string missing;
    std::pair<std::size_t, std::size_t> likeness;  // fields found, then width
};

// The first row with all required fields, or otherwise the row that looks most like a header.
HeaderCandidate find_header(Sheet& sheet, const std::vector<SheetField>& fields) {
    HeaderCandidate best;
    for (std::size_t i = 0; i < std::min(sheet.rows.size(), kTitleRowsMax); ++i) {
        HeaderCandidate candidate{&sheet, i, "", {0, sheet.rows[i].cells.size()}};
        for (const SheetField& field : fields) {
            if (!columns_of(sheet.rows[i], field).empty()) {
                ++candidate.likeness.first;
            } else if (field.is_required) {
                add_to_list(candidate.missing, field.name);
            }
        }
        if (candidate.missing.empty()) {
            return candidate;
        }
        if (candidate.likeness > best.likeness) {
            best = candidate;
        }
    }
    return best;
}

Result<SheetTable> make_table(const HeaderCandidate& found, const std::vector<SheetField>& fields,
                              SheetLanguage say) {
    std::vector<SheetRow>& rows = found.sheet->rows;
    const auto header = rows.begin() + static_cast<std::ptrdiff_t>(found.row);
    std::string headings;
    for (const SheetCell& cell : header->cells) {
        add_to_list(headings, plain_cell(cell.text));
    }
    const std::string advice = say("; choose with --columns FIELD=HEADING among: ",
                                   "；请用 --columns 字段=列名 从下列各列中指定：") +
                               headings;
    if (!found.missing.empty()) {
        return fail(Code::kBadRequest,
                    say("no column for ", "找不到对应的列：") + found.missing + advice);
    }
    SheetTable table{{rows.begin(), header}, *header, {}, {}};
    for (const SheetField& field : fields) {
        const auto columns = columns_of(*header, field);
        if (columns.size() > 1) {
            return fail(Code::kBadRequest, say("several columns could be ", "有多列可能对应 ")
                                               .append(field.name)
                                               .append(advice));
        }
        if (!columns.empty()) {
            table.columns[field.name] = columns.front();
        }
    }
    table.rows.assign(std::make_move_iterator(header + 1), std::make_move_iterator(rows.end()));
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
                                                SheetLanguage say) {
    std::string usage = say(": --columns takes FIELD=HEADING; the fields are",
                            "：--columns 的写法是 字段=列名；可用字段：");
    for (const SheetField& field : fields) {
        usage.append(" ").append(field.name);
    }
    for (const std::string& typed : choices) {
        const std::string choice = plain_cell(typed);
        const auto field = std::find_if(fields.begin(), fields.end(), [&](const SheetField& one) {
            return choice.starts_with(one.name + "=");
        });
        if (field == fields.end()) {
            return fail(Code::kBadRequest, choice + usage);
        }
        field->headings.clear();
        if (choice.size() > field->name.size() + 1) {
            field->headings.push_back(choice.substr(field->name.size() + 1));
            field->is_required = true;
        }
    }
    return fields;
}

Result<SheetTable> find_table(std::vector<Sheet> sheets, const std::string& sheet_name,
                              const std::vector<SheetField>& fields, SheetLanguage say) {
    HeaderCandidate best;
    std::size_t complete = 0;
    std::string names;
    for (Sheet& sheet : sheets) {
        add_to_list(names, sheet.name);
        if (sheet.rows.empty() ||
            (!sheet_name.empty() && !sheet.name.empty() && sheet.name != sheet_name)) {
            continue;
        }
        const HeaderCandidate candidate = find_header(sheet, fields);
        if (candidate.missing.empty() || (complete == 0 && candidate.likeness > best.likeness)) {
            best = candidate;
        }
        complete += candidate.missing.empty() ? 1U : 0U;
    }
    if (complete > 1 || (best.sheet == nullptr && !sheet_name.empty())) {
        return fail(Code::kBadRequest,
                    say("choose a sheet with --sheet: ", "请用 --sheet 指定工作表：") + names);
    }
    if (best.sheet == nullptr) {
        return fail(Code::kBadRequest, say("the file is empty", "文件为空"));
    }
    return make_table(best, fields, say);
}

}  // namespace sanquan::cli
