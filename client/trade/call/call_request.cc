#include "client/trade/call/call_request.h"

#include <algorithm>
#include <cstddef>
#include <cstring>

#include "client/lib/call_protocol.h"
#include "client/lib/route_path.h"
#include "ledger/crypto/digest.h"

namespace sanquan::trade {
namespace {

// The seller takes a head of 8 KiB, of which the protocol needs less than one.
constexpr std::size_t kOwnHeadBytesMax = 7U << 10U;

Status check_route(const Language& language, const wire::CallOffer& offer, CallRequest& request) {
    const auto route = std::ranges::find(offer.routes(), request.route, &wire::CallRoute::name);
    if (route == offer.routes().end()) {
        std::string names;
        for (const wire::CallRoute& one : offer.routes()) {
            names += (names.empty() ? "" : ", ") + one.name();
        }
        return fail(Code::kCallRouteUnknown,
                    language.say("the routes are: {0}", "可用接口：{0}", names));
    }
    if (request.method.empty()) {
        request.method = route->method();
    }
    if (request.method != route->method() || (request.method == "GET" && !request.body.empty())) {
        return fail(
            Code::kMethodNotAllowed,
            route->method() == "GET"
                ? language.say("{0} takes GET without a body, as in '{0}?name=value'",
                               "{0} 只接受不带正文的 GET 请求，如 '{0}?名称=值'", route->name())
                : language.say("{0} takes POST", "{0} 只接受 POST 请求", route->name()));
    }
    return {};
}

}  // namespace

std::uint64_t digest_of_request(const CallRequest& request) {
    const auto digest =
        hash(HashAlgorithm::kSha256,
             {request.route, request.values, request.query, "\n", request.content_type, "\n",
              request.accept, client::selecting_headers(request.headers), "\n", request.body});
    std::uint64_t number = 0;
    std::memcpy(&number, digest.view().data(), sizeof number);
    return number;
}

void set_target(CallRequest& request, std::string_view target) {
    target.remove_prefix(target.starts_with('/') ? 1 : 0);
    const std::string_view path = target.substr(0, target.find('?'));
    request.route = path.substr(0, path.find('/'));
    request.values = client::escape_invisible(path.substr(request.route.size()), " #");
    request.query = client::escape_invisible(target.substr(path.size()), " #");
}

Status check_request(const Language& language, const wire::CallOffer& offer, CallRequest& request) {
    SANQUAN_TRY(check_route(language, offer, request));
    if (const auto values = client::parse_path_values(request.values); !values) {
        return fail(Code::kBadRequest,
                    language.chinese ? "路径参数须为可见的 UTF-8 "
                                       "文本，只编码一次，不能为空或只有点号，也不能含 / \\ ; ? #"
                                     : values.error().context);
    }
    std::string headers = request.content_type + request.accept;
    for (const auto& [name, value] : request.headers) {
        headers.append(name).append(value);
    }
    if (request.body.size() > client::kCallBodyBytesMax ||
        request.query.size() + request.values.size() + headers.size() > kOwnHeadBytesMax) {
        return fail(Code::kTooLong,
                    language.say("a body may have {0} bytes, and query and headers {1}",
                                 "正文最多 {0} 字节，查询参数与请求头合计最多 {1} 字节",
                                 client::kCallBodyBytesMax, kOwnHeadBytesMax));
    }
    if (request.id.size() > client::kCallIdBytesMax || !client::is_visible_ascii(request.id) ||
        !client::is_header_text(headers)) {
        return fail(Code::kBadRequest,
                    language.say("headers must be ASCII, and an id at most {0} characters without "
                                 "blanks",
                                 "请求头须为 ASCII 字符；调用编号最多 {0} 个字符，且不含空格",
                                 client::kCallIdBytesMax));
    }
    return {};
}

}  // namespace sanquan::trade
