#include "client/trade/edition_rows.h"

#include <algorithm>
#include <set>
#include <utility>

namespace sanquan::trade {
namespace {

// Ledgers hold these words, so they never change and are not translated.
constexpr std::string_view kAddsRowsMark = "[adds rows]";
constexpr std::string_view kReplacesTableMark = "[replaces the table]";

}  // namespace

std::string rows_word(EditionRows rows) {
    if (rows == EditionRows::kUnstated) {
        return {};
    }
    return rows == EditionRows::kAdd ? "add" : "replace";
}

std::optional<EditionRows> parse_rows_word(std::string_view word) {
    if (word == "add" || word == "增量") {
        return EditionRows::kAdd;
    }
    if (word == "replace" || word == "全量") {
        return EditionRows::kReplace;
    }
    return word.empty() ? std::optional(EditionRows::kUnstated) : std::nullopt;
}

EditionRows rows_in_note(std::string_view note) {
    if (note.ends_with(kAddsRowsMark)) {
        return EditionRows::kAdd;
    }
    return note.ends_with(kReplacesTableMark) ? EditionRows::kReplace : EditionRows::kUnstated;
}

std::string note_with_rows(const std::string& note, EditionRows rows) {
    if (rows == EditionRows::kUnstated || rows == rows_in_note(note)) {
        return note;
    }
    return note + (note.empty() ? "" : " ") +
           std::string(rows == EditionRows::kAdd ? kAddsRowsMark : kReplacesTableMark);
}

bool names_one_period(std::string_view date, std::uint64_t period_ms, std::uint64_t months) {
    constexpr std::uint64_t kWholeDayMs = 86'400'000;
    return date.find('T') != std::string_view::npos || (months > 0 && !date.empty()) ||
           (date.size() == std::string_view("2027-01-31").size() && period_ms >= kWholeDayMs);
}

EditionRows inherit_rows(TableParts& parts) {
    std::map<std::uint64_t, EditionRows> by_original;
    for (auto& [number, part] : parts) {
        if (part.rows != EditionRows::kUnstated) {
            by_original[part.original] = part.rows;
        }
        part.rows = by_original[part.original];
    }
    for (auto& [number, part] : parts) {
        part.rows = part.rows == EditionRows::kUnstated ? by_original[1] : part.rows;
    }
    return by_original[1];
}

std::vector<std::uint64_t> choose_table_parts(TableParts& parts) {
    std::map<std::uint64_t, std::uint64_t> latest;  // by original
    for (const auto& [number, part] : parts) {
        if (!part.left_out.empty()) {
            continue;
        }
        if (const std::uint64_t before = std::exchange(latest[part.original], number)) {
            parts.at(before).left_out = "corrected";
        }
    }
    std::vector<std::uint64_t> numbers;
    std::set<std::string> runs;
    for (; !latest.empty(); latest.erase(latest.rbegin()->first)) {
        const std::uint64_t number = latest.rbegin()->second;
        if (TablePart& part = parts.at(number); part.run.empty() || runs.insert(part.run).second) {
            numbers.push_back(number);
        } else {
            part.left_out = "repeated";
        }
    }
    std::ranges::sort(numbers, std::greater(), [&](std::uint64_t number) {
        return std::pair(parts.at(number).dated_ms, parts.at(number).original);
    });
    std::vector<std::uint64_t> current;
    for (const std::uint64_t number : numbers) {
        if (!current.empty() && parts.at(current.back()).rows == EditionRows::kReplace) {
            parts.at(number).left_out = "replaced";
        } else {
            current.push_back(number);
        }
    }
    std::ranges::reverse(current);
    return current;
}

}  // namespace sanquan::trade
