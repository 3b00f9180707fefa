// Inventories whose headings say what each value is: CSV, Excel, and a bare JSON list.
#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "client/import/catalogues/canonical_json.h"
#include "client/import/catalogues/describe.h"
#include "client/import/catalogues/forms.h"
#include "client/import/catalogues/inventory_marks.h"
#include "client/import/catalogues/repeated_rows.h"
#include "client/import/catalogues/row_files.h"
#include "client/import/catalogues/row_terms.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/column_match.h"
#include "client/import/sheets/column_values.h"
#include "client/import/sheets/date_column.h"
#include "ledger/crypto/digest.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kNamedFaultsMax = 10;
// Inventories often have both "name" and "title", so the order of a field's headings settles a tie.
constexpr TableRules kInventoryRules{.prefers_earlier_heading = true};

struct InventoryFields {
    std::vector<SheetField> fields;
    std::map<std::string, std::string> terms;  // by field

    InventoryFields() {
        for (const WordRow& row : word_rows("inventory_headings")) {
            const std::string name(row[0]);
            std::vector<std::string> headings = split(row[2], {" "});
            headings.insert(headings.begin(), {std::string(row[1]), name});
            fields.push_back({name, name == "title", std::move(headings)});
            terms[name] = row[1];
        }
    }
};

const InventoryFields& known_fields() {
    static const InventoryFields kFields;
    return kFields;
}

// A choice may also name its field by DCAT's term.
Result<std::vector<SheetField>> inventory_fields(const Reading& reading) {
    std::vector<std::string> choices = reading.options.columns;
    for (std::string& choice : choices) {
        for (const auto& [name, term] : known_fields().terms) {
            if (const std::size_t sign = choice.find('=');
                fold(choice.substr(0, sign)) == fold(term)) {
                choice.replace(0, sign, name);
            }
        }
    }
    return choose_headings(known_fields().fields, choices, reading.language);
}

RowTerms row_terms_of(const Reading& reading, const SheetTable& table,
                      const std::vector<std::string>& headings) {
    const auto by_term = [&](const std::map<std::string, std::size_t>& columns) {
        std::map<std::string, std::string> found;
        for (const auto& [field, column] : columns) {
            found[known_fields().terms.at(field)] = headings[column];
        }
        return found;
    };
    return {reading, by_term(table.columns), by_term(table.overruled)};
}

void show_columns(Reading& reading, const SheetTable& table) {
    Harvest& harvest = reading.harvest;
    const auto earlier = std::exchange(harvest.columns, report_columns(table)).unused;
    for (const std::string& heading : earlier) {  // of the other files
        if (harvest.columns.unused.size() < kMatchedColumnsMax &&
            std::ranges::count(harvest.columns.unused, heading) == 0) {
            harvest.columns.unused.push_back(heading);
        }
    }
    if (const auto used = table.columns.find("publisher"); used != table.columns.end()) {
        harvest.publisher_heading = column_name(table, used->second);
        harvest.is_publisher_listed =
            !table.guessed.contains("publisher") && !table.choices.contains("publisher");
    } else if (const auto other = table.candidates.find("publisher");
               other != table.candidates.end()) {
        harvest.publisher_heading = column_name(table, other->second);
        harvest.warnings.push_back(reading.language.say(
            "the unused column {0} may hold the publishers; if it does not, add --columns "
            "publisher=, and otherwise {1}",
            "未使用的列 {0} 可能是发布机构；如果不是，请加 --columns publisher=；如果是，请加 {1}",
            harvest.publisher_heading, columns_option(table, {*other})));
    }
}

// A blank or repeated heading gets the number of its column.
std::vector<std::string> headings_of(const SheetRow& row) {
    std::vector<std::string> headings;
    std::set<std::string> seen{""};
    for (std::size_t i = 0; i < std::min(row.cells.size(), kMatchedColumnsMax); ++i) {
        const std::string heading =
            row.cells[i].text.size() > 256 ? "" : tidy(row.cells[i].text, TextKind::kName);
        headings.push_back(seen.insert(heading).second ? heading
                                                       : heading + "#" + std::to_string(i + 1));
    }
    return headings;
}

json::value cells_of(const SheetRow& row, const std::vector<std::string>& headings) {
    json::object cells;
    for (std::size_t i = 0; i < std::min(row.cells.size(), headings.size()); ++i) {
        if (const std::string_view text = trim(row.cells[i].text); !text.empty()) {
            cells[headings[i]] = text;
        }
    }
    return cells;
}

bool was_read_differently(const SheetRow& row) {
    return std::ranges::any_of(row.cells,
                               [](const SheetCell& cell) { return cell.earlier != nullptr; });
}

class InventoryRows {
  public:
    InventoryRows(Reading& reading, const SheetTable& table)
        : reading_(reading),
          table_(table),
          headings_(headings_of(table.header)),
          earlier_headings_(headings_of(earlier_row(table.header))),
          terms_(row_terms_of(reading, table, headings_)) {
        const auto wider =
            std::ranges::count_if(table.rows, [&](const SheetRow& row) { return is_wider(row); });
        is_padded_ = 2 * wider > std::ssize(table.rows);
        for (const char* field : {"issued", "modified"}) {
            if (table.columns.contains(field)) {
                dates_.try_emplace(field, table.rows, table.columns.at(field),
                                   date_order_of(reading.options), reading.language);
            }
        }
    }

