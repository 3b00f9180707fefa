#include "client/books/workbook_writer.h"

#include <sys/mman.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

#include "client/support/read_file.h"

namespace sanquan::books {
namespace {

constexpr std::size_t kWorkbookBytesMax = 1U << 30U;
constexpr std::size_t kExactDigitsMax = 15;
constexpr std::size_t kColumnWidthMax = 48;
constexpr std::size_t kFilledColumnWidth = 24;
constexpr std::uint8_t kPaperA4 = 9;
constexpr double kSerialOf1970 = 25'569;
constexpr double kSerialDayMs = 86'400'000;

enum class Look : std::uint8_t { kPlain, kTotal, kHeading, kToFill };

// What a spreadsheet stores for the cell, unless that is its text.
std::optional<double> stored_number(const Cell& cell) {
    std::string text = cell.text;
    if (cell.kind == CellKind::kDay || cell.kind == CellKind::kTime) {
        std::ranges::replace(text, ' ', 'T');
        const auto ms = parse_rfc3339_ms(text + (cell.kind == CellKind::kDay ? "T00:00:00Z" : "Z"));
        return ms ? std::optional(kSerialOf1970 + static_cast<double>(*ms) / kSerialDayMs)
                  : std::nullopt;
    }
    std::erase(text, ',');
    const auto digits = std::ranges::count_if(text, [](char c) { return c >= '0' && c <= '9'; });
    if (cell.kind == CellKind::kText || digits == 0 || std::cmp_greater(digits, kExactDigitsMax)) {
        return std::nullopt;
    }
    double number = 0;
    const char* end = text.data() + text.size();
    return std::from_chars(text.data(), end, number).ptr == end ? std::optional(number)
                                                                : std::nullopt;
}

std::string number_pattern(const Cell& cell) {
    if (cell.kind == CellKind::kDay || cell.kind == CellKind::kTime) {
        return cell.kind == CellKind::kDay ? "yyyy-mm-dd" : "yyyy-mm-dd hh:mm:ss";
    }
    const std::size_t point = cell.text.find('.');
    return (cell.kind == CellKind::kMoney ? "#,##0" : "0") +
           (point == std::string::npos ? "" : '.' + std::string(cell.text.size() - point - 1, '0'));
}

// Excel reads _x0041_ as "A" (ECMA-376, ST_Xstring), and the library does not escape it.
std::string literal_text(std::string text) {
    constexpr std::size_t kEscapeEnd = 6;
    for (auto at = text.find("_x"); at != std::string::npos; at = text.find("_x", at + 1)) {
        if (text.find_first_not_of("0123456789abcdefABCDEF", at + 2) == at + kEscapeEnd &&
            text[at + kEscapeEnd] == '_') {
            text.insert(at, "_x005F");
            at += kEscapeEnd;
        }
    }
    return text;
}

// Only a list, such as that of a customer's invoices, can outgrow a cell.
std::string cell_sized(const std::string& text) {
    constexpr std::size_t kCellBytesMax = 32'000;
    return text.size() <= kCellBytesMax ? text
                                        : text.substr(0, text.rfind(' ', kCellBytesMax)) + " …";
}

// Characters of three or four bytes are mostly Chinese, and twice as wide.
std::size_t text_width(const std::string& text) {
    std::size_t width = 0;
    for (const char letter : text) {
        const auto byte = static_cast<unsigned char>(letter);
        width += ((byte & 0xc0U) != 0x80U ? 1U : 0U) + (byte >= 0xe0U ? 1U : 0U);
    }
    return width;
}

double column_width(const ReportSheet& sheet, std::size_t column) {
    // The heading leaves room for the filter's button.
    std::size_t width = sheet.columns[column].is_to_fill
                            ? kFilledColumnWidth
                            : text_width(sheet.columns[column].heading) + 2;
    for (const Row& row : sheet.rows) {
        width = std::max(width, text_width(row.cells[column].text));
    }
    return static_cast<double>(std::min(width, kColumnWidthMax) + 2);
}

class SheetWriter {
  public:
    explicit SheetWriter(lxw_workbook& workbook) : workbook_(workbook) {}

