#include "client/import/catalogues/canonical_json.h"

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>
#include <charconv>
#include <cmath>
#include <vector>

namespace sanquan::imports::forms {
namespace {

// Number::toString of ECMAScript: the shortest digits, with an exponent only below 1e-6 and from 1e21.
std::string canonical_number(double number) {
    std::array<char, 32> buffer{};
    std::string digits(buffer.data(), std::to_chars(buffer.data(), buffer.data() + buffer.size(),
                                                    std::abs(number), std::chars_format::scientific)
                                          .ptr);
    const int exponent = std::stoi(digits.substr(digits.find('e') + 1));
    const auto places = static_cast<std::size_t>(std::abs(exponent));
    digits.erase(digits.find('e'));
    std::string text = number < 0 ? "-" : "";
    if (exponent < -6 || exponent > 20) {
        return text.append(digits)
            .append(exponent < 0 ? "e-" : "e+")
            .append(std::to_string(places));
    }
    std::erase(digits, '.');
    if (exponent < 0) {
        return text.append("0.").append(places - 1, '0').append(digits);
    }
    text.append(digits, 0, places + 1);
    return digits.size() > places + 1 ? text.append(".").append(digits, places + 1)
                                      : text.append(places + 1 - digits.size(), '0');
}

// Keys sort by UTF-16 units, which differs from UTF-8 only in that U+E000 to U+FFFF come last.
int utf16_rank(unsigned char byte) { return byte == 0xEE || byte == 0xEF ? byte + 0x100 : byte; }

void append_canonical(std::string& text, const boost::json::value& value) {
    if (const auto* object = value.if_object()) {
        std::vector<const boost::json::key_value_pair*> members;
        members.reserve(object->size());
        for (const auto& member : *object) {
            members.push_back(&member);
        }
        std::ranges::sort(members, [](const auto* left, const auto* right) {
            return std::ranges::lexicographical_compare(left->key(), right->key(), {}, utf16_rank,
                                                        utf16_rank);
        });
        text += '{';
        for (const auto* member : members) {
            text.append(member == members.front() ? "" : ",")
                .append(boost::json::serialize(member->key()))
                .append(":");
            append_canonical(text, member->value());
        }
        text += '}';
    } else if (const auto* list = value.if_array()) {
        text += '[';
        for (const auto& item : *list) {
            text += &item == list->data() ? "" : ",";
            append_canonical(text, item);
        }
        text += ']';
    } else {
        text += value.is_number() ? canonical_number(value.to_number<double>())
                                  : boost::json::serialize(value);
    }
}

}  // namespace

std::string canonical_json(const boost::json::value& value) {
    std::string text;
    append_canonical(text, value);
    return text;
}

}  // namespace sanquan::imports::forms
