// Reads JSON that has no schema, or that is only shown. A missing or mistyped member counts as empty. Any thread.
// Whatever decides from an answer reads it through the views of client/api.
//
// A name may be a path through objects, such as "order.price.amount".
#pragma once

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/error.h"
#include "ledger/base/result.h"

namespace google::protobuf {
class Message;
}  // namespace google::protobuf

namespace sanquan::inline support {

// A member of an API's answer: its text, or a 64-bit number, which the API writes as a text; empty and 0 without it.
std::string member_text(const boost::json::object& object, std::string_view name);
std::uint64_t member_number(const boost::json::object& object, std::string_view name);

// A member that is an object, or the objects of a member that is a list; empty without it.
const boost::json::object& member_object(const boost::json::object& object, std::string_view name);
std::vector<boost::json::object> member_objects(const boost::json::object& object,
                                                std::string_view name);

bool member_is_true(const boost::json::object& object, std::string_view name);

// A member that is a list, or the texts in it; empty without it.
const boost::json::array& member_list(const boost::json::object& object, std::string_view name);
std::vector<std::string> member_texts(const boost::json::object& object, std::string_view name);

// The height of the state that a node's answer was read from.
std::uint64_t stamp_height(const boost::json::object& answer);

// Fills `record` from the members that its type knows, and skips what a view or a later release has added.
// SECURITY: read what the user signs or agrees to with from_json, which refuses a field that this program cannot show.
Status read_record(const boost::json::object& object, google::protobuf::Message& record);

// The code with this name or number.
std::optional<Code> find_code(std::string_view name_or_number);

}  // namespace sanquan::inline support
