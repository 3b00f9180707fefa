// Which editions make up a series' table (docs/reference/tables.md), for sellers and buyers. Pure.
//
// The seller's statement ends the edition's note. A delivery key can sign that too, and every earlier release shows it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::trade {

enum class EditionRows : std::uint8_t { kUnstated, kAdd, kReplace };

// "add", "replace", or empty.
std::string rows_word(EditionRows rows);
std::optional<EditionRows> parse_rows_word(std::string_view word);

EditionRows rows_in_note(std::string_view note);
std::string note_with_rows(const std::string& note, EditionRows rows);

// Whether the date names at most one period. A day does not in an hourly series, nor in an irregular one.
bool names_one_period(std::string_view date, std::uint64_t period_ms, std::uint64_t months);

struct TablePart {
    std::uint64_t original = 0;
    EditionRows rows = EditionRows::kUnstated;
    std::uint64_t dated_ms = 0;
    std::string run = {};       // equal for two runs of one job; empty if nobody can tell
    std::string left_out = {};  // the reason
};
// By the edition's number.
using TableParts = std::map<std::uint64_t, TablePart>;

// A correction that states nothing follows what it corrects, and any other edition follows edition 1. Returns that default.
EditionRows inherit_rows(TableParts& parts);

// The numbers of the table's editions, oldest first. Each other one gets a reason, unless it has one.
std::vector<std::uint64_t> choose_table_parts(TableParts& parts);

}  // namespace sanquan::trade
