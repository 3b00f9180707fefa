// Inventories whose headings say what each value is: CSV, Excel, and a bare JSON list.
#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "client/formats/catalogues/describe.h"
#include "client/formats/catalogues/forms.h"
#include "client/formats/sheets/cell_values.h"
#include "client/formats/sheets/columns.h"
#include "ledger/display/word_tables.h"

namespace sanquan::cli::forms {
namespace {

constexpr std::size_t kHeadingsMax = 1'000;
constexpr std::size_t kRowsAboveHeaderMax = 100;

struct InventoryField {
    std::string name;
    std::string term;
    std::string headings;  // besides the two above; the earlier one wins
};

const std::vector<InventoryField>& known_fields() {
    static const auto kFields = [] {
        std::vector<InventoryField> fields;
        for (const WordRow& row : word_rows("inventory_headings")) {
            fields.push_back({std::string(row[0]), std::string(row[1]), std::string(row[2])});
        }
        return fields;
    }();
    return kFields;
}

// Under any other heading, such as 是否涉密, "yes" may mean the opposite.
bool asks_whether_public(const std::string& heading) {
    static const auto kQuestions = word_rows("access_questions");
    return std::ranges::any_of(kQuestions,
                               [&](const WordRow& row) { return is_among(heading, {row[0]}); });
}

// For each of known_fields(), its heading or "".
using Matches = std::vector<std::string>;

Result<std::vector<SheetField>> inventory_fields(const Reading& reading) {
    std::vector<SheetField> fields;
    fields.reserve(known_fields().size());
    for (const InventoryField& field : known_fields()) {
        fields.push_back({field.name, field.name == "title",
                          split(field.term + " " + field.name + " " + field.headings, {" "})});
    }
    std::vector<std::string> choices = reading.options.columns;
    for (std::string& choice : choices) {
        for (const InventoryField& field : known_fields()) {
            if (const std::size_t sign = choice.find('=');
                fold(choice.substr(0, sign)) == fold(field.term)) {
                choice.replace(0, sign, field.name);
            }
        }
    }
    return choose_headings(std::move(fields), choices, reading.say);
}

// Inventories often have both "name" and "title", so the order of a field's headings settles a tie.
Matches match_headings(const std::vector<SheetField>& fields,
                       const std::vector<std::string>& headings) {
    std::map<std::string, std::string> by_key;
    for (const char* note : {"", "(["}) {
        for (const std::string& heading : headings) {
            const std::string plain = plain_cell(heading);
            by_key.emplace(fold(plain.substr(0, plain.find_first_of(note))), heading);
        }
    }
    Matches matches(fields.size());
    for (std::size_t i = 0; i < matches.size(); ++i) {
        for (const std::string& wanted : fields[i].headings) {
            if (const auto found = by_key.find(fold(wanted));
                matches[i].empty() && found != by_key.end()) {
                matches[i] = found->second;
            }
        }
    }
    return matches;
}

Result<Matches> settle_columns(Reading& reading, const std::vector<SheetField>& fields,
                               const std::vector<std::string>& headings) {
    Matches matches = match_headings(fields, headings);
    std::string all;
    for (const std::string& heading : headings) {
        all += all.size() + heading.size() > 600
                   ? ""
                   : std::string(all.empty() ? "" : ", ").append(heading);
    }
    reading.harvest.columns.clear();
    for (std::size_t i = 0; i < matches.size(); ++i) {
        if (!matches[i].empty()) {
            reading.harvest.columns.emplace_back(fields[i].name, matches[i]);
        } else if (fields[i].is_required) {
            SANQUAN_TRY(reading.refuse_form(
                reading
                    .say("a table that lacks a column (give --columns ",
                         "缺少所需列的表格（请指定 --columns ")
                    .append(fields[i].name)
                    .append(reading.say("=HEADING; it has: ", "=列名；现有列："))
                    .append(all)
                    .append(reading.say(")", "）"))));
        }
    }
    return matches;
}

json::value inventory_terms(const json::value& row, const Matches& matches,
                            HarvestedDataset& record, const Reading& reading) {
    json::object terms{{"distribution", term(row, {"distribution"})},
                       {"accessURL", term(row, {"accessURL"})}};
    for (std::size_t i = 0; i < matches.size(); ++i) {
        terms[known_fields()[i].term] =
            matches[i].empty() ? json::value() : term(row, {matches[i]});
        if (asks_whether_public(matches[i])) {
            json::value& answer = terms[known_fields()[i].term];
            if (const std::string word = label_of(answer); is_among(word, {"是", "否"})) {
                answer = word == "是" ? "public" : "non-public";
            }
        }
    }
    if (matches.front().empty()) {
        std::string path;
        for (const char* part : {"parent", "publisher", "title"}) {
            path.append(path.empty() ? "" : "/")
                .append(tidy(label_of(terms[part]), TextKind::kName));
        }
        terms["identifier"] = composed(path);
        add_note(record, {"identifier", "", path,
                          reading.say("made of publisher and title", "由发布机构和名称生成")});
    }
    if (!terms["title_en"].is_null()) {
        terms["title"] = json::object{{"und", terms["title"]}, {"en", terms["title_en"]}};
    }
    if (terms["title"].is_null()) {
        record.left_out = reading.say("no title", "缺少名称");
    }
    if (!terms["parent"].is_null()) {
        const json::value name = terms["publisher"].is_null()
                                     ? json::value(reading.options.publisher)
                                     : terms["publisher"];
        terms["publisher"] = json::object{{"name", name}, {"subOrganizationOf", terms["parent"]}};
    }
    return terms;
}

// A blank or repeated heading gets the number of its column.
std::vector<std::string> headings_of(const SheetRow& row) {
    std::vector<std::string> headings;
    std::set<std::string> seen{""};
    for (std::size_t i = 0; i < std::min(row.cells.size(), kHeadingsMax); ++i) {
        const std::string heading =
            row.cells[i].text.size() > 256 ? "" : tidy(row.cells[i].text, TextKind::kName);
        headings.push_back(seen.insert(heading).second ? heading
                                                       : heading + "#" + std::to_string(i + 1));
    }
    return headings;
}

struct Header {
    const Sheet* sheet = nullptr;
    std::size_t row = 0;
    std::size_t matched = 0;
};

Header best_header(const Sheet& sheet, const std::vector<SheetField>& fields) {
    Header best{&sheet, 0, 0};
    for (std::size_t row = 0; row < std::min(sheet.rows.size(), kRowsAboveHeaderMax); ++row) {
        const Matches matches = match_headings(fields, headings_of(sheet.rows[row]));
        if (const std::size_t matched =
                matches.size() - static_cast<std::size_t>(std::ranges::count(matches, ""));
            matched > best.matched) {
            best = {&sheet, row, matched};
        }
    }
    return best;
}

Status read_rows(Reading& reading, const Header& header, const std::vector<SheetField>& fields) {
    const SheetRow& top = header.sheet->rows[header.row];
    const auto headings = headings_of(top);
    SANQUAN_TRY_ASSIGN(const Matches matches, settle_columns(reading, fields, headings));
    const auto rows = std::span(header.sheet->rows).subspan(header.row + 1);
    const auto is_wider = [&](const SheetRow& row) { return row.separators > top.separators; };
    const bool is_padded =
        2 * static_cast<std::size_t>(std::ranges::count_if(rows, is_wider)) > rows.size();
    std::size_t numbered = 0;
    for (const SheetRow& row : rows) {
        if (std::ranges::equal(row.cells, top.cells, {}, &SheetCell::text, &SheetCell::text)) {
            continue;
        }
        json::value cells = json::object();
        for (std::size_t i = 0; i < std::min(row.cells.size(), headings.size()); ++i) {
            if (const std::string_view text = trim(row.cells[i].text); !text.empty()) {
                cells.get_object()[headings[i]] = text;
            }
        }
        HarvestedDataset record;
        record.place = reading.place(row.number);
        json::value terms = inventory_terms(cells, matches, record, reading);
        numbered += label_of(term(terms, {"identifier"})) == std::to_string(numbered + 1) ? 1U : 0U;
        // A comma too many shifts the cells after it, and could give the dataset another owner.
        if (is_wider(row) && (!is_padded || row.cells.size() > top.separators + 1)) {
            record.left_out = reading.say("more cells than headings", "单元格多于表头");
            terms = nullptr;
        }
        SANQUAN_TRY(reading.add(std::move(record), cells, terms));
    }
    if (numbered > 2 && numbered == rows.size()) {
        reading.harvest.warnings.push_back(
            matches.front() +
            reading.say(
                " counts the rows; if a later edition may renumber them, choose another column "
                "with --columns identifier=HEADING",
                " 是连续行号；若以后可能重新编号，请用 --columns identifier=列名 另选一列"));
    }
    return {};
}

}  // namespace

Status read_inventory(Reading& reading, std::vector<Sheet> sheets) {
    SANQUAN_TRY(reading.recognise("sheet"));
    SANQUAN_TRY_ASSIGN(const auto fields, inventory_fields(reading));
    std::erase_if(sheets, [](const Sheet& sheet) { return sheet.rows.empty(); });
    if (sheets.empty()) {
        return reading.refuse_form(reading.say("an empty table", "空表格"));
    }
    Header best;
    std::size_t tables = 0;
    std::string names;
    for (const Sheet& sheet : sheets) {
        names.append(names.empty() ? "" : ", ").append(sheet.name);
        if (sheet.name.empty() || is_among(reading.options.sheet, {"", sheet.name})) {
            const Header header = best_header(sheet, fields);
            tables += header.matched > 1 ? 1 : 0;
            best = best.sheet == nullptr || header.matched > best.matched ? header : best;
        }
    }
    if (best.sheet == nullptr || tables > 1) {
        return reading.refuse(
            0, reading.say("choose a sheet with --sheet: ", "请用 --sheet 指定工作表：") + names);
    }
    return read_rows(reading, best, fields);
}

Status read_json_list(Reading& reading, const std::vector<Span>& records) {
    SANQUAN_TRY(reading.recognise("json-list"));
    SANQUAN_TRY_ASSIGN(const auto fields, inventory_fields(reading));
    std::set<std::string> keys;
    for (const Span& record : records) {
        for (const Span& member : spans_of(record.text)) {
            if (keys.size() < kHeadingsMax) {
                keys.insert(member.key);
            }
        }
    }
    if (keys.empty()) {
        return reading.refuse_form(
            reading.say("a JSON list without records", "不含记录的 JSON 列表"));
    }
    SANQUAN_TRY_ASSIGN(const Matches matches,
                       settle_columns(reading, fields, {keys.begin(), keys.end()}));
    return reading.add_spans(records, [&](const json::value& row, HarvestedDataset& record) {
        return inventory_terms(row, matches, record, reading);
    });
}

}  // namespace sanquan::cli::forms
