#include "client/mirror/block_copy.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <utility>

#include "ledger/base/number.h"

namespace sanquan::mirror {
namespace {

namespace json = boost::json;

// PostgreSQL stores no NUL. One such character in a member's text must not stop the mirror.
constexpr std::string_view kReplacement = "\xEF\xBF\xBD";
constexpr std::int64_t kYear10000Ms = 253'402'300'800'000;
// BOUND: PostgreSQL refuses an index entry above 2,704 bytes, and `asset` has an index. No asset code comes near this.
constexpr std::size_t kIndexedBytesMax = 512;
constexpr std::array kTextColumns{"transaction", "operation", "kind",      "code",   "subject",
                                  "asset",       "sector",    "sender",    "seller", "buyer",
                                  "currency",    "amount",    "reference", "detail"};
constexpr std::array kJsonColumns{"sources", "others", "movements", "hidden"};

std::string timestamp_text(std::string_view milliseconds) {
    const auto time = parse_number(milliseconds);
    if (!time || *time >= kYear10000Ms) {
        return milliseconds.empty() ? "" : "infinity";
    }
    return rfc3339_text(TimeMs{static_cast<std::uint64_t>(*time)}, Zone{0});
}

// Cuts between characters.
std::string_view indexable(std::string_view text) {
    std::size_t end = std::min(text.size(), kIndexedBytesMax);
    while (end > 0 && end < text.size() &&
           (static_cast<unsigned char>(text[end]) & 0xC0U) == 0x80U) {
        --end;
    }
    return text.substr(0, end);
}

void add_field(std::string& line, std::string_view text) {
    line += '\t';
    for (const char letter : text) {
        switch (letter) {
            case '\0':
                line += kReplacement;
                break;
            case '\\':
                line += "\\\\";
                break;
            case '\t':
                line += "\\t";
                break;
            case '\n':
                line += "\\n";
                break;
            case '\r':
                line += "\\r";
                break;
            default:
                line += letter;
        }
    }
}

// The database's columns have the names of the row's cells, which are copied without being judged.
std::string_view text_at(const json::object& row, std::string_view column) {
    const auto* cell = row.if_contains(column);
    return cell != nullptr && cell->is_string() ? std::string_view(cell->get_string())
                                                : std::string_view();
}

std::string without_nul(std::string text) {
    for (auto at = text.find('\\'); at != std::string::npos; at = text.find('\\', at + 2)) {
        if (text.compare(at + 1, 5, "u0000") == 0) {
            text.replace(at + 1, 5, "ufffd");
        }
    }
    return text;
}

}  // namespace

std::string jsonb_text(const json::value& value) { return without_nul(json::serialize(value)); }

Result<std::int64_t> parse_number(std::string_view digits) {
    const auto number = parse_whole<std::int64_t>(digits);
    if (!number) {
        return fail(Code::kBadAnswer, "a height or a time is not a number");
    }
    return *number;
}

Result<BlockCopy> make_block_copy(const api::ChangePageBlocksItem& block, Zone zone) {
    if (std::cmp_greater_equal(block.time_ms(), kYear10000Ms)) {
        return fail(Code::kBadAnswer,
                    "block " + std::to_string(block.height()) + " lacks a valid time");
    }
    BlockCopy copy;
    copy.height = static_cast<std::int64_t>(block.height());
    copy.time = rfc3339_text(TimeMs{block.time_ms()}, Zone{0});
    copy.day = date_text(TimeMs{block.time_ms()}, zone);
    copy.state_root = block.state_root();
    copy.header_digest = block.header_digest();
    copy.changes = without_nul(json::serialize(block.changes().json()));
    return copy;
}

Status add_row(BlockCopy& block, const json::object& row) {
    if (text_at(row, "id").empty()) {
        return fail(Code::kBadAnswer,
                    "a journal row of block " + std::to_string(block.height) + " is incomplete");
    }
    std::string& line = block.lines;
    line += std::to_string(block.height);
    add_field(line, std::to_string(block.rows++));
    add_field(line, text_at(row, "id"));
    add_field(line, block.time);
    add_field(line, block.day);
    add_field(line, timestamp_text(text_at(row, "until")));
    for (const std::string_view column : kTextColumns) {
        const std::string_view text = text_at(row, column);
        add_field(line, column == "asset" ? indexable(text) : text);
    }
    for (const char* column : kJsonColumns) {
        const auto* list = row.if_contains(column);
        add_field(line, list == nullptr ? "" : jsonb_text(*list));
    }
    line += '\n';
    return {};
}

std::string copy_statement() {
    std::string sql = "COPY sanquan_store.journal (height, number, id, time, day, until";
    const auto add = [&](const char* column) { sql.append(", ").append(column); };
    std::ranges::for_each(kTextColumns, add);
    std::ranges::for_each(kJsonColumns, add);
    return sql + ") FROM STDIN (NULL '')";
}

}  // namespace sanquan::mirror