    void add(const ReportSheet& sheet) {
        const char* title = sheet.title.c_str();
        const bool is_allowed = workbook_validate_sheet_name(&workbook_, title) == LXW_NO_ERROR;
        page_ = workbook_add_worksheet(&workbook_, is_allowed ? title : nullptr);
        if (page_ == nullptr) {
            note(LXW_ERROR_CREATING_TMPFILE);
            return;
        }
        const auto columns = static_cast<lxw_col_t>(sheet.columns.size());
        for (lxw_col_t at = 0; at < columns; ++at) {
            // A row that the user adds must keep the twenty digits of an invoice too.
            lxw_format* below = sheet.columns[at].is_to_fill ? format("@", Look::kPlain) : nullptr;
            note(worksheet_set_column(page_, at, at, column_width(sheet, at), below));
            write(0, at, {sheet.columns[at].heading}, Look::kHeading);
        }
        lxw_row_t last = 0;
        for (const Row& row : sheet.rows) {
            ++last;
            const Look look = row.is_total ? Look::kTotal : Look::kPlain;
            for (lxw_col_t at = 0; at < columns; ++at) {
                write(last, at, row.cells[at], sheet.columns[at].is_to_fill ? Look::kToFill : look);
            }
        }
        note(worksheet_autofilter(page_, 0, 0, last, static_cast<lxw_col_t>(columns - 1)));
        note(worksheet_repeat_rows(page_, 0, 0));
        worksheet_freeze_panes(page_, 1, 0);
        worksheet_set_landscape(page_);
        worksheet_set_paper(page_, kPaperA4);
    }

    // The first failure, if any. The workbook is freed in either case.
    lxw_error close() {
        note(workbook_close(&workbook_));
        return failure_;
    }

  private:
    void note(lxw_error result) { failure_ = failure_ == LXW_NO_ERROR ? result : failure_; }

    lxw_format* format(const std::string& pattern, Look look) {
        lxw_format*& known = formats_[{pattern, look}];
        if (known == nullptr) {
            known = workbook_add_format(&workbook_);
            format_set_num_format(known, pattern.c_str());
            if (look == Look::kHeading || look == Look::kTotal) {
                format_set_bold(known);
            }
            if (look == Look::kHeading || look == Look::kToFill) {
                format_set_bg_color(known, look == Look::kHeading ? 0xEEF2F6 : 0xFFF8E6);
                format_set_border(known, LXW_BORDER_HAIR);
            }
        }
        return known;
    }

    void write(lxw_row_t row, lxw_col_t column, const Cell& cell, Look look) {
        if (const auto number = stored_number(cell)) {
            note(worksheet_write_number(page_, row, column, *number,
                                        format(number_pattern(cell), look)));
        } else if (!cell.text.empty() || look == Look::kToFill) {
            note(worksheet_write_string(page_, row, column,
                                        literal_text(cell_sized(cell.text)).c_str(),
                                        format("@", look)));
        }
    }

    lxw_workbook& workbook_;
    lxw_worksheet* page_ = nullptr;
    lxw_error failure_ = LXW_NO_ERROR;
    std::map<std::pair<std::string, Look>, lxw_format*> formats_;
};

Result<Bytes> write_through(const std::string& path, const std::vector<ReportSheet>& sheets) {
    lxw_workbook* workbook = workbook_new(path.c_str());
    if (workbook == nullptr) {
        return fail(Code::kIo, "there is no memory for the workbook");
    }
    SheetWriter writer(*workbook);
    for (const ReportSheet& sheet : sheets) {
        writer.add(sheet);
    }
    if (const lxw_error failure = writer.close(); failure != LXW_NO_ERROR) {
        return fail(Code::kIo, fmt::format("cannot write the workbook: {}", lxw_strerror(failure)));
    }
    return read_whole_file(path, kWorkbookBytesMax);
}

}  // namespace

Result<Bytes> make_workbook(const std::vector<ReportSheet>& sheets) {
    for (const ReportSheet& sheet : sheets) {
        if (sheet.rows.size() >= LXW_ROW_MAX || sheet.columns.size() > LXW_COL_MAX) {
            return fail(Code::kTooLong, "a sheet holds about a million rows; export CSV instead");
        }
    }
    // The library writes only to a path. One in memory leaves no half-written file behind.
    const int memory = ::memfd_create("workbook", MFD_CLOEXEC);
    if (memory < 0) {
        return fail(Code::kIo, "cannot open a temporary file for the workbook");
    }
    auto bytes = write_through(fmt::format("/proc/self/fd/{}", memory), sheets);
    ::close(memory);
    return bytes;
}

}  // namespace sanquan::books
