#include "client/cli/mirror/block_copy.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>

#include "ledger/base/number.h"

namespace sanquan::cli::mirror {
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

}  // namespace

std::string jsonb_text(const json::value& value) {
    std::string text = json::serialize(value);
    for (auto at = text.find('\\'); at != std::string::npos; at = text.find('\\', at + 2)) {
        if (text.compare(at + 1, 5, "u0000") == 0) {
            text.replace(at + 1, 5, "ufffd");
        }
    }
    return text;
}

std::string_view text_at(const json::value& object, std::string_view name) {
    const auto* member = object.is_object() ? object.get_object().if_contains(name) : nullptr;
    return member != nullptr && member->is_string() ? std::string_view(member->get_string())
                                                    : std::string_view();
}

Result<std::int64_t> parse_number(std::string_view digits) {
    const auto number = parse_whole<std::int64_t>(digits);
    if (!number) {
        return fail(Code::kBadAnswer, "a height or a time is not a number");
    }
    return *number;
}

Result<BlockCopy> make_block_copy(const json::value& block, Zone zone) {
    BlockCopy copy;
    SANQUAN_TRY_ASSIGN(copy.height, parse_number(text_at(block, "height")));
    SANQUAN_TRY_ASSIGN(const auto time, parse_number(text_at(block, "time_ms")));
    const auto* changes = block.get_object().if_contains("changes");
    if (changes == nullptr || !changes->is_array() || time < 0 || time >= kYear10000Ms) {
        return fail(Code::kBadAnswer,
                    "block " + std::to_string(copy.height) + " lacks its changes or a valid time");
    }
    copy.time = timestamp_text(text_at(block, "time_ms"));
    copy.day = date_text(TimeMs{static_cast<std::uint64_t>(time)}, zone);
    copy.state_root = text_at(block, "state_root");
    copy.header_digest = text_at(block, "header_digest");
    copy.changes = jsonb_text(*changes);
    return copy;
}

Status add_row(BlockCopy& block, const json::value& row) {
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
        const auto* list = row.get_object().if_contains(column);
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

}  // namespace sanquan::cli::mirror
