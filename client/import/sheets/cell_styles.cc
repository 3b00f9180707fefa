#include "client/import/sheets/cell_styles.h"

namespace sanquan::imports {
namespace {

// BOUND: Excel's own limit.
constexpr std::size_t kFormatCodeBytesMax = 1'024;
// BOUND: what a parsed format costs in memory, for each byte of its code and besides.
constexpr std::size_t kFormatCostPerByte = 32;
constexpr std::size_t kFormatCost = 1'024;

}  // namespace

Status CellStyles::add_format(unsigned id, std::string_view code, WorkbookBudget& budget) {
    std::size_t end = kFormatCodeBytesMax;
    while (end > 0 && end < code.size() &&
           (static_cast<unsigned char>(code[end]) & 0xC0U) == 0x80) {
        --end;  // half a character would reach the cells
    }
    code = code.substr(0, end);
    SANQUAN_TRY(budget.spend_text(kFormatCost + (kFormatCostPerByte * code.size())));
    formats_.insert_or_assign(id, make_number_format(id, code));
    return {};
}

Status CellStyles::add_style(unsigned format_id, WorkbookBudget& budget) {
    if (!formats_.contains(format_id)) {
        SANQUAN_TRY(add_format(format_id, "", budget));
    }
    format_of_style_.push_back(format_id);
    return {};
}

const NumberFormat& CellStyles::format_of(std::size_t style) const {
    return formats_.at(style < format_of_style_.size() ? format_of_style_[style] : 0);
}

}  // namespace sanquan::imports
