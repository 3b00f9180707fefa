#include "client/import/sheets/csv_rows.h"

#include <algorithm>

namespace sanquan::imports {

std::string_view CsvRows::take_bare(std::string_view& text) const {
    const auto* end = std::ranges::find_if(
        text, [this](char c) { return c == separator_ || c == '\n' || c == '\r'; });
    const std::string_view bare(text.begin(), end);
    text.remove_prefix(bare.size());
    return bare;
}

CsvStep CsvRows::take_quoted(std::string_view& text, bool is_whole) {
    // Earlier cells of the row point into it, so it must not grow later.
    if (unquoted_.empty()) {
        unquoted_.reserve(text.size());
    }
    const std::size_t start = unquoted_.size();
    while (text.starts_with('"')) {
        const std::size_t close = text.find('"', 1);
        if (close == std::string_view::npos) {
            return is_whole ? CsvStep::kOpenQuote : CsvStep::kNeedsMore;
        }
        const bool is_doubled = text.substr(close + 1).starts_with('"');
        unquoted_.append(text.substr(1, is_doubled ? close : close - 1));
        text.remove_prefix(close + 1);
    }
    if (const std::string_view rest = take_bare(text); !rest.empty()) {
        // A stray quote that pairs with one in a later row would swallow the rows between them.
        if (rest.find_first_not_of(' ') != std::string_view::npos &&
            unquoted_.find_first_of("\r\n", start) != std::string::npos) {
            return CsvStep::kOpenQuote;
        }
        unquoted_.append(rest);
    }
    cells_.push_back(std::string_view(unquoted_).substr(start));
    return CsvStep::kDone;
}

// Without the attribute, a tenth of an inspection goes into calls of push_back.
[[gnu::flatten]] CsvStep CsvRows::take(std::string_view& text, bool is_whole, bool heeds_quotes) {
    cells_.clear();
    unquoted_.clear();
    for (std::string_view rest = text; cells_.size() < cells_max_; rest.remove_prefix(1)) {
        const std::size_t first = rest.find_first_not_of(' ');
        if (heeds_quotes && first != std::string_view::npos && rest[first] == '"') {
            rest.remove_prefix(first);
            if (const CsvStep step = take_quoted(rest, is_whole); step != CsvStep::kDone) {
                return step;
            }
        } else {
            cells_.push_back(take_bare(rest));
        }
        if (!rest.starts_with(separator_)) {
            if (!is_whole && (rest.empty() || rest == "\r")) {
                return CsvStep::kNeedsMore;
            }
            text =
                rest.substr(std::min<std::size_t>(rest.starts_with("\r\n") ? 2 : 1, rest.size()));
            return CsvStep::kDone;
        }
    }
    return CsvStep::kTooWide;
}

}  // namespace sanquan::imports