    Status read() {
        for (const SheetRow& row : table_.rows) {
            if (terms_.makes_identifiers()) {
                terms_.look_for_namesakes(cells_of(row, headings_));
            }
        }
        const RepeatedRows repeats(reading_, terms_, table_.rows.size(), [&](std::size_t i) {
            return is_sound(table_.rows[i]) ? cells_of(table_.rows[i], headings_) : json::value();
        });
        for (std::size_t i = 0; i < table_.rows.size(); ++i) {
            SANQUAN_TRY(repeats.is_joined(i) ? Status() : read_row(i, repeats));
        }
        warn_of_rows();
        return {};
    }

  private:
    [[nodiscard]] bool is_wider(const SheetRow& row) const {
        return row.separators > table_.header.separators;
    }

    // Earlier imports made identifiers of the cells as they read them, ditto marks included.
    void add_earlier_aliases(const SheetRow& row, RowAliases& aliases) const {
        const json::value earlier = cells_of(earlier_row(row), earlier_headings_);
        aliases.digest = hash(HashAlgorithm::kSha256, {canonical_json(earlier)}).hex();
        aliases.identifiers.push_back(table_.cell(row, "identifier").earlier_text());
        if (std::ranges::any_of(
                row.cells, [](const SheetCell& cell) { return is_ditto(cell.earlier_text()); })) {
            HarvestedDataset before;
            std::ignore = terms_.translate(cells_of(earlier_row(row), headings_), before);
            aliases.identifiers.push_back(before.aliases.with_address);
            std::ranges::move(before.aliases.identifiers, std::back_inserter(aliases.identifiers));
        }
    }

    [[nodiscard]] Status check_used_cell(const SheetRow& row, std::size_t column) const {
        if (column < row.cells.size() && is_ditto(row.cells[column].text)) {
            return fail(
                Code::kBadText,
                reading_.language.say("{0}: the ditto mark has no value above it; write the value",
                                      "{0}：“同上”的上方没有可取的值；请直接填写",
                                      cell_address(column, row.number)));
        }
        return check_cell(row, column, reading_.language);
    }

    // A comma too many shifts the cells after it, and could give the dataset another owner.
    [[nodiscard]] bool is_shifted(const SheetRow& row) const {
        return is_wider(row) && (!is_padded_ || row.cells.size() > table_.header.separators + 1);
    }

    [[nodiscard]] bool is_sound(const SheetRow& row) const {
        return !is_shifted(row) && std::ranges::all_of(table_.columns, [&](const auto& use) {
            return check_used_cell(row, use.second).has_value();
        });
    }

    Status read_row(std::size_t index, const RepeatedRows& repeats) {
        const SheetRow& row = table_.rows[index];
        const json::value cells = cells_of(row, headings_);
        HarvestedDataset record;
        record.place = reading_.place(row.number);
        json::value terms = terms_.translate(cells, record);
        repeats.add_files(index, terms, record);
        for (const auto& [field, dates] : dates_) {
            // The column may contradict a date that would pass by itself. Other faults get their notes later.
            const SheetCell& cell = table_.cell(row, field);
            if (is_placeholder(cell.text)) {
                continue;
            }
            if (const auto date = dates.settle(cell)) {
                terms.get_object()[field] = trim(*date);
            } else if (read_cell_date(cell.text, DateOrder::kUnknown, {})) {
                add_note(record, {field, cell.text, "", date.error().context});
                terms.get_object().erase(field);
            }
        }
        if (was_read_differently(row) || earlier_headings_ != headings_) {
            add_earlier_aliases(row, record.aliases);
        }
        if (const auto column = table_.columns.find("identifier"); column != table_.columns.end()) {
            record.aliases.cell = cell_address(column->second, row.number);
        }
        drop_faults(row, terms, record);
        if (is_shifted(row)) {
            record.left_out = reading_.language.say("more cells than headings", "单元格多于表头");
            terms = nullptr;
        }
        return reading_.add(std::move(record), cells, terms);
    }

    // A cell whose value is lost costs its field, or its row if the field says whose data it is or who may use it.
    void drop_faults(const SheetRow& row, json::value& terms, HarvestedDataset& record) {
        for (const auto& [field, column] : table_.columns) {
            const Status cell = check_used_cell(row, column);
            if (cell) {
                continue;
            }
            if (++faults_ <= kNamedFaultsMax) {
                reading_.harvest.warnings.push_back(reading_.place(0) + ": " +
                                                    cell.error().context);
            }
            if (is_among(field, {"identifier", "title", "title_en", "publisher", "parent", "access",
                                 "licence"})) {
                record.left_out = reading_.language.say("unreadable cell", "单元格无法读取");
                terms = nullptr;
                return;
            }
            terms.get_object().erase(known_fields().terms.at(field));
            if (is_among(field, {"format", "download"})) {
                terms.get_object()["distribution"] = listed_distributions(
                    label_of(term(terms, {"format"})), label_of(term(terms, {"downloadURL"})));
            }
            add_note(record, {field, cell.error().context, "",
                              reading_.language.say("unreadable cell", "单元格无法读取")});
        }
    }

