#include "client/cli/shell/record_json.h"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <charconv>
#include <cstdio>

#include "ledger/base/error.h"
#include "ledger/base/text.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/model/fact_money.h"
#include "ledger/model/state_record.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kReceiptBytesMax = 16U << 20U;

void name_codes(json::object& receipt) {
    const auto name_one = [](json::object& object) {
        const auto* number = object.if_contains("code");
        if (number != nullptr && number->is_int64()) {
            const auto code = code_from_number(static_cast<std::uint32_t>(number->get_int64()));
            object["code"] = code ? json::value(text(*code)) : json::value("UNKNOWN");
        } else if (number != nullptr && number->is_uint64()) {
            const auto code = code_from_number(static_cast<std::uint32_t>(number->get_uint64()));
            object["code"] = code ? json::value(text(*code)) : json::value("UNKNOWN");
        }
    };
    name_one(receipt);
    for (auto& result : receipt["results"].as_array()) {
        name_one(result.as_object());
    }
}

}  // namespace

json::value decoded_record(const Bytes& key, const Bytes& value) {
    const auto record = decode_record(key, value);
    return record != nullptr ? json::value(to_json(*record)) : json::string(to_hex(value));
}

json::value decoded_receipt(const Bytes& receipt) {
    const auto message = decode<wire::Receipt>(receipt, kReceiptBytesMax);
    if (!message) {
        return json::string(to_hex(receipt));
    }
    json::object object = to_json(*message);
    name_codes(object);
    for (auto& result : object["results"].as_array()) {
        add_fact_money(result.as_object());
    }
    return object;
}

std::string member_text(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    const auto* text = value == nullptr ? nullptr : value->if_string();
    return text == nullptr ? std::string() : std::string(text->data(), text->size());
}

std::uint64_t member_number(const json::object& object, std::string_view name) {
    const auto* value = object.if_contains(name);
    if (value != nullptr && value->is_int64()) {
        return static_cast<std::uint64_t>(value->get_int64());
    }
    const std::string text = member_text(object, name);
    std::uint64_t number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

const json::object& member_object(const json::object& object, std::string_view name) {
    static const json::object none;
    const auto* value = object.if_contains(name);
    return value != nullptr && value->is_object() ? value->get_object() : none;
}

std::vector<json::object> member_objects(const json::object& object, std::string_view name) {
    std::vector<json::object> objects;
    if (const auto* list = object.if_contains(name); list != nullptr && list->is_array()) {
        for (const auto& item : list->get_array()) {
            if (item.is_object()) {
                objects.push_back(item.get_object());
            }
        }
    }
    return objects;
}

std::string visible(std::string_view text) {
    std::string shown;
    for (std::size_t i = 0; i < text.size();) {
        const auto lead = static_cast<unsigned char>(text[i]);
        const std::size_t length = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
        // SECURITY: a malformed sequence is taken byte by byte, or it could hide a control character.
        const bool is_whole = length == 1 || check_utf8(text.substr(i, length));
        const std::string_view piece = text.substr(i, is_whole ? length : 1);
        i += piece.size();
        std::uint32_t point = piece.size() == 1 ? lead : lead & (0x7fU >> length);
        for (std::size_t k = 1; k < piece.size(); ++k) {
            point = point << 6U | (static_cast<unsigned char>(piece[k]) & 0x3fU);
        }
        const bool hidden = point < 0x20 || (point >= 0x7f && point < 0xa0) || point == 0x61c ||
                            (point >= 0x200b && point <= 0x200f) ||
                            (point >= 0x2028 && point <= 0x202e) ||
                            (point >= 0x2060 && point <= 0x206f) || point == 0xfeff || !is_whole;
        if (!hidden) {
            shown += piece;
            continue;
        }
        char number[16];
        const int size = std::snprintf(number, sizeof number, "\\u{%x}", point);
        shown.append(number, static_cast<std::size_t>(size));
    }
    return shown;
}

}  // namespace sanquan::cli
