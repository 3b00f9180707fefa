// Reads the .xlsx of sheet.h. pugixml expands no entities and follows no links, and nothing is unpacked to disk.
#include <zip.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <pugixml.hpp>
#include <utility>

#include "client/formats/sheets/number_format.h"
#include "client/formats/sheets/sheet.h"
#include "ledger/base/text.h"

namespace sanquan::cli {
namespace {

// BOUND: Excel's own limits, and the tags and attributes of one part, each of which costs memory.
constexpr std::size_t kWorkbookColumnsMax = 16'384;
constexpr std::size_t kFormatCodeBytesMax = 1'024;
constexpr std::ptrdiff_t kMarkupMax = 16'000'000;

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

// 28 for "AB7"; 0 without letters.
std::size_t column_number(std::string_view address) {
    std::size_t number = 0;
    for (const char c : address.substr(0, 4)) {
        if (c >= 'A' && c <= 'Z') {
            number = number * 26 + static_cast<std::size_t>(c - 'A' + 1);
        }
    }
    return number;
}

class Workbook {
  public:
    Workbook(std::string_view bytes, SheetLanguage say) : say_(say) {
        zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
        archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
        if (!archive_) {
            zip_source_free(source);
        }
    }

    Result<std::vector<Sheet>> read() {
        SANQUAN_TRY_ASSIGN(const auto book, load_part("workbook.xml"));
        SANQUAN_TRY_ASSIGN(const auto links, load_part("_rels/workbook.xml.rels"));
        counts_from_1904_ =
            element(book.document_element(), "workbookPr").attribute("date1904").as_bool();
        std::map<std::string, std::string> targets;
        for (const pugi::xml_node link : links.document_element()) {
            const std::string_view type = link.attribute("Type").value();
            const std::string target = link.attribute("Target").value();
            targets[link.attribute("Id").value()] = target;
            if (type.ends_with("/sharedStrings")) {
                SANQUAN_TRY(load_strings(target));
            } else if (type.ends_with("/styles")) {
                SANQUAN_TRY(load_formats(target));
            }
        }
        std::vector<Sheet> sheets;
        for (const pugi::xml_node entry : element(book.document_element(), "sheets")) {
            if (std::string_view(entry.attribute("state").as_string("visible")) == "visible") {
                const auto id = entry.find_attribute(
                    [](pugi::xml_attribute one) { return local_name(one.name()) == "id"; });
                SANQUAN_TRY_ASSIGN(sheets.emplace_back(), load_sheet(targets[id.value()]));
                sheets.back().name = entry.attribute("name").value();
            }
        }
        return sheets;
    }

  private:
    [[nodiscard]] auto damaged(const std::string& place) const {
        return fail(Code::kBadEncoding,
                    place + say_(": the workbook is damaged or is not an .xlsx file; save it again "
                                 "as .xlsx or CSV",
                                 "：工作簿已损坏或不是 .xlsx 格式；请重新另存为 .xlsx 或 CSV"));
    }

    [[nodiscard]] auto too_large() const {
        return fail(Code::kTooLong,
                    say_("the workbook is too large; split it", "工作簿过大，请拆分"));
    }

    Status spend(std::size_t& budget, std::size_t cost) const {
        if (cost > budget) {
            return too_large();
        }
        budget -= cost;
        return {};
    }

    Result<pugi::xml_document> load_part(const std::string& target) {
        const std::string path = target.starts_with('/') ? target.substr(1) : "xl/" + target;
        zip_stat_t entry{};
        if (!archive_ || zip_stat(archive_.get(), path.c_str(), 0, &entry) != 0) {
            return damaged(path);
        }
        SANQUAN_TRY(spend(unpacked_left_, entry.size));
        const std::unique_ptr<zip_file_t, decltype(&zip_fclose)> file(
            zip_fopen_index(archive_.get(), entry.index, 0), zip_fclose);
        std::string xml(entry.size, '\0');
        char beyond = 0;  // libzip compares the checksum only when a read meets the end
        if (!file ||
            std::cmp_not_equal(zip_fread(file.get(), xml.data(), xml.size()), xml.size()) ||
            zip_fread(file.get(), &beyond, 1) != 0) {
            return damaged(path);
        }
        if (std::count_if(xml.begin(), xml.end(), [](char c) { return c == '<' || c == '='; }) >
            kMarkupMax) {
            return too_large();
        }
        pugi::xml_document document;
        if (!document.load_buffer(
                xml.data(), xml.size(),
                pugi::parse_default | pugi::parse_ws_pcdata_single | pugi::parse_embed_pcdata)) {
            return damaged(path);
        }
        return document;
    }

