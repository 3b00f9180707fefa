// JSON as portals publish it. A document is cut into spans, and each record is parsed alone, so that a flaw costs one
// record at most and only one record's tree is in memory.
//
// Boost.JSON 1.81 cannot serve: it refuses half a surrogate pair, hides doubled keys, and rounds numbers differently
// from RFC 8785.
#pragma once

#include <boost/json/value.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sanquan::imports::forms {

namespace json = boost::json;

// BOUND: one record, and the entries of any list of records.
constexpr std::size_t kRecordBytesMax = 8U << 20U;
constexpr int kRecordDepthMax = 64;
constexpr std::size_t kSpansMax = 5'000'000;

struct Span {
    std::string key;  // empty in a list
    std::string_view text;
};

// Takes the next value off `text`, skipping blanks and commas before it. Empty if it is never closed.
std::string_view take_span(std::string_view& text);

// The members of an object or the items of a list. More than kSpansMax end in one span that does not parse.
std::vector<Span> spans_of(std::string_view text);

// Empty if there is no such member.
std::string_view span_named(const std::vector<Span>& members, std::string_view key);

struct LooseJson {
    std::optional<json::value> value;  // nothing: damaged, or beyond the bounds
    std::vector<std::string> doubled_keys;
    bool has_broken_character = false;
    bool has_stray_sign = false;  // a comma, quotation mark or backslash
};

LooseJson parse_loosely(std::string_view text);

// Null if it does not parse.
json::value value_of(std::string_view text);

}  // namespace sanquan::imports::forms
