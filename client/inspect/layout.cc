#include "client/inspect/layout.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "client/support/answer.h"
#include "ledger/base/number.h"

namespace sanquan::inspect {
namespace {

// BOUND: a reader holds back only the first rows.
constexpr std::size_t kStatedTitlesMax = 100;
constexpr std::size_t kStatedHeadingsMax = 3;
// In the order of kDelimiters.
constexpr std::array<std::string_view, 4> kDelimiterWords = {"comma", "semicolon", "pipe", "tab"};
constexpr std::array kLayoutFlags = {std::pair("doubtful", &Layout::is_doubtful),
                                     std::pair("new_reading", &Layout::is_new_reading),
                                     std::pair("hides_tables", &Layout::hides_tables),
                                     std::pair("hides_columns", &Layout::hides_columns)};

std::optional<TopRows> bounded_top(TopRows top) {
    return top.titles <= kStatedTitlesMax && top.headings <= kStatedHeadingsMax ? std::optional(top)
                                                                                : std::nullopt;
}

std::optional<TopRows> typed_top(std::string_view text) {
    if (text == "none" || text == "0") {
        return TopRows();
    }
    const std::size_t first = parse_whole<std::size_t>(text.substr(0, text.find('-'))).value_or(0);
    const std::size_t last = parse_whole<std::size_t>(text.substr(text.find('-') + 1)).value_or(0);
    return first == 0 || last < first ? std::nullopt : bounded_top({first - 1, last - first + 1});
}

std::optional<char> named_delimiter(std::string_view text) {
    for (std::size_t i = 0; i < kDelimiters.size(); ++i) {
        if (text == kDelimiterWords.at(i) || text == kDelimiters.substr(i, 1)) {
            return kDelimiters[i];
        }
    }
    return std::nullopt;
}

}  // namespace

boost::json::object layout_json(const Layout& layout) {
    boost::json::object json;
    const Dialect& dialect = layout.dialect;
    if (dialect.top) {
        json["title_rows"] = dialect.top->titles;
        json["header_rows"] = dialect.top->headings;
    }
    if (dialect.delimiter) {
        json["delimiter"] = std::string(1, *dialect.delimiter);
    }
    if (dialect.has_quoting) {
        json["quoting"] = *dialect.has_quoting;
    }
    if (!layout.schema.empty()) {
        json["schema"] = layout.schema;
    }
    for (const auto& [name, flag] : kLayoutFlags) {
        if (layout.*flag) {
            json[name] = true;
        }
    }
    return json;
}

Layout layout_from_json(const boost::json::object& json) {
    Layout layout;
    if (json.contains("header_rows")) {
        layout.dialect.top =
            bounded_top({member_number(json, "title_rows"), member_number(json, "header_rows")});
    }
    layout.dialect.delimiter = named_delimiter(member_text(json, "delimiter"));
    if (json.contains("quoting")) {
        layout.dialect.has_quoting = member_is_true(json, "quoting");
    }
    layout.schema = member_text(json, "schema");
    for (const auto& [name, flag] : kLayoutFlags) {
        layout.*flag = member_is_true(json, name);
    }
    return layout;
}

Result<Dialect> parse_dialect(const Language& language, const TypedDialect& typed,
                              Dialect dialect) {
    if (!typed.header_rows.empty()) {
        dialect.top = typed_top(typed.header_rows);
        if (!dialect.top) {
            return fail(
                Code::kBadRequest,
                language.say(
                    "--header-rows: give none, a row such as 1, or up to three rows such as 2-3",
                    "--header-rows：请填写 none、行号（如 1）或至多三行的范围（如 2-3）"));
        }
    }
    if (!typed.delimiter.empty()) {
        dialect.delimiter = named_delimiter(typed.delimiter);
        if (!dialect.delimiter) {
            return fail(Code::kBadRequest,
                        language.say("--delimiter: give comma, semicolon, pipe or tab",
                                     "--delimiter：请填写 comma、semicolon、pipe 或 tab"));
        }
    }
    if (typed.quoting == "yes" || typed.quoting == "no") {
        dialect.has_quoting = typed.quoting == "yes";
    } else if (!typed.quoting.empty()) {
        return fail(Code::kBadRequest,
                    language.say("--quoting: give yes or no", "--quoting：请填写 yes 或 no"));
    }
    return dialect;
}

std::string dialect_options(const Dialect& dialect) {
    std::string text;
    if (const auto top = dialect.top) {
        text = " --header-rows " + (top->headings == 0 ? "none" : std::to_string(top->titles + 1));
        text += top->headings > 1 ? '-' + std::to_string(top->titles + top->headings) : "";
    }
    if (const std::size_t at = kDelimiters.find(dialect.delimiter.value_or(' '));
        at < kDelimiters.size()) {
        text.append(" --delimiter ").append(kDelimiterWords.at(at));
    }
    text += dialect.has_quoting.value_or(true) ? "" : " --quoting no";
    return text.erase(0, 1);
}

}  // namespace sanquan::inspect
