#include "client/import/sheets/cell_faults.h"

#include <algorithm>
#include <array>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/heading_parts.h"
#include "ledger/display/word_tables.h"

namespace sanquan::imports {
namespace {

struct FaultWords {
    std::string_view mark;  // its beginning
    const char* english;
    const char* chinese;
};

constexpr std::array<FaultWords, 7> kFaultWords = {{
    {kNotCalculatedMark,
     "its formula was never calculated; open the file in Excel or WPS, recalculate it and save it",
     "公式尚未计算；请用 Excel 或 WPS 打开文件，重新计算后保存"},
    {kHiddenMark, "its number format hides the value; format the cell as General",
     "数字格式隐藏了该值；请将单元格格式设为“常规”"},
    {"#SCALED(",
     "its number format shows the value in thousands or millions; format the cell as General, and "
     "check the heading's unit",
     "数字格式将数值按千、万或百万缩小显示；请将单元格格式设为“常规”，并核对表头的单位"},
    {"#MERGED(",
     "it is merged over several rows, so the amount may be their total; unmerge it, and give each "
     "row its own amount",
     "该单元格跨行合并，金额可能是各行的合计；请取消合并，并逐行填写金额"},
    {"#ROUNDED(", "it holds more decimals than it shows; round the value, or show all its decimals",
     "实际小数位数多于显示的位数；请将数值取整，或显示全部小数"},
    {"#RESHAPED(",
     "its number format shows other digits than it holds; format the cell as General, and check "
     "the value",
     "数字格式显示的数字与实际数值不同；请将单元格格式设为“常规”，并核对数值"},
    {"###", "it was saved from a column that was too narrow; enter the value again",
     "保存时列宽不足，数值已丢失；请重新填写"},
}};

constexpr FaultWords kErrorValueWords = {"", "its formula failed; correct it, or enter the value",
                                         "公式出错；请更正公式，或直接填写数值"};
constexpr std::array<std::string_view, 14> kErrorValues = {
    "#N/A",    "#DIV/0!", "#NAME?",  "#NULL!",    "#NUM!",     "#REF!",     "#VALUE!",
    "#SPILL!", "#CALC!",  "#FIELD!", "#BLOCKED!", "#CONNECT!", "#UNKNOWN!", "#GETTING_DATA"};

const FaultWords* fault_of(const SheetCell& cell) {
    if (cell.text.find('#') == std::string::npos) {
        return nullptr;
    }
    const std::string text = plain_cell(cell.text);
    if (std::ranges::find(kErrorValues, text) != kErrorValues.end()) {
        return &kErrorValueWords;
    }
    const bool is_mark = text.ends_with('!') || text.find_first_not_of('#') == std::string::npos;
    for (const FaultWords& fault : kFaultWords) {
        if (is_mark && text.starts_with(fault.mark)) {
            return &fault;
        }
    }
    return nullptr;
}

std::string mark_around(std::string_view name, std::string_view value) {
    return std::string("#").append(name).append("(").append(value).append(")!");
}

}  // namespace

std::string scaled_mark(std::string_view stored) { return mark_around("SCALED", stored); }

std::string cell_address(std::size_t column, std::size_t row_number) {
    std::string letters;
    for (std::size_t left = column + 1; left > 0; left = (left - 1) / 26) {
        letters.insert(letters.begin(), static_cast<char>('A' + (left - 1) % 26));
    }
    return letters + std::to_string(row_number);
}

Status check_cell(const SheetRow& row, std::size_t column, const Language& language) {
    const FaultWords* fault = column < row.cells.size() ? fault_of(row.cells[column]) : nullptr;
    if (fault == nullptr) {
        return {};
    }
    return fail(Code::kBadText,
                language.say("cell {0}: {1}", "单元格 {0}：{1}", cell_address(column, row.number),
                             language.say(fault->english, fault->chinese)));
}

void mark_doubtful_amounts(std::span<SheetRow> rows, std::size_t column) {
    for (SheetRow& row : rows) {
        if (column >= row.cells.size()) {
            continue;
        }
        SheetCell& cell = row.cells[column];
        if (cell.doubt != AmountDoubt::kNone && fault_of(cell) == nullptr) {
            const char* shown = cell.doubt == AmountDoubt::kRounded ? "ROUNDED" : "RESHAPED";
            cell.show(
                mark_around(cell.doubt == AmountDoubt::kMerged ? "MERGED" : shown, cell.text));
        }
    }
}

bool is_placeholder(std::string_view text) {
    constexpr std::size_t kPlaceholderBytesMax = 24;
    static const auto kWords = word_rows("placeholders");
    const std::string word = text.size() > kPlaceholderBytesMax ? "" : simplified_cell(text);
    const bool is_stroke =
        word.find_first_not_of("-/\\") == std::string::npos || word == "—" || word == "——";
    return !word.empty() && (is_stroke || std::ranges::any_of(kWords, [&](const WordRow& row) {
                                 return row[0] == word;
                             }));
}

bool is_rounded_code(std::string_view text) {
    constexpr std::size_t kSpreadsheetDigits = 15;
    const std::string code = upper_cell(text);
    const std::size_t sign = code.find_first_not_of(kCellDigits);
    if (sign == std::string::npos) {
        return code.size() > kSpreadsheetDigits &&
               code.find_first_not_of('0', kSpreadsheetDigits) == std::string::npos;
    }
    // 5E17 may be a code in hexadecimal, so a decimal sign or a plus is needed.
    std::string signs = code;
    std::erase_if(signs, [](char c) { return c >= '0' && c <= '9'; });
    std::ranges::replace(signs, ',', '.');
    return sign == 1 && code.back() != signs.back() &&
           (signs == ".E+" || signs == "E+" || (signs == ".E" && code[2] != 'E'));
}

const char* rounded_code_advice(const Language& language) {
    return language.say(
        "looks rounded by a spreadsheet, and cannot be changed later; format the column as text "
        "and enter it again",
        "疑似被表格软件舍入，登记后无法更改；请将此列设为文本格式后重新填写");
}

}  // namespace sanquan::imports
