#include "node/gateway/http/problem.h"

#include <algorithm>
#include <boost/beast/core/string.hpp>
#include <boost/json/serialize.hpp>
#include <charconv>

namespace sanquan::node {
namespace {

namespace json = boost::json;

std::string stamp_height(const Stamp& stamp) { return std::to_string(stamp.height.value); }

}  // namespace

unsigned http_status(Code code) {
    // The few codes for which HTTP has a word of its own; the rest follow from their group.
    if (code == Code::kNotFound || code == Code::kNoSuchResource) {
        return 404;
    }
    if (code == Code::kMethodNotAllowed) {
        return 405;
    }
    if (code == Code::kUnsupportedMediaType) {
        return 415;
    }
    if (code == Code::kAuthenticationRequired || code == Code::kAuthenticationFailed ||
        code == Code::kClientCertificateExpired) {
        return 401;
    }
    if (code == Code::kTransactionTooLarge || code == Code::kTooLong) {
        return 413;
    }
    // What was sent is beyond a bound: sending it again later cannot help, as 429 would say.
    if (code == Code::kAmountOverflow || code == Code::kTooDeep || code == Code::kWindowTooLong ||
        code == Code::kConstraintLimit) {
        return 400;
    }
    if (code == Code::kTimeout) {
        return 504;
    }
    switch (info(code).group) {
        case CodeGroup::kOk:
            return 200;
        case CodeGroup::kMalformed:
            return 400;
        case CodeGroup::kUnauthorised:
            return 403;
        case CodeGroup::kConflict:
        case CodeGroup::kExpired:
            return 409;
        case CodeGroup::kLimit:
            return 429;
        case CodeGroup::kOperating:
            return 503;
    }
    return 500;
}

Answer json_answer(const Stamp& stamp, json::object body, unsigned status) {
    json::object mark;
    mark["height"] = stamp_height(stamp);
    mark["state_root"] = stamp.state_root.hex();
    mark["time_ms"] = std::to_string(stamp.time.value);
    body["stamp"] = std::move(mark);
    Answer answer;
    answer.status = status;
    answer.body = json::serialize(body);
    answer.headers = {{"X-Sanquan-Height", stamp_height(stamp)},
                      {"X-Sanquan-State-Root", stamp.state_root.hex()}};
    return answer;
}

Answer problem(const Error& error, Language language, json::object more,
               std::optional<unsigned> status) {
    const CodeInfo& code = info(error.code);
    Answer answer;
    answer.status = status.value_or(http_status(error.code));
    answer.refusal = error.code;
    answer.content_type = "application/problem+json";
    json::object body = std::move(more);
    body["type"] = "urn:sanquan:code:" + std::string(code.text);
    body["title"] = language == Language::kChinese ? code.chinese : code.english;
    body["status"] = answer.status;
    body["code"] = code.text;
    body["number"] = static_cast<std::uint32_t>(error.code);
    body["detail"] = error.context;
    answer.body = json::serialize(body);
    answer.charge = answer.status == 400 || answer.status == 401 || answer.status == 403;
    if (answer.status == 429 || answer.status == 503) {
        answer.headers.emplace_back("Retry-After", "1");
    }
    if (answer.status == 405) {
        answer.headers.emplace_back("Allow", error.context);  // RFC 9110, 15.5.6
    }
    if (answer.status == 401) {
        answer.headers.emplace_back("WWW-Authenticate", "Sanquan");
    }
    return answer;
}

Answer problem(const Error& error, Language language) { return problem(error, language, {}); }

Language preferred_language(std::string_view accept_language) {
    Language best = Language::kEnglish;
    double best_weight = 0;
    while (!accept_language.empty()) {
        std::string_view range = accept_language.substr(0, accept_language.find(','));
        accept_language.remove_prefix(std::min(range.size() + 1, accept_language.size()));
        range.remove_prefix(std::min(range.find_first_not_of(" \t"), range.size()));
        double weight = 1;  // RFC 9110, 12.4.2
        if (const auto equals = range.find('='); equals != std::string_view::npos) {
            std::from_chars(range.data() + equals + 1, range.data() + range.size(), weight);
        }
        const auto primary = range.substr(0, range.find_first_of("-_; \t"));
        const bool is_chinese = boost::beast::iequals(primary, "zh");
        if (weight > best_weight && (is_chinese || boost::beast::iequals(primary, "en"))) {
            best = is_chinese ? Language::kChinese : Language::kEnglish;
            best_weight = weight;
        }
    }
    return best;
}

}  // namespace sanquan::node