    void warn_of_rows() {
        auto& warnings = reading_.harvest.warnings;
        std::size_t numbered = 0;
        for (const SheetRow& row : table_.rows) {
            const std::string_view identifier = trim(table_.cell(row, "identifier").text);
            numbered += identifier == std::to_string(numbered + 1) ? 1U : 0U;
        }
        if (numbered > 2 && numbered == table_.rows.size()) {
            warnings.push_back(reading_.language.say(
                "{0} counts the rows; if a later edition may renumber them, choose another column "
                "with --columns identifier=HEADING",
                "{0} 是连续行号；若以后可能重新编号，请用 --columns identifier=列名 另选一列",
                headings_[table_.columns.at("identifier")]));
        }
        if (const auto hidden = std::ranges::count_if(table_.rows, &SheetRow::is_hidden);
            hidden > 0) {
            warnings.push_back(reading_.language.say("hidden or filtered rows are read too: {0}",
                                                     "隐藏或被筛选掉的行也已读取，行数：{0}",
                                                     hidden));
        }
    }

    Reading& reading_;
    const SheetTable& table_;
    std::vector<std::string> headings_;
    std::vector<std::string> earlier_headings_;
    RowTerms terms_;
    std::map<std::string, DateColumn> dates_;
    bool is_padded_ = false;
    std::size_t faults_ = 0;
};

// The keys as a header, and the first records as its rows.
SheetTable table_of_records(const std::vector<std::string>& keys,
                            const std::vector<Span>& records) {
    SheetTable table;
    for (const std::string& key : keys) {
        table.header.cells.push_back({key});
    }
    for (std::size_t i = 0; i < std::min(records.size(), kSampledRowsMax); ++i) {
        const json::value record = value_of(records[i].text);
        SheetRow& row = table.rows.emplace_back();
        for (const std::string& key : keys) {
            row.cells.push_back({label_of(term(record, {key}))});
        }
    }
    return table;
}

}  // namespace

Status read_inventory(Reading& reading, std::vector<Sheet> sheets) {
    SANQUAN_TRY(reading.recognise("sheet"));
    SANQUAN_TRY_ASSIGN(const auto fields, inventory_fields(reading));
    if (std::ranges::all_of(sheets, [](const Sheet& sheet) { return sheet.rows.empty(); })) {
        return reading.refuse_form(reading.language.say("an empty table", "空表格"));
    }
    auto table = find_table(std::move(sheets), reading.options.sheet, fields, reading.language,
                            kInventoryRules);
    if (!table) {
        return reading.refuse(0, table.error().context);
    }
    show_columns(reading, *table);
    for (const std::string& warning : settle_marks(*table, reading.language)) {
        reading.harvest.warnings.push_back(reading.place(0) + ": " + warning);
    }
    return InventoryRows(reading, *table).read();
}

Status read_json_list(Reading& reading, const std::vector<Span>& records) {
    SANQUAN_TRY(reading.recognise("json-list"));
    SANQUAN_TRY_ASSIGN(const auto fields, inventory_fields(reading));
    std::set<std::string> keys;
    for (const Span& record : records) {
        for (const Span& member : spans_of(record.text)) {
            if (keys.size() < kMatchedColumnsMax &&
                !is_among(member.key, {"distribution", "accessURL"})) {  // read as in DCAT
                keys.insert(member.key);
            }
        }
    }
    if (keys.empty()) {
        return reading.refuse_form(
            reading.language.say("a JSON list without records", "不含记录的 JSON 列表"));
    }
    const std::vector<std::string> headings(keys.begin(), keys.end());
    SheetTable table = table_of_records(headings, records);
    if (const Status settled = settle_columns(table, fields, reading.language, kInventoryRules);
        !settled) {
        return reading.refuse(0, settled.error().context);
    }
    table.rows = {table.header};  // a key counts as filled even if only a later record has it
    show_columns(reading, table);
    RowTerms terms = row_terms_of(reading, table, headings);
    for (const Span& record : records) {
        if (terms.makes_identifiers()) {
            terms.look_for_namesakes(value_of(record.text));
        }
    }
    const RepeatedRows repeats(reading, terms, records.size(),
                               [&](std::size_t i) { return value_of(records[i].text); });
    for (std::size_t i = 0; i < records.size(); ++i) {
        const auto translate = [&](const json::value& row, HarvestedDataset& record) {
            json::value translated = terms.translate(row, record);
            repeats.add_files(i, translated, record);
            return translated;
        };
        if (repeats.is_joined(i)) {
            ++reading.joined;
        } else {
            SANQUAN_TRY(reading.add_spans({records[i]}, translate));
        }
    }
    return {};
}

}  // namespace sanquan::imports::forms
