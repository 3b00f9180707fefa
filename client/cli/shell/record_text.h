// The API's JSON as people read it: money, local times, names, and Chinese words under --lang zh.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <cstddef>
#include <string>
#include <string_view>

#include "client/cli/shell/command.h"
#include "ledger/base/bytes.h"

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

// A condition with every amount in minor units.
std::string ledger_condition(const Context& context, const std::string& typed);
// The reverse, which can be typed again.
std::string shown_condition(const Context& context, const std::string& condition);

// The record, decoded by its key's first word; hexadecimal when this build knows no such record.
boost::json::value decoded_record(const Bytes& key, const Bytes& value);

// A canonical wire::Receipt with its codes by name; hexadecimal when it cannot be decoded.
boost::json::value decoded_receipt(const Bytes& receipt);

}  // namespace sanquan::cli
