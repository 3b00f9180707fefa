// Reads the .xlsx of sheet.h.
#include <map>
#include <pugixml.hpp>
#include <sstream>
#include <utility>

#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_ranges.h"
#include "client/import/sheets/cell_styles.h"
#include "client/import/sheets/number_format.h"
#include "client/import/sheets/sheet.h"
#include "client/import/sheets/workbook_package.h"
#include "client/import/sheets/workbook_rest.h"
#include "ledger/base/text.h"

namespace sanquan::imports {
namespace {

// BOUND: Excel's own limit.
constexpr std::size_t kWorkbookColumnsMax = 16'384;

// Programs choose their own namespace prefixes.
std::string_view local_name(std::string_view name) { return name.substr(name.find(':') + 1); }

pugi::xml_node element(pugi::xml_node parent, std::string_view name) {
    return parent.find_child(
        [&](pugi::xml_node child) { return local_name(child.name()) == name; });
}

// Joins formatted runs and leaves out phonetic guides.
std::string rich_text(pugi::xml_node item) {
    std::string text = element(item, "t").child_value();
    for (const pugi::xml_node run : item) {
        if (local_name(run.name()) == "r") {
            text += element(run, "t").child_value();
        }
    }
    return text;
}

// Libraries that cannot calculate store 0 as each result, and ask the next program to recalculate.
bool awaits_calculation(pugi::xml_node settings) {
    return settings.attribute("fullCalcOnLoad").as_bool() ||
           !settings.attribute("calcCompleted").as_bool(true);
}

class Workbook {
  public:
    Workbook(std::string_view bytes, const Language& language)
        : package_(bytes, language), budget_(language) {}

    Result<std::vector<Sheet>> read(HiddenSheets hidden) {
        SANQUAN_TRY_ASSIGN(const std::string path, main_part());
        SANQUAN_TRY_ASSIGN(const auto part, package_.load(path, budget_));
        SANQUAN_TRY_ASSIGN(const auto links, package_.load_links(path, budget_));
        const pugi::xml_node book = part.document_element();
        counts_from_1904_ = element(book, "workbookPr").attribute("date1904").as_bool();
        awaits_calculation_ = awaits_calculation(element(book, "calcPr"));
        std::map<std::string, std::string> paths;
        for (const PartLink& link : links) {
            paths[link.id] = link.path;
            if (link.type.ends_with("/sharedStrings")) {
                SANQUAN_TRY(load_strings(link.path));
            } else if (link.type.ends_with("/styles")) {
                SANQUAN_TRY(load_formats(link.path));
            }
        }
        std::vector<Sheet> sheets;
        for (const pugi::xml_node entry : element(book, "sheets")) {
            // An old macro module is listed as a hidden sheet, but has no part.
            const auto id = entry.find_attribute(
                [](pugi::xml_attribute one) { return local_name(one.name()) == "id"; });
            if (std::string_view(entry.attribute("state").as_string("visible")) == "visible" ||
                (hidden == HiddenSheets::kRead && paths.contains(id.value()))) {
                SANQUAN_TRY_ASSIGN(sheets.emplace_back(), load_sheet(paths[id.value()]));
                sheets.back().name = entry.attribute("name").value();
            }
        }
        return sheets;
    }

    WorkbookRest take_rest() {
        for (std::size_t i = 0; i < strings_.size(); ++i) {
            if (!is_string_used_[i]) {
                rest_.text.append(strings_[i]).append("\n");
            }
        }
        return std::move(rest_);
    }

  private:
    Result<pugi::xml_document> take_part(const std::string& path) {
        auto part = package_.load(path, budget_);
        if (part) {
            rest_.read_parts.insert(package_.index_of(path));
        }
        return part;
    }

    Result<std::string> main_part() {
        if (package_.has("_rels/.rels")) {
            SANQUAN_TRY_ASSIGN(const auto links, package_.load_links("", budget_));
            for (const PartLink& link : links) {
                if (link.type.ends_with("/officeDocument")) {
                    return link.path;
                }
            }
        }
        return "xl/workbook.xml";
    }

    Status load_strings(const std::string& path) {
        SANQUAN_TRY_ASSIGN(const auto part, take_part(path));
        for (const pugi::xml_node item : part.document_element()) {
            SANQUAN_TRY(budget_.spend_cells(1));
            strings_.push_back(rich_text(item));
            is_string_used_.push_back(false);
        }
        return {};
    }

    Status load_formats(const std::string& path) {
        SANQUAN_TRY_ASSIGN(const auto part, take_part(path));
        for (const pugi::xml_node format : element(part.document_element(), "numFmts")) {
            SANQUAN_TRY(styles_.add_format(format.attribute("numFmtId").as_uint(),
                                           format.attribute("formatCode").value(), budget_));
        }
        for (const pugi::xml_node style : element(part.document_element(), "cellXfs")) {
            SANQUAN_TRY(styles_.add_style(style.attribute("numFmtId").as_uint(), budget_));
        }
        return {};
    }

