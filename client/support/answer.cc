#include "client/support/answer.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <charconv>

namespace sanquan::inline support {

std::string member_text(const boost::json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    const auto* text = value == nullptr ? nullptr : value->if_string();
    return text == nullptr ? std::string() : std::string(text->data(), text->size());
}

std::uint64_t member_number(const boost::json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    if (value != nullptr && value->is_int64()) {
        return static_cast<std::uint64_t>(value->get_int64());
    }
    const std::string text = member_text(object, name);
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

const boost::json::object& member_object(const boost::json::object& object, std::string_view name) {
    static const boost::json::object none;
    const auto* value = object.if_contains(name);
    return value != nullptr && value->is_object() ? value->get_object() : none;
}

std::vector<boost::json::object> member_objects(const boost::json::object& object,
                                                std::string_view name) {
    std::vector<boost::json::object> objects;
    if (const auto* list = object.if_contains(name); list != nullptr && list->is_array()) {
        for (const auto& item : list->get_array()) {
            if (item.is_object()) {
                objects.push_back(item.get_object());
            }
        }
    }
    return objects;
}

bool member_is_true(const boost::json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    return value != nullptr && value->is_bool() && value->get_bool();
}

std::optional<Code> find_code(std::string_view name_or_number) {
    constexpr std::uint32_t kCodesEnd = 10'000;
    for (std::uint32_t number = 0; number < kCodesEnd; ++number) {
        const auto code = code_from_number(number);
        if (code &&
            (info(*code).text == name_or_number || std::to_string(number) == name_or_number)) {
            return code;
        }
    }
    return std::nullopt;
}

}  // namespace sanquan::inline support
