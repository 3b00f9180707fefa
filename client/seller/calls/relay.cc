#include "client/seller/calls/relay.h"

#include <algorithm>
#include <utility>

#include "client/lib/call_headers.h"
#include "client/seller/calls/content_coding.h"
#include "client/seller/calls/links.h"
#include "client/support/problem_document.h"

namespace sanquan::seller {
namespace {

constexpr std::size_t kLinkBaseBytesMax = 128;
// BOUND: a buyer reads 16 KiB of head, and Python's library 100 lines. It must not pay for an answer that it cannot read.
constexpr std::size_t kPassedHeadBytesMax = 12U << 10U;
constexpr std::size_t kPassedHeadersMax = 64;
constexpr std::string_view kCodingHeader = "Content-Encoding";
// Released buyers refuse a free answer with a status of success.
constexpr unsigned kMarkedFailureStatus = 422;

bool is_status_among(unsigned status, std::initializer_list<unsigned> statuses) {
    return std::ranges::count(statuses, status) > 0;
}

void drop_coding_header(OriginAnswer& answer) {
    std::erase_if(answer.headers, [](const auto& header) {
        return client::is_same_name(header.first, kCodingHeader);
    });
}

// Empty if the header does not pass.
std::string passed_value(const RelayedCall& call, const std::string& name, std::string value) {
    const auto is_named = [&](const std::string& one) { return client::is_same_name(one, name); };
    if (!client::is_usual_answer_header(name) &&
        std::ranges::none_of(call.api.answer_headers, is_named)) {
        return {};
    }
    const auto change = [&](std::string_view link) {
        return buyers_link(call.api, call.target, link);
    };
    if (client::is_link_header(name) || value.starts_with("http://") ||
        value.starts_with("https://")) {
        value = client::change_links(name, value, change);
    } else if (value.starts_with('/') && value.find('?') != std::string::npos) {
        value = change(value).value_or(value);
    } else if (value.starts_with('{')) {
        value = with_buyers_links(call.api, call.target, value, "").value_or(value);
    }
    const auto is_own = [&](const std::string& link) { return shows_address(call.api, link); };
    if (is_own(value) && std::ranges::none_of(call.api.public_links, is_own)) {
        return {};
    }
    return client::is_header_text(value) ? std::move(value) : client::escape_invisible(value, "");
}

Status pass_headers(const RelayedCall& call, OriginAnswer& answer) {
    std::size_t bytes = answer.content_type.size();
    for (auto& [name, value] : answer.headers) {
        value = call.wishes.takes_headers ? passed_value(call, name, std::move(value)) : "";
        bytes += value.empty() ? 0 : name.size() + value.size();
    }
    std::erase_if(answer.headers, [](const auto& header) { return header.second.empty(); });
    return bytes <= kPassedHeadBytesMax && answer.headers.size() <= kPassedHeadersMax
               ? Status()
               : fail(Code::kCallFailed, "the headers of the service's answer are too long");
}

Status pass_body(const RelayedCall& call, OriginAnswer& answer) {
    if (!call.wishes.takes_headers || answer.status == 206 || answer.body.empty()) {
        return {};
    }
    const std::string_view coding = client::header_value(answer.headers, kCodingHeader);
    const auto plain = coding.empty()
                           ? Result<std::string>()
                           : decompress(coding, answer.body, client::kCallAnswerBytesMax);
    if (!plain) {
        // What is too large to look into, or in another coding, passes as it is.
        return plain.error().code == Code::kCallFailed ? tl::unexpected(plain.error()) : Status();
    }
    auto changed =
        answer.content_type.find("json") == std::string::npos
            ? std::nullopt
            : with_buyers_links(call.api, call.target, coding.empty() ? answer.body : *plain,
                                call.wishes.link_base);
    if (!changed) {
        return {};
    }
    if (changed->size() > client::kCallAnswerBytesMax) {
        return fail(Code::kCallFailed, "the service's answer is too large with the buyer's links");
    }
    SANQUAN_TRY_ASSIGN(answer.body, coding.empty() ? Result<std::string>(*std::move(changed))
                                                   : compress_as(coding, *changed));
    return {};
}

// SECURITY: the body of such an answer may quote the seller's secrets or addresses, so only status and headers pass.
Status prepare_notice(const RelayedCall& call, OriginAnswer& answer) {
    const Error failure{Code::kCallFailed,
                        "the service answered with status " + std::to_string(answer.status)};
    answer.body.clear();
    answer.content_type.clear();
    drop_coding_header(answer);
    SANQUAN_TRY(pass_headers(call, answer));
    if (is_status_among(answer.status, {429, 503}) &&
        !client::header_value(answer.headers, "Retry-After").empty()) {
        answer.content_type = "application/problem+json";
        answer.body = problem_document(failure, answer.status,
                                       call.request.header("Accept-Language").starts_with("zh"));
        return {};
    }
    if (is_status_among(answer.status, {301, 302, 303, 307, 308}) && call.wishes.takes_headers) {
        return client::header_value(answer.headers, "Location").starts_with('/')
                   ? Status()
                   : fail(failure.code, failure.context + ", which leads to no route that is sold");
    }
    return answer.status == 304 && call.wishes.takes_headers ? Status() : tl::unexpected(failure);
}

const SuccessMark* success_mark_of(const RelayedCall& call) {
    const auto route = call.api.routes.find(call.route.substr(0, call.route.find('/')));
    if (route == call.api.routes.end()) {
        return nullptr;
    }
    const auto& mark = route->second.success;
    return mark ? &*mark : nullptr;
}

// SECURITY: an answer without the member is withheld. Otherwise a buyer could ask for another format, and get the data for free.
Status apply_success_mark(const RelayedCall& call, OriginAnswer& answer) {
    const SuccessMark* mark = success_mark_of(call);
    if (mark == nullptr || answer.status / 100 != 2) {
        return {};
    }
    SANQUAN_TRY(fit_coding({}, answer));
    const CallOutcome outcome = mark->judge(answer.body);
    if (outcome == CallOutcome::kUnmarked) {
        return fail(Code::kCallFailed,
                    "the service's answer lacks the JSON member that means success");
    }
    answer.status = outcome == CallOutcome::kSuccess ? answer.status : kMarkedFailureStatus;
    return {};
}

}  // namespace

Result<BuyerWishes> read_wishes(const ServerRequest& request) {
    BuyerWishes wishes{request.has_header(client::kProtocolHeader)};
    if (wishes.takes_headers) {
        wishes.link_base = request.header(client::kBaseHeader);
        std::ranges::copy_if(request.headers, std::back_inserter(wishes.headers),
                             client::is_passed_request_header, &HeaderList::value_type::first);
    }
    if (!client::is_header_text(request.header("Content-Type")) ||
        !client::is_header_text(request.header("Accept")) ||
        !std::ranges::all_of(wishes.headers, client::is_header_text,
                             &HeaderList::value_type::second) ||
        (request.method != "POST" && !request.body.empty())) {
        return fail(Code::kBadRequest, "headers are ASCII, and only POST has a body");
    }
    if (wishes.link_base.size() > kLinkBaseBytesMax ||
        !client::is_visible_ascii(wishes.link_base)) {
        return fail(Code::kBadRequest, "X-Sanquan-Base takes at most 128 visible characters");
    }
    return wishes;
}

// SECURITY: the path comes from the seller's configuration. The buyer's values are decoded, checked and encoded anew.
Result<std::string> origin_target(const ServedApi& api, std::string_view method,
                                  const client::CallText& call) {
    const std::string_view name = call.route.substr(0, call.route.find('/'));
    const auto found = api.routes.find(name);
    if (found == api.routes.end() || (found->second.path.names().empty() && name != call.route)) {
        return fail(Code::kCallRouteUnknown);
    }
    const ServedRoute& route = found->second;
    if (route.method != method) {
        return fail(Code::kMethodNotAllowed, "use " + route.method);
    }
    SANQUAN_TRY_ASSIGN(const auto values,
                       client::parse_path_values(call.route.substr(name.size())));
    if (values.size() != route.path.names().size()) {
        std::string form(name);
        for (const std::string& parameter : route.path.names()) {
            form.append("/{").append(parameter).append("}");
        }
        return fail(Code::kBadRequest, "write " + form + ", with a value for each name in braces");
    }
    std::string target = route.path.fill(values);
    if (route.is_neighbour(target)) {
        return fail(Code::kBadRequest, "this value would lead to another path of the service");
    }
    return std::move(target.append(call.query));
}

// SECURITY: nothing of the buyer's can hold a line break.
std::string origin_request(const RelayedCall& call, std::string_view buyer,
                           std::string_view idempotency_key) {
    constexpr std::size_t kUsualHeadBytes = 512;
    const ServerRequest& request = call.request;
    std::string text;
    text.reserve(kUsualHeadBytes + call.api.header_lines.size() + request.body.size());
    const auto add = [&text](std::string_view name, std::string_view value) {
        if (!value.empty()) {
            text.append(name).append(": ").append(value).append("\r\n");
        }
    };
    text.append(request.method).append(" ").append(call.target);
    text.append(" HTTP/1.1\r\n").append(call.api.header_lines);
    const bool is_read_here = success_mark_of(call) != nullptr;
    for (const auto& [name, value] : call.wishes.headers) {
        // A buyer cannot add to a header that the seller has fixed.
        const auto is_named = [&own = name](const std::string& one) {
            return client::is_same_name(one, own);
        };
        if (std::ranges::none_of(call.api.fixed_headers, is_named) &&
            (!is_read_here || !is_named("Accept-Encoding"))) {
            add(name, value);
        }
    }
    if (is_read_here || client::header_value(call.wishes.headers, "Accept-Encoding").empty()) {
        add("Accept-Encoding", "identity");
    }
    add("Idempotency-Key", idempotency_key);
    add("X-Sanquan-Buyer", buyer);
    add("Content-Type", request.header("Content-Type"));
    add("Accept", request.header("Accept"));
    add("Content-Length", request.method == "POST" ? std::to_string(request.body.size()) : "");
    text.append("\r\n").append(request.body);
    return text;
}

std::optional<std::string> corrected_target(const RelayedCall& call, const OriginAnswer& answer) {
    const bool keeps_method =
        is_status_among(answer.status, {307, 308}) ||
        (is_status_among(answer.status, {301, 302}) && call.request.method == "GET");
    return keeps_method ? target_with_other_slash(call.target,
                                                  client::header_value(answer.headers, "Location"))
                        : std::nullopt;
}

Status prepare_answer(const RelayedCall& call, OriginAnswer& answer) {
    const bool is_buyers_mistake =
        answer.status / 100 == 4 && !is_status_among(answer.status, {401, 403, 407, 408, 429});
    if (answer.status / 100 != 2 && !is_buyers_mistake) {
        return prepare_notice(call, answer);
    }
    if (answer.may_be_cut && !call.api.allows_cut_answers) {
        return fail(Code::kCallFailed,
                    "the service's answer has neither a length nor chunks, so it may have been "
                    "cut; the seller can send Content-Length, or set allow_cut_answers = true");
    }
    SANQUAN_TRY(apply_success_mark(call, answer));
    SANQUAN_TRY(fit_coding(call.wishes, answer));
    SANQUAN_TRY(pass_headers(call, answer));
    return pass_body(call, answer);
}

Status fit_coding(const BuyerWishes& wishes, OriginAnswer& answer) {
    const std::string_view coding = client::header_value(answer.headers, kCodingHeader);
    const bool is_plain = answer.body.empty() || client::is_same_name(coding, "identity");
    if (coding.empty() ||
        (!is_plain &&
         accepts_coding(client::header_value(wishes.headers, "Accept-Encoding"), coding))) {
        return {};
    }
    if (!is_plain) {
        auto plain = decompress(coding, answer.body, client::kCallAnswerBytesMax);
        if (!plain) {
            return fail(Code::kCallFailed, plain.error().context);
        }
        answer.body = *std::move(plain);
    }
    drop_coding_header(answer);
    return {};
}

}  // namespace sanquan::seller
