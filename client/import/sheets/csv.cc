// Reads the CSV of sheet.h.
#include <algorithm>
#include <map>
#include <utility>

#include "client/import/sheets/cell_values.h"
#include "client/import/sheets/csv_rows.h"
#include "client/import/sheets/html_table.h"
#include "client/import/sheets/sheet.h"

namespace sanquan::imports {
namespace {

constexpr std::size_t kSeparatorSampleBytes = 64U << 10U;

Status split_rows(std::string_view text, char separator, Sheet& sheet, const Language& language) {
    CsvRows rows(separator, kSheetCellsMax);
    std::size_t cells = 0;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const CsvStep step = rows.take(text, /*is_whole=*/true);
        if (step == CsvStep::kOpenQuote) {
            return fail(Code::kBadEncoding,
                        language.say("a quotation mark is not closed in row {0}",
                                     "引号未闭合，行号 {0}", number));
        }
        cells += rows.cells().size();
        if (step == CsvStep::kTooWide || cells > kSheetCellsMax) {
            return fail(Code::kTooLong, language.say("the file has too many cells; split it",
                                                     "单元格过多，请拆分文件"));
        }
        SheetRow row{number, {}, rows.cells().size() - 1};
        for (const std::string_view cell : rows.cells()) {
            row.cells.push_back({std::string(cell), false});
        }
        sheet.add(std::move(row));
    }
    return {};
}

struct SeparatorFit {
    char separator = ',';
    std::size_t score = 0;  // the separators in the largest block of equally wide rows
    std::size_t rows = 0;
    std::size_t even_rows = 0;
    std::size_t split_rows = 0;
};

SeparatorFit fit_of_separator(std::string_view sample, char separator) {
    SeparatorFit fit{separator};
    std::map<std::size_t, std::size_t> score_by_width;
    std::map<std::size_t, std::size_t> rows_by_width;
    // The sample may end inside a quoted cell; the rows before it still count.
    CsvRows rows(separator, kSheetCellsMax);
    while (!sample.empty() && rows.take(sample, /*is_whole=*/true) == CsvStep::kDone) {
        const auto cells = rows.cells();
        std::size_t width = cells.size();
        while (width > 1 && plain_cell(cells[width - 1]).empty()) {
            --width;
        }
        if (width > 1) {
            fit.score = std::max(fit.score, score_by_width[width] += width - 1);
            fit.even_rows = std::max(fit.even_rows, ++rows_by_width[cells.size()]);
        }
        ++fit.rows;
        fit.split_rows += cells.size() > 1 ? 1U : 0U;
    }
    return fit;
}

}  // namespace

char separator_of(std::string_view text) {
    if (text.starts_with("sep=") && text.size() > 4) {
        return text[4];
    }
    std::string_view sample = text.substr(0, kSeparatorSampleBytes);
    if (sample.size() < text.size()) {
        sample = sample.substr(0, sample.find_last_of("\r\n"));
    }
    SeparatorFit best;
    SeparatorFit most_even;
    for (const char separator : {'\t', ';', ',', '|'}) {
        const SeparatorFit fit = fit_of_separator(sample, separator);
        best = fit.score > best.score ? fit : best;
        most_even = fit.even_rows > most_even.even_rows ? fit : most_even;
    }
    // Decimal commas and lists in cells can outnumber the separators, but the header lacks them.
    // A separator that finds more rows has only broken up quoted cells.
    return most_even.even_rows > best.split_rows && most_even.rows <= best.rows
               ? most_even.separator
               : best.separator;
}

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
    SANQUAN_TRY(split_rows(text, separator_of(text), sheet, language));
    return sheet;
}

}  // namespace sanquan::imports