    Result<SheetCell> read_value(pugi::xml_node cell) {
        const std::string_view type = cell.attribute("t").as_string("n");
        const pugi::xml_text value = element(cell, "v").text();
        const NumberFormat& format = styles_.format_of(cell.attribute("s").as_uint());
        if (type == "inlineStr") {
            return make_text_cell(rich_text(element(cell, "is")), format);
        }
        if (*value.get() == '\0') {
            return SheetCell{type == "n" && !element(cell, "f").empty() ? "#N/A" : ""};
        }
        if (type == "s") {
            if (value.as_ullong() >= strings_.size()) {
                return package_.damaged(cell.attribute("r").value());
            }
            is_string_used_[value.as_ullong()] = true;
            return make_text_cell(strings_[value.as_ullong()], format);
        }
        if (type == "b") {
            return SheetCell{value.as_bool() ? "TRUE" : "FALSE"};
        }
        if (type == "n") {
            return make_number_cell(value.get(), format, counts_from_1904_);
        }
        return type == "str" ? make_text_cell(value.get(), format) : SheetCell{value.get()};
    }

    // Only a formula that yields text can have an empty result.
    Result<SheetCell> read_cell(pugi::xml_node node, bool is_stale) {
        SANQUAN_TRY_ASSIGN(SheetCell cell, read_value(node));
        const pugi::xml_node formula = element(node, "f");
        if (formula.empty()) {
            return cell;
        }
        const std::string_view type = node.attribute("t").value();
        const pugi::xml_node value = element(node, type == "inlineStr" ? "is" : "v");
        const bool is_text = type == "str" || type == "inlineStr";
        if (is_stale || value.empty() || (!is_text && *value.text().get() == '\0')) {
            cell.show(std::string(kNotCalculatedMark));
            if (std::string_view(formula.attribute("t").value()) == "array") {
                stale_arrays_.push_back(parse_cell_range(formula.attribute("ref").value()));
            }
        }
        return cell;
    }

    Status read_row(pugi::xml_node stored, bool is_stale, SheetRow& row) {
        row.is_hidden = stored.attribute("hidden").as_bool();
        std::size_t column = 0;
        for (const pugi::xml_node node : stored) {
            const std::size_t named = column_in_address(node.attribute("r").value());
            column = named == 0 ? column + 1 : named;
            SANQUAN_TRY_ASSIGN(auto cell, read_cell(node, is_stale));
            if (column > kWorkbookColumnsMax || column <= row.cells.size() ||
                !check_utf8(cell.text)) {
                return package_.damaged(cell_address(column - 1, row.number));
            }
            if (!cell.text.empty()) {
                SANQUAN_TRY(budget_.spend_cells(column - row.cells.size()));
                SANQUAN_TRY(budget_.spend_text(cell.text.size() + cell.earlier_text().size()));
                row.cells.resize(column);
                row.cells.back() = std::move(cell);
            }
        }
        return {};
    }

    Result<Sheet> load_sheet(const std::string& path) {
        SANQUAN_TRY_ASSIGN(const auto part, take_part(path));
        const pugi::xml_node root = part.document_element();
        const bool is_stale =
            awaits_calculation_ || awaits_calculation(element(root, "sheetCalcPr"));
        Sheet sheet;
        std::size_t number = 0;
        for (const pugi::xml_node stored : element(root, "sheetData")) {
            number = stored.attribute("r").as_ullong(number + 1);
            SheetRow row{number, {}};
            SANQUAN_TRY(read_row(stored, is_stale, row));
            sheet.add(std::move(row));
        }
        SANQUAN_TRY(
            cover_ranges(sheet, std::exchange(stale_arrays_, {}), kNotCalculatedMark, budget_));
        std::vector<CellRange> merges;
        for (const pugi::xml_node merge : element(root, "mergeCells")) {
            SANQUAN_TRY(budget_.spend_text(sizeof(CellRange)));
            merges.push_back(parse_cell_range(merge.attribute("ref").value()));
        }
        SANQUAN_TRY(fill_merged_cells(sheet, merges, budget_));
        std::ostringstream beside_cells;
        for (const char* name : {"headerFooter", "autoFilter", "dataValidations"}) {
            element(root, name).print(beside_cells, "", pugi::format_raw);
        }
        rest_.text += beside_cells.str();
        return sheet;
    }

    WorkbookPackage package_;
    WorkbookBudget budget_;
    std::vector<std::string> strings_;
    std::vector<bool> is_string_used_;
    WorkbookRest rest_;
    CellStyles styles_;
    std::vector<CellRange> stale_arrays_;  // only the first cell of an array formula holds it
    bool counts_from_1904_ = false;
    bool awaits_calculation_ = false;
};

}  // namespace

Result<std::vector<Sheet>> read_workbook(std::string_view bytes, const Language& language,
                                         HiddenSheets hidden) {
    return Workbook(bytes, language).read(hidden);
}

Result<std::vector<Sheet>> read_whole_workbook(std::string_view bytes, const Language& language,
                                               WorkbookRest& rest) {
    Workbook workbook(bytes, language);
    auto sheets = workbook.read(HiddenSheets::kRead);
    rest = workbook.take_rest();
    return sheets;
}

}  // namespace sanquan::imports
