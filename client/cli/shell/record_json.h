// State records and receipts as JSON, by the word that leads their key.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/bytes.h"

namespace sanquan::cli {

// The record, decoded by its key's first word; hexadecimal when this build knows no such record.
boost::json::value decoded_record(const Bytes& key, const Bytes& value);

// A canonical wire::Receipt with its codes by name; hexadecimal when it cannot be decoded.
boost::json::value decoded_receipt(const Bytes& receipt);

// A member of an API's answer: its text, or a 64-bit number, which the API writes as a text; empty and 0 without it.
std::string member_text(const boost::json::object& object, std::string_view name);
std::uint64_t member_number(const boost::json::object& object, std::string_view name);

// A member that is an object, or the objects of a member that is a list; empty without it.
const boost::json::object& member_object(const boost::json::object& object, std::string_view name);
std::vector<boost::json::object> member_objects(const boost::json::object& object,
                                                std::string_view name);

// SECURITY: `text` for a terminal: control, bidirectional and zero-width characters as \u{…}, so that what others wrote
// on the ledger can neither move the cursor nor look like something else.
std::string visible(std::string_view text);

}  // namespace sanquan::cli
