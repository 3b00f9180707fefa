#include "ledger/display/word_tables.h"

#include <algorithm>
#include <utility>

#include "ledger/base/assert.h"

namespace sanquan {
namespace {

// Takes the text before `separator` off the front, and the separator with it.
std::string_view take_until(std::string_view& text, char separator) {
    const std::string_view part = text.substr(0, text.find(separator));
    text.remove_prefix(std::min(text.size(), part.size() + 1));
    return part;
}

}  // namespace

std::vector<WordRow> word_rows(std::string_view table) {
    const auto file = word_files().find(table);
    SANQUAN_ASSERT(file != word_files().end());
    std::vector<WordRow> rows;
    for (std::string_view text = file->second; !text.empty();) {
        std::string_view line = take_until(text, '\n');
        if (line.empty() || line.starts_with('#')) {
            continue;
        }
        WordRow row;
        while (!line.empty()) {
            const std::string_view cell = take_until(line, '\t');
            row.push_back(cell == "-" ? std::string_view() : cell);
        }
        SANQUAN_ASSERT(rows.empty() || row.size() == rows.front().size());
        rows.push_back(std::move(row));
    }
    return rows;
}

WordList::WordList(std::string_view table) {
    for (const WordRow& row : word_rows(table)) {
        words_.emplace(row[0], row[1]);
    }
}

std::string_view WordList::find(std::string_view word) const {
    const auto found = words_.find(word);
    return found == words_.end() ? std::string_view() : found->second;
}

}  // namespace sanquan
