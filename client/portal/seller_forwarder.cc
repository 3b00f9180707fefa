#include "client/portal/seller_forwarder.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>

#include "client/api/answers.h"
#include "client/lib/download_request.h"
#include "client/seller/route_guide.h"
#include "client/seller/uploads.h"

namespace sanquan::portal {
namespace {

constexpr std::chrono::seconds kSellerSilenceMax{30};
constexpr std::chrono::seconds kSellerConnectMax{10};
// BOUND: a refusal or the answer to an upload, which are held whole.
constexpr std::size_t kSellerNoteBytesMax = 16U << 10U;
constexpr std::size_t kRelayBufferBytes = 128U << 10U;

// SECURITY: a service shows its metrics to its own machine, where this program may run. Only what buyers need passes.
bool is_for_buyers(std::string_view target) {
    return target.starts_with(client::kFilesPath) || target.starts_with("/v1/samples/") ||
           target.starts_with(seller::kRoutesPath) ||
           target.substr(0, target.find('?')) == "/readyz";
}

// A platform company may deliver its own files from one server, and host others' on another.
Result<trade::Service> load_service(NodeForwarder& nodes, const std::string& organisation,
                                    bool as_host) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::ServiceAnswer::read(
                           nodes.get("/v1/services/" + client::encode_segment(organisation))));
    const auto service = as_host ? answer.hosting().service() : answer.service();
    if (service.empty()) {
        return fail(Code::kNoService, organisation);
    }
    return trade::read_service(organisation, service);
}

// SECURITY: the seller chooses these values, and its file must never count as a page or script of the console.
Result<HeaderMap> headers_of_file(const Curl& curl) {
    constexpr std::array<std::string_view, 5> kPassed = {
        "Content-Length", "Content-Range", client::kSizeHeader, client::kContentHeader,
        client::kSaltHeader};
    HeaderMap headers{{"Content-Type", "application/octet-stream"}};
    for (const std::string_view name : kPassed) {
        std::string value = curl.header(name).value_or("");
        if (!std::ranges::all_of(value, [](char one) { return one >= ' ' && one <= '~'; })) {
            return fail(Code::kSellerAnswerInvalid, "a header has a control character");
        }
        headers.emplace(name, std::move(value));
    }
    // Without a length, the browser would take a cut answer for a whole one.
    if (headers["Content-Length"].empty()) {
        return fail(Code::kSellerAnswerInvalid, "its answer has no length");
    }
    return headers;
}

unsigned status_of_failure(Code code) {
    if (code == Code::kNoService || code == Code::kNotFound) {
        return 404;
    }
    if (code == Code::kForbidden || code == Code::kRateLimited) {
        return code == Code::kForbidden ? 403 : 429;
    }
    return info(code).group == CodeGroup::kOperating ? 503 : 502;
}

Error relay_failure(const trade::Service& service, const Error& failure) {
    if (failure.code == Code::kForbidden) {
        return {failure.code, service.address +
                                  " is not a public address, and the portal's operator has not "
                                  "listed it in private_services"};
    }
    return trade::seller_failure(service, failure);
}

}  // namespace

SellerTarget::SellerTarget(const ServerRequest& request) {
    const std::string rest = request.target.substr(kSellersPath.size());
    organisation = rest.substr(0, rest.find('/'));
    target = rest.substr(organisation.size());
}

bool SellerTarget::is_upload() const { return target.starts_with(seller::kUploadsPath); }

bool SellerTarget::moves_file() const {
    return is_upload() || target.starts_with(client::kFilesPath);
}

// SECURITY: any member can publish any address. A web proxy would resolve the name where we cannot judge the result.
void SellerForwarder::confine(CurlRequest& aimed, CurlHooks& hooks) const {
    aimed.may_tunnel = false;
    aimed.connect_timeout = kSellerConnectMax;
    hooks.may_connect = [this](const IpAddress& address, std::uint16_t port) {
        return is_public_address(address) || is_in_ranges(*listed_, address, port);
    };
}

