#include "client/import/sheets/binary_workbook.h"

#include <fmt/core.h>

#include <bit>
#include <map>
#include <utility>

#include "client/import/sheets/biff_records.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_styles.h"
#include "client/import/sheets/compound_file.h"
#include "client/import/sheets/sheet_grid.h"

namespace sanquan::imports {
namespace {

// The types of records, named as in [MS-XLS] 2.3.
namespace biff {
constexpr unsigned kFormula = 0x06;
constexpr unsigned kEof = 0x0A;
constexpr unsigned kDate1904 = 0x22;
constexpr unsigned kFilePass = 0x2F;
constexpr unsigned kCodePage = 0x42;
constexpr unsigned kUncalced = 0x5E;
constexpr unsigned kBoundSheet = 0x85;
constexpr unsigned kMulRk = 0xBD;
constexpr unsigned kRString = 0xD6;
constexpr unsigned kXf = 0xE0;
constexpr unsigned kMergeCells = 0xE5;
constexpr unsigned kSst = 0xFC;
constexpr unsigned kLabelSst = 0xFD;
constexpr unsigned kNumber = 0x203;
constexpr unsigned kLabel = 0x204;
constexpr unsigned kBoolErr = 0x205;
constexpr unsigned kString = 0x207;
constexpr unsigned kRow = 0x208;
constexpr unsigned kRk = 0x27E;
constexpr unsigned kFormat = 0x41E;
constexpr unsigned kBof = 0x809;

constexpr unsigned kExcel97 = 0x600;
constexpr unsigned kWorksheet = 0x10;
constexpr unsigned kHiddenRow = 0x20;
constexpr unsigned kCalculateOnLoad = 2;
}  // namespace biff

// A number in 30 bits: whole or the top of a double, and perhaps in hundredths (2.5.217).
double rk_number(std::uint64_t bits) {
    const std::uint64_t top = bits & ~std::uint64_t{3};
    const double value =
        (bits & 2U) != 0 ? static_cast<std::int32_t>(top) / 4.0 : std::bit_cast<double>(top << 32U);
    return (bits & 1U) != 0 ? value / 100 : value;
}

SheetCell truth_or_error(std::uint64_t value, bool is_error) {
    if (!is_error) {
        return {value != 0 ? "TRUE" : "FALSE"};
    }
    const std::map<std::uint64_t, const char*> errors{{0x00, "#NULL!"},  {0x07, "#DIV/0!"},
                                                      {0x0F, "#VALUE!"}, {0x17, "#REF!"},
                                                      {0x1D, "#NAME?"},  {0x24, "#NUM!"}};
    return {errors.contains(value) ? errors.at(value) : "#N/A"};
}

tl::unexpected<Error> encrypted_workbook(const Language& language) {
    return fail(Code::kBadEncoding,
                language.say("the workbook is encrypted; save it as .xlsx without a password",
                             "工作簿已加密；请另存为不带密码的 .xlsx"));
}

tl::unexpected<Error> damaged_binary_workbook(const Language& language) {
    return fail(Code::kBadEncoding,
                language.say("the file is cut off, damaged or not a workbook; export it again, or "
                             "save it as .xlsx or CSV",
                             "文件不完整、已损坏或不是工作簿；请重新导出，或另存为 .xlsx 或 CSV"));
}

class BinaryWorkbook {
  public:
    BinaryWorkbook(std::string_view stream, const Language& language, HiddenSheets hidden)
        : language_(language),
          hidden_(hidden),
          records_(stream),
          budget_(language),
          grid_(budget_) {}

    Result<std::vector<Sheet>> read() {
        if (records_.next() != biff::kBof) {
            return damaged_binary_workbook(language_);
        }
        if (records_.number(2) != biff::kExcel97) {
            records_.use_code_page(0);
        }
        std::vector<Sheet> sheets;
        const bool is_one_sheet = records_.number(2) == biff::kWorksheet;
        SANQUAN_TRY(read_substream());
        if (is_one_sheet) {
            SANQUAN_TRY_ASSIGN(sheets.emplace_back(), grid_.take());
        }
        for (auto& [offset, name] : std::exchange(wanted_sheets_, {})) {
            auto type = records_.next();
            while (type && records_.offset() < offset) {
                type = records_.next();
            }
            if (type != biff::kBof) {
                return damaged_binary_workbook(language_);
            }
            SANQUAN_TRY(read_substream());
            SANQUAN_TRY_ASSIGN(sheets.emplace_back(), grid_.take());
            sheets.back().name = std::move(name);
        }
        return sheets;
    }

  private:
    // A chart inside a sheet has a beginning, an end and numbers of its own.
    Status read_substream() {
        awaits_calculation_ = false;
        for (std::size_t depth = 1; depth > 0;) {
            const auto type = records_.next();
            if (!type) {
                return damaged_binary_workbook(language_);
            }
            if (*type == biff::kBof) {
                ++depth;
            } else if (*type == biff::kEof) {
                --depth;
            } else if (depth == 1) {
                SANQUAN_TRY(read_book_record(*type));
                SANQUAN_TRY(read_layout_record(*type));
                SANQUAN_TRY(read_cell_record(*type));
            }
        }
        return {};
    }

