// The API's JSON as people read it: money, local times, names, and Chinese words under --lang zh.
#pragma once

#include <boost/json/value.hpp>
#include <cstddef>
#include <string>
#include <string_view>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// A field's name as a label or heading: "valid_until_ms" is "valid_until" or "有效期至".
std::string field_label(const Context& context, std::string_view field);

// An enum's value, a role, or an operation's name in the reader's language: "LISTED" is "已挂牌".
std::string word_text(const Context& context, std::string_view word);

// The Chinese for such a word; empty if ledger/display/words/records.tsv lacks it.
std::string_view chinese_word(std::string_view word);

// One value on one line. The field's name and the value's shape say what it is.
std::string value_text(const Context& context, std::string_view field,
                       const boost::json::value& value);

// A whole record, one field per line, indented by `indent` blanks.
std::string record_text(const Context& context, const boost::json::value& record,
                        std::size_t indent);

}  // namespace sanquan::cli
