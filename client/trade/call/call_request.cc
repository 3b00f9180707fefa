#include "client/trade/call/call_request.h"

#include <algorithm>
#include <cstddef>

#include "client/lib/call_protocol.h"
#include "client/trade/seller_link.h"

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

void set_target(CallRequest& request, std::string_view target) {
    target.remove_prefix(target.starts_with('/') ? 1 : 0);
    request.route = target.substr(0, target.find('?'));
    for (const char one : target.substr(request.route.size())) {
        if (one > ' ' && one <= '~' && one != '#') {
            request.query += one;
        } else {
            request.query += fmt::format("%{0:02X}", static_cast<unsigned char>(one));
        }
    }
}

Status check_request(const Language& language, const wire::CallOffer& offer, CallRequest& request) {
    SANQUAN_TRY(check_route(language, offer, request));
    if (request.body.size() > client::kCallBodyBytesMax ||
        request.query.size() + request.content_type.size() + request.accept.size() >
            kOwnHeadBytesMax) {
        return fail(Code::kTooLong,
                    language.say("a body may have {0} bytes, and query and headers {1}",
                                 "正文最多 {0} 字节，查询参数与请求头合计最多 {1} 字节",
                                 client::kCallBodyBytesMax, kOwnHeadBytesMax));
    }
    if (request.id.size() > client::kCallIdBytesMax || !client::is_visible_ascii(request.id) ||
        !is_header_text(request.content_type + request.accept)) {
        return fail(Code::kBadRequest,
                    language.say("headers must be ASCII, and an id at most {0} characters without "
                                 "blanks",
                                 "请求头须为 ASCII 字符；调用编号最多 {0} 个字符，且不含空格",
                                 client::kCallIdBytesMax));
    }
    return {};
}

}  // namespace sanquan::trade
