// Reads the CSV of sheet.h.
#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/html_table.h"
#include "client/import/sheets/sheet.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kSeparatorSampleBytes = 64U << 10U;

// Takes one cell off `text`, up to one of `ends`. Returns nothing if its quotes do not pair up.
std::optional<std::string> take_cell(std::string_view& text, std::string_view ends) {
    std::string cell;
    const std::size_t first = text.find_first_not_of(' ');
    const bool is_quoted = first != std::string_view::npos && text[first] == '"';
    if (is_quoted) {
        text.remove_prefix(first);
        while (text.starts_with('"')) {
            const std::size_t close = text.find('"', 1);
            if (close == std::string_view::npos) {
                return std::nullopt;
            }
            cell.append(text.substr(1, close - 1));
            text.remove_prefix(close + 1);
            cell.append(text.starts_with('"') ? "\"" : "");
        }
    }
    const std::string_view rest = text.substr(0, text.find_first_of(ends));
    text.remove_prefix(rest.size());
    // A stray quote that pairs with one in a later row would swallow the rows between them.
    if (rest.find_first_not_of(' ') != std::string_view::npos &&
        cell.find_first_of("\r\n") != std::string::npos) {
        return std::nullopt;
    }
    return cell.append(rest);
}

Status split_rows(std::string_view text, char separator, Sheet& sheet, const Language& language) {
    const std::string ends = {separator, '\r', '\n'};
    std::size_t cells = 0;
    for (std::size_t number = 1; !text.empty(); ++number) {
        SheetRow row{number, {}};
        for (bool more = true; more;) {
            auto cell = take_cell(text, ends);
            if (!cell) {
                return fail(Code::kBadEncoding,
                            language.say("a quotation mark is not closed in row {0}",
                                         "引号未闭合，行号 {0}", number));
            }
            if (++cells > kSheetCellsMax) {
                return fail(Code::kTooLong, language.say("the file has too many cells; split it",
                                                         "单元格过多，请拆分文件"));
            }
            row.cells.push_back({std::move(*cell), false});
            more = text.starts_with(separator);
            text.remove_prefix(
                std::min<std::size_t>(text.starts_with("\r\n") ? 2 : 1, text.size()));
        }
        row.separators = row.cells.size() - 1;
        sheet.add(std::move(row));
    }
    return {};
}

// The separator that yields the largest block of equally wide rows.
char separator_of(std::string_view text) {
    std::pair<std::size_t, char> best{0, ','};
    for (const char separator : {'\t', ';', ',', '|'}) {
        Sheet sample;
        // The sample may end inside a quoted cell; the rows before it still count.
        [[maybe_unused]] const Status whole =
            split_rows(text.substr(0, kSeparatorSampleBytes), separator, sample, {});
        std::map<std::size_t, std::size_t> score_by_width;
        for (const SheetRow& row : sample.rows) {
            const std::size_t score = score_by_width[row.cells.size()] += row.cells.size() - 1;
            if (score > best.first) {
                best = {score, separator};
            }
        }
    }
    return best.second;
}

}  // namespace

bool is_markup_table(std::string_view text) {
    if (const std::string first = upper_cell(text.substr(0, 256));
        !first.starts_with('<') && !first.starts_with("MIME-VERSION:")) {
        return false;
    }
    const std::string start = upper_cell(text.substr(0, kSeparatorSampleBytes));
    const auto has = [&](std::string_view part) { return start.find(part) != std::string::npos; };
    const bool is_page = start.starts_with("<TABLE") || start.starts_with("<DIV") || has("<HTML") ||
                         has("<BODY") || has("<META") || has("<STYLE");
    return (is_page && has("<TABLE")) || has("SCHEMAS-MICROSOFT-COM:OFFICE:");
}

Result<Sheet> read_csv(std::string_view text, const Language& language) {
    if (is_markup_table(text)) {
        return read_html_tables(text, language);
    }
    Sheet sheet;
    const bool is_declared = text.starts_with("sep=") && text.size() > 4;
    SANQUAN_TRY(split_rows(text, is_declared ? text[4] : separator_of(text), sheet, language));
    return sheet;
}

}  // namespace sanquan::imports
