#include "client/inspect/rows/dialect.h"

#include <algorithm>
#include <vector>

namespace sanquan::inspect {
namespace {

// BOUND: the text that is judged. Its last line may be cut, and is then left out.
constexpr std::size_t kDialectSampleBytes = 64U << 10U;

std::vector<std::string_view> sampled_lines(std::string_view text) {
    if (text.size() >= kDialectSampleBytes) {
        text = text.substr(
            0, std::min(text.rfind('\n', kDialectSampleBytes - 1), kDialectSampleBytes));
    }
    std::vector<std::string_view> lines;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
        if (!line.empty()) {
            lines.push_back(line);
        }
        text.remove_prefix(std::min(line.size() + 1, text.size()));
    }
    return lines;
}

}  // namespace

// One column may hold lists. Their mark is then missing from its heading and from half of its values.
char guess_delimiter(std::string_view text, char likeliest) {
    const auto is_split = [&](std::string_view line) {
        return line.find(likeliest) != std::string_view::npos;
    };
    if (likeliest != ';' && likeliest != '|') {
        return likeliest;
    }
    const auto lines = sampled_lines(text);
    const auto split = std::ranges::count_if(lines, is_split);
    // Below many titles, the rows of a short table stand together.
    const auto first = std::ranges::find_if(lines, is_split);
    const bool is_block = split > 1 && std::all_of(first, first + split, is_split);
    const bool has_quotes = text.substr(0, kDialectSampleBytes).find('"') != std::string_view::npos;
    return first != lines.begin() && !is_block && !has_quotes && 2 * split < std::ssize(lines)
               ? '\t'
               : likeliest;
}

// Tab-separated text is often written without quoting. Each line is then a whole row, although a quotation mark is left open.
bool guess_quoting(std::string_view text, char delimiter) {
    if (delimiter != '\t') {
        return true;
    }
    const auto lines = sampled_lines(text);
    const auto tabs = lines.empty() ? 0 : std::ranges::count(lines.front(), '\t');
    const auto is_whole = [&](std::string_view line) {
        return std::ranges::count(line, '\t') == tabs;
    };
    const auto is_open = [](std::string_view line) {
        return std::ranges::count(line, '"') % 2 == 1 &&
               (line.starts_with('"') || line.find("\t\"") != std::string_view::npos);
    };
    return tabs == 0 || !std::ranges::all_of(lines, is_whole) ||
           std::ranges::none_of(lines, is_open);
}

bool is_sql_dump(std::string_view text) {
    const auto is_statement = [](std::string_view line) {
        return line.starts_with("CREATE TABLE ") || line.starts_with("INSERT INTO ") ||
               line.starts_with("create table ") || line.starts_with("insert into ");
    };
    const auto lines = sampled_lines(text);
    return std::ranges::any_of(lines, is_statement) &&
           (is_statement(lines.front()) || lines.front().starts_with("--") ||
            lines.front().starts_with("/*") || lines.front().ends_with(';'));
}

}  // namespace sanquan::inspect
