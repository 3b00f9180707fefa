#include "client/seller/calls/success_mark.h"

#include <algorithm>
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <cstddef>
#include <system_error>

#include "client/lib/call_headers.h"
#include "client/lib/take_text.h"
#include "ledger/base/text.h"

namespace sanquan::seller {
namespace {

constexpr std::string_view kAnswerOrderMark = "\xEF\xBB\xBF";
constexpr std::size_t kAnswerDepthMax = 128;

}  // namespace

Result<SuccessMark> SuccessMark::parse(std::string_view text) {
    const bool is_plain = check_name(text).has_value();
    SuccessMark mark{std::string(client::without_blanks(client::take_until(text, "="))), {}};
    if (!is_plain || mark.pointer.empty() ||
        mark.pointer.find_first_of("/~!<>$[") != std::string::npos || text.empty() ||
        text.starts_with('=')) {
        return fail(Code::kBadApi,
                    "write a mark of success as MEMBER=VALUE, such as code=200 or result.ok=true");
    }
    mark.pointer.insert(mark.pointer.begin(), '.');
    std::ranges::replace(mark.pointer, '.', '/');
    while (!text.empty()) {
        mark.values.emplace_back(client::without_blanks(client::take_until(text, ",")));
    }
    return mark;
}

CallOutcome SuccessMark::judge(std::string_view body) const {
    const auto document = parse_service_json(body);
    std::error_code absent;
    const boost::json::value* member = document ? document->find_pointer(pointer, absent) : nullptr;
    if (member == nullptr || member->is_structured()) {
        return CallOutcome::kUnmarked;
    }
    const std::string written = boost::json::serialize(*member);
    const auto is_same = [&](std::string_view value) {
        return value == written ||
               (member->is_string() && value == std::string_view(member->get_string()));
    };
    return std::ranges::any_of(values, is_same) ? CallOutcome::kSuccess : CallOutcome::kFailure;
}

std::optional<boost::json::value> parse_service_json(std::string_view body) {
    body.remove_prefix(body.starts_with(kAnswerOrderMark) ? kAnswerOrderMark.size() : 0);
    boost::json::parse_options options;
    options.allow_invalid_utf8 = true;
    options.max_depth = kAnswerDepthMax;
    std::error_code error;
    std::optional<boost::json::value> document = boost::json::parse(body, error, {}, options);
    if (error) {
        document.reset();
    }
    return document;
}

}  // namespace sanquan::seller
