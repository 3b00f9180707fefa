#include "client/api/shape.h"

#include <boost/json/value.hpp>
#include <charconv>
#include <string>

namespace sanquan::api {
namespace {

// A fault is the rest of a sentence, such as ".price.amount is missing"; each caller puts its own step in front. Empty means none.
std::string fault_in_object(const Shape& shape, const boost::json::object& object);

std::string fault_in_item(const ShapeMember& member, const boost::json::value& value) {
    switch (member.kind) {
        case ShapeMember::Kind::kText:
            return value.is_string() ? "" : " is not a text";
        case ShapeMember::Kind::kNumber:
            return number_in(value) ? "" : " is not a whole number";
        case ShapeMember::Kind::kFlag:
            return value.is_bool() ? "" : " is neither true nor false";
        case ShapeMember::Kind::kObject:
            if (!value.is_object()) {
                return " is not an object";
            }
            return member.shape == nullptr ? ""
                                           : fault_in_object(*member.shape, value.get_object());
        case ShapeMember::Kind::kAny:
            break;
    }
    return {};
}

std::string fault_in_list(const ShapeMember& member, const boost::json::array& list) {
    for (std::size_t index = 0; index < list.size(); ++index) {
        if (const std::string fault = fault_in_item(member, list[index]); !fault.empty()) {
            return '[' + std::to_string(index) + ']' + fault;
        }
    }
    return {};
}

std::string fault_in_map(const ShapeMember& member, const boost::json::object& map) {
    for (const auto& entry : map) {
        if (const std::string fault = fault_in_item(member, entry.value()); !fault.empty()) {
            // SECURITY: the key is the other side's text, so it stays out of a message for the terminal.
            return ".*" + fault;
        }
    }
    return {};
}

std::string fault_in_member(const ShapeMember& member, const boost::json::value* value) {
    if (value == nullptr || value->is_null()) {
        return member.required ? " is missing" : "";
    }
    if (member.count == ShapeMember::Count::kList) {
        return value->is_array() ? fault_in_list(member, value->get_array()) : " is not a list";
    }
    if (member.count == ShapeMember::Count::kMap) {
        return value->is_object() ? fault_in_map(member, value->get_object()) : " is not an object";
    }
    return fault_in_item(member, *value);
}

std::string fault_in_object(const Shape& shape, const boost::json::object& object) {
    for (const ShapeMember& member : shape.members) {
        const std::string fault = fault_in_member(member, object.if_contains(member.name));
        if (!fault.empty()) {
            return '.' + (member.name + fault);
        }
    }
    return {};
}

}  // namespace

Status check_shape(const Shape& shape, const boost::json::object& object) {
    const std::string fault = fault_in_object(shape, object);
    if (!fault.empty()) {
        return fail(Code::kBadAnswer, shape.name + fault);
    }
    return {};
}

std::optional<std::uint64_t> number_in(const boost::json::value& value) {
    if (value.is_uint64()) {
        return value.get_uint64();
    }
    if (value.is_int64() && value.get_int64() >= 0) {
        return static_cast<std::uint64_t>(value.get_int64());
    }
    if (const auto* text = value.if_string()) {
        std::uint64_t number = 0;
        const auto [end, error] = std::from_chars(text->begin(), text->end(), number);
        if (error == std::errc() && end == text->end()) {
            return number;
        }
    }
    return std::nullopt;
}

}  // namespace sanquan::api
