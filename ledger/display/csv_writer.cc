#include "ledger/display/csv_writer.h"

#include <algorithm>
#include <array>

namespace sanquan {
namespace {

constexpr std::size_t kShownDigits = 11;
constexpr auto kFormulaStarts =
    std::to_array<std::string_view>({"=", "+", "-", "@", "\t", "\r", "\n", "＝", "＋", "－", "＠"});

// SECURITY: a spreadsheet would run such a text as a formula.
bool begins_like_formula(std::string_view text) {
    text.remove_prefix(std::min(text.size(), text.find_first_not_of(' ')));
    return std::ranges::any_of(kFormulaStarts,
                               [&](std::string_view start) { return text.starts_with(start); });
}

bool would_lose_digits(std::string_view text) {
    return (text.size() > kShownDigits || (text.size() > 1 && text.front() == '0')) &&
           std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

bool is_control(char c) { return static_cast<unsigned char>(c) < ' '; }

enum class CsvControls { kBlanked, kKept };

void append_cell(std::string& out, std::string_view text, CsvDigits digits, CsvControls controls) {
    const bool is_guarded =
        begins_like_formula(text) || (digits == CsvDigits::kText && would_lose_digits(text));
    if (!is_guarded && std::ranges::none_of(text, [](char c) {
            return c == ',' || c == '"' || c == ';' || is_control(c);
        })) {
        out.append(text);
        return;
    }
    out.append(is_guarded ? "\"'" : "\"");
    for (const char c : text) {
        const bool is_blanked = controls == CsvControls::kBlanked && is_control(c) && c != '\n';
        out.append(c == '"' ? 2 : 1, is_blanked ? ' ' : c);
    }
    out.push_back('"');
}

}  // namespace

// SECURITY: these cells are also printed on terminals, which obey control characters.
void append_csv_cell(std::string& out, std::string_view text, CsvDigits digits) {
    append_cell(out, text, digits, CsvControls::kBlanked);
}

std::string csv_row(const std::vector<std::string>& cells) {
    std::string line;
    for (const std::string& cell : cells) {
        line.append(&cell == cells.data() ? "" : ",");
        append_cell(line, cell, CsvDigits::kNumber, CsvControls::kKept);
    }
    return line + "\r\n";
}

}  // namespace sanquan
