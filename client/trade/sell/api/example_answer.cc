#include "client/trade/sell/api/example_answer.h"

#include <fmt/format.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "client/seller/calls/success_mark.h"
#include "ledger/base/text.h"

namespace sanquan::trade {
namespace {

constexpr std::ptrdiff_t kMemberDigitsMax = 4;
constexpr std::int64_t kFirstFailureCode = 400;
constexpr std::int64_t kLastFailureCode = 599;

// Some services use telephone numbers, ID numbers or mail addresses as keys.
bool may_be_data(std::string_view name) {
    const auto is_digit = [](char one) { return one >= '0' && one <= '9'; };
    return !check_name(name) || name.find('@') != std::string_view::npos ||
           std::ranges::count_if(name, is_digit) > kMemberDigitsMax;
}

// BOUND: the parser limits the depth.
std::string without_values(const boost::json::value& value) {
    std::vector<std::string> parts;
    if (const auto* list = value.if_array()) {
        // The longest entry shows the most members.
        std::string longest;
        for (const auto& entry : *list) {
            longest = std::ranges::max(longest, without_values(entry), {}, &std::string::size);
        }
        return list->size() > 1 ? fmt::format("[{} ×{}]", longest, list->size())
                                : fmt::format("[{}]", longest);
    }
    if (const auto* object = value.if_object()) {
        for (const auto& member : *object) {
            const std::string_view name = member.key();
            parts.push_back(fmt::format("\"{}\": {}", may_be_data(name) ? "***" : name,
                                        without_values(member.value())));
        }
        return fmt::format("{{{}}}", fmt::join(parts, ", "));
    }
    if (value.is_string()) {
        return "\"***\"";
    }
    return value.is_number() ? "***" : boost::json::serialize(value);
}

}  // namespace

std::string hide_answer_values(std::string_view body) {
    const auto document = seller::parse_service_json(body);
    return document ? without_values(*document) : "";
}

std::string sign_of_failure(std::string_view body) {
    const auto document = seller::parse_service_json(body);
    if (!document || !document->is_object()) {
        return {};
    }
    for (const char* name : {"code", "status", "ok", "success"}) {
        const auto* member = document->get_object().if_contains(name);
        if (member == nullptr) {
            continue;
        }
        const std::int64_t code = member->is_int64() ? member->get_int64() : 0;
        if ((member->is_bool() && !member->get_bool()) ||
            (code >= kFirstFailureCode && code <= kLastFailureCode)) {
            return fmt::format("{}={}", name, boost::json::serialize(*member));
        }
    }
    return {};
}

}  // namespace sanquan::trade