Status SellerForwarder::relay(const trade::Service& service, const client::HttpRequest& request,
                              LocalConnection& browser) {
    SANQUAN_TRY_ASSIGN(CurlRequest aimed, trade::aim_at(service, request));
    aimed.silence_max = kSellerSilenceMax;
    aimed.receive_buffer_bytes = kRelayBufferBytes;
    const bool is_post = request.method == "POST";
    if (is_post) {
        aimed.method = CurlRequest::Method::kPost;
        aimed.streamed_body_bytes = browser.body_left();
        aimed.headers.insert(aimed.headers.end(),
                             {"Content-Type: application/octet-stream", "Expect:"});
    }
    bool streaming = false;
    std::string note;
    CurlHooks hooks;
    hooks.on_head = [&](unsigned status) -> Status {
        if (!is_post && (status == 200 || status == 206)) {
            SANQUAN_TRY_ASSIGN(auto headers, headers_of_file(curl_));
            browser.answer(status, std::move(headers), std::nullopt);
            streaming = true;
        }
        return {};
    };
    hooks.on_data = [&](ByteView piece) -> Status {
        if (streaming) {
            return browser.write(piece) ? Status() : fail(Code::kIo, "the browser is gone");
        }
        return note.append(piece).size() <= kSellerNoteBytesMax
                   ? Status()
                   : fail(Code::kSellerAnswerInvalid, "its answer is too long");
    };
    hooks.fill_body = [&](std::span<char> buffer) { return browser.read_body(buffer); };
    hooks.reword = [&](const Error& failure) { return relay_failure(service, failure); };
    if (listed_) {
        confine(aimed, hooks);
    }
    const auto status = curl_.perform(aimed, hooks);
    if (streaming) {
        return {};  // the connection ends, and the browser asks for whatever is missing
    }
    if (!status) {
        return tl::unexpected(status.error());
    }
    if (*status != 200 && (*status < 400 || *status > 599)) {
        return fail(Code::kSellerAnswerInvalid, "it answered HTTP " + std::to_string(*status));
    }
    browser.answer(
        *status,
        {{"Content-Type", *status == 200 ? "application/json" : "application/problem+json"}}, note);
    return {};
}

Status SellerForwarder::probe_host(const std::string& host, NodeForwarder& nodes,
                                   const std::stop_token& stop) {
    SANQUAN_TRY_ASSIGN(const auto service, load_service(nodes, host, /*as_host=*/true));
    SANQUAN_TRY_ASSIGN(CurlRequest aimed, trade::aim_at(service, {"GET", "/readyz", {}, {}, {}}));
    aimed.timeout = kSellerConnectMax;
    CurlHooks hooks;
    hooks.on_tick = [&] { return stop.stop_requested() ? fail(Code::kTimeout) : Status(); };
    hooks.reword = [&](const Error& failure) { return relay_failure(service, failure); };
    if (listed_) {
        confine(aimed, hooks);
    }
    SANQUAN_TRY(curl_.perform(aimed, hooks));
    return {};
}

void SellerForwarder::forward(const ServerRequest& request, NodeForwarder& nodes,
                              LocalConnection& browser) {
    const SellerTarget aim(request);
    const bool is_get = request.method == "GET";
    if (aim.is_upload() ? !is_get && request.method != "POST"
                        : !is_get || !is_for_buyers(aim.target)) {
        browser.refuse(400, {Code::kBadRequest,
                             "a seller takes GET for /v1/files/, /v1/samples/, /v1/routes/ and "
                             "/readyz, and a host has /v1/uploads/"});
        return;
    }
    if (browser.body_left() > seller::kUploadPieceBytesMax) {
        browser.refuse(
            413, {Code::kTooLong, "this path takes at most " +
                                      std::to_string(seller::kUploadPieceBytesMax) + " bytes"});
        return;
    }
    client::HttpRequest forwarded{request.method, aim.target, {}, {}, {}};
    for (const char* name : {"accept-language", "authorization", "range", "x-sanquan-salt"}) {
        if (request.has_header(name)) {
            forwarded.headers.emplace_back(name, request.header(name));
        }
    }
    const auto service = load_service(nodes, aim.organisation, aim.is_upload());
    const Status relayed =
        service ? relay(*service, forwarded, browser) : tl::unexpected(service.error());
    if (!relayed) {
        browser.refuse(status_of_failure(relayed.error().code), relayed.error());
    }
}

}  // namespace sanquan::portal
