#include "client/support/answer.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <boost/json/value.hpp>
#include <charconv>
#include <utility>

#include "ledger/codec/json_format.h"

namespace sanquan::inline support {
namespace {

// A member whose own name has a dot, as parameters do, goes before a path.
const boost::json::value& member_value(const boost::json::object& object, std::string_view name) {
    static const boost::json::value none;
    if (const auto* value = object.if_contains(name)) {
        return *value;
    }
    const std::size_t dot = name.find('.');
    const auto* inner =
        dot == std::string_view::npos ? nullptr : object.if_contains(name.substr(0, dot));
    return inner != nullptr && inner->is_object()
               ? member_value(inner->get_object(), name.substr(dot + 1))
               : none;
}

void drop_unknown_fields(boost::json::value& value, const google::protobuf::Descriptor& type) {
    if (auto* items = value.if_array()) {
        for (auto& item : *items) {
            drop_unknown_fields(item, type);
        }
    } else if (auto* members = value.if_object()) {
        boost::json::object known;
        for (auto& member : *members) {
            const auto* field = type.FindFieldByName(std::string(member.key()));
            if (field == nullptr || member.value().is_null()) {
                continue;
            }
            if (field->message_type() != nullptr) {
                drop_unknown_fields(member.value(), *field->message_type());
            }
            known[member.key()] = std::move(member.value());
        }
        value = std::move(known);
    }
}

}  // namespace

std::string member_text(const boost::json::object& object, std::string_view name) {
    const auto* text = member_value(object, name).if_string();
    return text == nullptr ? std::string() : std::string(text->data(), text->size());
}

std::uint64_t member_number(const boost::json::object& object, std::string_view name) {
    if (const auto* small = member_value(object, name).if_int64()) {
        return static_cast<std::uint64_t>(*small);
    }
    if (const auto* large = member_value(object, name).if_uint64()) {
        return *large;
    }
    const std::string text = member_text(object, name);
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

const boost::json::object& member_object(const boost::json::object& object, std::string_view name) {
    static const boost::json::object none;
    const auto* found = member_value(object, name).if_object();
    return found != nullptr ? *found : none;
}

std::vector<boost::json::object> member_objects(const boost::json::object& object,
                                                std::string_view name) {
    std::vector<boost::json::object> objects;
    for (const auto& item : member_list(object, name)) {
        if (item.is_object()) {
            objects.push_back(item.get_object());
        }
    }
    return objects;
}

bool member_is_true(const boost::json::object& object, std::string_view name) {
    const bool* flag = member_value(object, name).if_bool();
    return flag != nullptr && *flag;
}

const boost::json::array& member_list(const boost::json::object& object, std::string_view name) {
    static const boost::json::array none;
    const auto* found = member_value(object, name).if_array();
    return found != nullptr ? *found : none;
}

std::vector<std::string> member_texts(const boost::json::object& object, std::string_view name) {
    std::vector<std::string> texts;
    for (const auto& item : member_list(object, name)) {
        if (const auto* text = item.if_string()) {
            texts.emplace_back(text->data(), text->size());
        }
    }
    return texts;
}

std::uint64_t stamp_height(const boost::json::object& answer) {
    return member_number(answer, "stamp.height");
}

Status read_record(const boost::json::object& object, google::protobuf::Message& record) {
    boost::json::value known = object;
    drop_unknown_fields(known, *record.GetDescriptor());
    return from_json(known, record);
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