    Status load_strings(const std::string& target) {
        SANQUAN_TRY_ASSIGN(const auto part, load_part(target));
        for (const pugi::xml_node item : part.document_element()) {
            SANQUAN_TRY(spend(cells_left_, 1));
            strings_.push_back(rich_text(item));
        }
        return {};
    }

    Status load_formats(const std::string& target) {
        SANQUAN_TRY_ASSIGN(const auto part, load_part(target));
        for (const pugi::xml_node format : element(part.document_element(), "numFmts")) {
            const unsigned id = format.attribute("numFmtId").as_uint();
            const std::string_view code = format.attribute("formatCode").value();
            formats_[id] = make_number_format(id, code.substr(0, kFormatCodeBytesMax));
        }
        for (const pugi::xml_node style : element(part.document_element(), "cellXfs")) {
            const unsigned id = style.attribute("numFmtId").as_uint();
            formats_.try_emplace(id, make_number_format(id, ""));
            format_of_style_.push_back(id);
        }
        return {};
    }

    Result<SheetCell> read_cell(pugi::xml_node cell) {
        const std::string_view type = cell.attribute("t").as_string("n");
        const pugi::xml_text value = element(cell, "v").text();
        if (type == "inlineStr") {
            return SheetCell{rich_text(element(cell, "is")), false};
        }
        if (*value.get() == '\0') {  // a formula without a stored result must not pass for a blank
            return SheetCell{type == "n" && !element(cell, "f").empty() ? "#N/A" : "", false};
        }
        if (type == "s") {
            if (value.as_ullong() >= strings_.size()) {
                return damaged(cell.attribute("r").value());
            }
            return SheetCell{strings_[value.as_ullong()], false};
        }
        if (type == "b") {
            return SheetCell{value.as_bool() ? "TRUE" : "FALSE", false};
        }
        if (type != "n") {
            return SheetCell{value.get(), false};
        }
        const unsigned style = cell.attribute("s").as_uint();
        return make_number_cell(
            value.get(), formats_[style < format_of_style_.size() ? format_of_style_[style] : 0],
            counts_from_1904_);
    }

    Result<Sheet> load_sheet(const std::string& target) {
        SANQUAN_TRY_ASSIGN(const auto part, load_part(target));
        Sheet sheet;
        std::size_t number = 0;
        for (const pugi::xml_node stored : element(part.document_element(), "sheetData")) {
            number = stored.attribute("r").as_ullong(number + 1);
            SheetRow row{number, {}};
            std::size_t column = 0;
            for (const pugi::xml_node node : stored) {
                const std::size_t named = column_number(node.attribute("r").value());
                column = named == 0 ? column + 1 : named;
                SANQUAN_TRY_ASSIGN(auto cell, read_cell(node));
                if (column > kWorkbookColumnsMax || column <= row.cells.size() ||
                    !check_utf8(cell.text)) {
                    return damaged(target);
                }
                if (!cell.text.empty()) {
                    SANQUAN_TRY(spend(cells_left_, column - row.cells.size()));
                    SANQUAN_TRY(spend(text_left_, cell.text.size()));
                    row.cells.resize(column);
                    row.cells.back() = std::move(cell);
                }
            }
            sheet.add(std::move(row));
        }
        return sheet;
    }

    SheetLanguage say_;
    std::unique_ptr<zip_t, decltype(&zip_discard)> archive_{nullptr, zip_discard};
    std::vector<std::string> strings_;
    std::map<unsigned, NumberFormat> formats_;
    std::vector<unsigned> format_of_style_;
    bool counts_from_1904_ = false;
    std::size_t unpacked_left_ = kSheetUnpackedBytesMax;
    std::size_t text_left_ = kSheetUnpackedBytesMax;  // many cells can repeat one long string
    std::size_t cells_left_ = kSheetCellsMax;
};

}  // namespace

Result<std::vector<Sheet>> read_workbook(std::string_view bytes, SheetLanguage say) {
    return Workbook(bytes, say).read();
}

}  // namespace sanquan::cli