    Status read_book_record(unsigned type) {
        if (type == biff::kFilePass) {
            return encrypted_workbook(language_);
        }
        if (type == biff::kCodePage && records_.has_code_page()) {
            records_.use_code_page(word());
        } else if (type == biff::kDate1904) {
            counts_from_1904_ = word() != 0;
        } else if (type == biff::kFormat) {
            const unsigned id = word();
            return styles_.add_format(id, records_.text(records_.has_code_page() ? 1 : 2), budget_);
        } else if (type == biff::kXf) {
            records_.skip(2);
            return styles_.add_style(word(), budget_);
        } else if (type == biff::kBoundSheet) {
            const std::size_t offset = records_.number(4);
            // The high byte marks a chart or macros, and the low bits hide a sheet.
            if ((word() & (hidden_ == HiddenSheets::kRead ? 0xFF00U : 0xFF03U)) == 0) {
                SANQUAN_TRY(budget_.spend_cells(1));
                wanted_sheets_[offset] = records_.text(1);
            }
        } else if (type == biff::kSst) {
            records_.skip(4);
            for (auto count = records_.number(4); count > 0 && records_.has_more(); --count) {
                SANQUAN_TRY(budget_.spend_cells(1));
                strings_.push_back(records_.text(2));
            }
        }
        return {};
    }

    Status read_layout_record(unsigned type) {
        if (type == biff::kUncalced) {
            awaits_calculation_ = true;
        } else if (type == biff::kRow) {
            const unsigned row = word() + 1;
            records_.skip(10);
            if ((word() & biff::kHiddenRow) != 0) {
                grid_.hide(row);
            }
        } else if (type == biff::kMergeCells) {
            for (unsigned count = word(); count > 0 && !records_.is_damaged(); --count) {
                CellRange range;
                for (std::size_t* edge : {&range.top, &range.bottom, &range.left, &range.right}) {
                    *edge = word() + 1;
                }
                SANQUAN_TRY(grid_.merge(range));
            }
        }
        return {};
    }

    Status read_cell_record(unsigned type) {
        switch (type) {
            case biff::kLabelSst: {
                read_place();
                const std::size_t index = records_.number(4);
                return index < strings_.size() ? put_text(strings_[index])
                                               : damaged_binary_workbook(language_);
            }
            case biff::kLabel:
            case biff::kRString:
                read_place();
                return put_text(records_.text(2));
            case biff::kNumber:
                read_place();
                return put_number(std::bit_cast<double>(records_.number(8)));
            case biff::kRk:
            case biff::kMulRk:
                for (read_place(); records_.left() >= 10; ++column_, style_ = word()) {
                    SANQUAN_TRY(put_number(rk_number(records_.number(4))));
                }
                return put_number(rk_number(records_.number(4)));
            case biff::kBoolErr: {
                read_place();
                const unsigned value = word();
                return put(truth_or_error(value & 0xFFU, value > 0xFF));
            }
            case biff::kFormula:
                read_place();
                return read_formula();
            case biff::kString:  // the result of the formula before it
                return awaits_calculation_ ? Status() : put_text(records_.text(2));
            default:
                return {};
        }
    }

    // Libraries that cannot calculate store 0 as each result, and ask the next program to recalculate.
    Status read_formula() {
        const std::uint64_t result = records_.number(8);
        if (awaits_calculation_ || (result == 0 && (word() & biff::kCalculateOnLoad) != 0)) {
            return put({std::string(kNotCalculatedMark)});
        }
        if (result >> 48U != 0xFFFF) {
            return put_number(std::bit_cast<double>(result));
        }
        const std::uint64_t kind =
            result & 0xFFU;  // text, truth value, error or empty text (2.5.133)
        return kind == 1 || kind == 2 ? put(truth_or_error((result >> 16U) & 0xFFU, kind == 2))
                                      : Status();
    }

    unsigned word() { return static_cast<unsigned>(records_.number(2)); }

    void read_place() {
        row_ = word() + 1;
        column_ = word() + 1;
        style_ = word();
    }

    Status put(SheetCell cell) { return grid_.put(row_, column_, std::move(cell)); }

    Status put_text(std::string text) {
        std::erase(text, '\0');
        return put(make_text_cell(std::move(text), styles_.format_of(style_)));
    }

    Status put_number(double value) {
        return put(make_number_cell(fmt::format("{}", value), styles_.format_of(style_),
                                    counts_from_1904_));
    }

    Language language_;
    HiddenSheets hidden_;
    BiffRecords records_;
    WorkbookBudget budget_;
    SheetGrid grid_;
    CellStyles styles_;
    std::vector<std::string> strings_;
    std::map<std::size_t, std::string> wanted_sheets_;  // names by offset in the stream
    std::size_t row_ = 1;
    std::size_t column_ = 1;
    std::size_t style_ = 0;
    bool counts_from_1904_ = false;
    bool awaits_calculation_ = false;
};

}  // namespace

bool is_binary_workbook(std::string_view bytes) {
    return bytes.starts_with(kCompoundFileMark) || bytes.starts_with("\x09\x08");
}

Result<std::vector<Sheet>> read_binary_workbook(std::string_view bytes, const Language& language,
                                                HiddenSheets hidden) {
    if (!bytes.starts_with(kCompoundFileMark)) {
        return BinaryWorkbook(bytes, language, hidden).read();
    }
    for (const char* name : {"Workbook", "WORKBOOK", "Book", "BOOK"}) {
        if (const auto stream = read_compound_stream(bytes, name)) {
            return BinaryWorkbook(*stream, language, hidden).read();
        }
    }
    return read_compound_stream(bytes, "EncryptionInfo") ? encrypted_workbook(language)
                                                         : damaged_binary_workbook(language);
}

}  // namespace sanquan::imports
