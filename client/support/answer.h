// Reads the JSON answers of nodes and sellers. A missing or mistyped member counts as empty. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/error.h"

namespace sanquan::inline support {

// A member of an API's answer: its text, or a 64-bit number, which the API writes as a text; empty and 0 without it.
std::string member_text(const boost::json::object& object, std::string_view name);
std::uint64_t member_number(const boost::json::object& object, std::string_view name);

// A member that is an object, or the objects of a member that is a list; empty without it.
const boost::json::object& member_object(const boost::json::object& object, std::string_view name);
std::vector<boost::json::object> member_objects(const boost::json::object& object,
                                                std::string_view name);

bool member_is_true(const boost::json::object& object, std::string_view name);

// The code with this name or number.
std::optional<Code> find_code(std::string_view name_or_number);

}  // namespace sanquan::inline support
