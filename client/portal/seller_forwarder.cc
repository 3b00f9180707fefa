#include "client/portal/seller_forwarder.h"

#include <algorithm>
#include <chrono>
#include <initializer_list>
#include <string>
#include <utility>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/lib/download_request.h"
#include "client/seller/apis/route_guide.h"
#include "client/seller/delivery/download_counts.h"
#include "client/seller/delivery/open_request.h"
#include "client/seller/service_problem.h"
#include "client/seller/storage/samples.h"
#include "client/seller/storage/uploads.h"

namespace sanquan::portal {
namespace {

constexpr std::chrono::seconds kSellerSilenceMax{30};
constexpr std::chrono::seconds kSellerConnectMax{10};
// BOUND: a refusal or the answer to an upload, which are held whole.
constexpr std::size_t kSellerNoteBytesMax = 16U << 10U;
constexpr std::size_t kRelayBufferBytes = 128U << 10U;

// SECURITY: a service shows its metrics to its own machine, where this program may run. Only what buyers need passes.
bool is_for_buyers(std::string_view target) {
    return target.starts_with(client::kFilesPath) || target.starts_with(seller::kSamplesPath) ||
           target.starts_with(seller::kRoutesPath) || target.starts_with(seller::kDownloadsPath) ||
           target.substr(0, target.find('?')) == "/readyz";
}

// A platform company may deliver its own files from one server, and host others' on another.
Result<trade::Service> load_service(NodeForwarder& nodes, const std::string& organisation,
                                    bool as_host) {
    SANQUAN_TRY_ASSIGN(const auto answer, api::get_service(nodes, organisation));
    const auto service = as_host ? answer.hosting().service() : answer.service();
    if (service.empty()) {
        return fail(Code::kNoService, organisation);
    }
    return trade::read_service(organisation, service);
}

// SECURITY: the seller chooses these values, and its file must never count as a page or script of the console.
Result<HeaderMap> with_passed_headers(HeaderMap headers, const Curl& curl,
                                      std::initializer_list<std::string_view> names) {
    for (const std::string_view name : names) {
        std::string value = curl.header(name).value_or("");
        if (!std::ranges::all_of(value, [](char one) { return one >= ' ' && one <= '~'; })) {
            return fail(Code::kSellerAnswerInvalid, "a header has a control character");
        }
        headers.emplace(name, std::move(value));
    }
    return headers;
}

Result<HeaderMap> headers_of_file(const Curl& curl, HeaderMap headers) {
    headers.emplace("Content-Type", "application/octet-stream");
    SANQUAN_TRY_ASSIGN(headers, with_passed_headers(
                                    std::move(headers), curl,
                                    {"Content-Length", "Content-Range", "ETag", client::kSizeHeader,
                                     client::kContentHeader, client::kSaltHeader}));
    // Without a length, the browser would take a cut answer for a whole one.
    if (headers["Content-Length"].empty()) {
        return fail(Code::kSellerAnswerInvalid, "its answer has no length");
    }
    return headers;
}

client::HttpRequest forwarded_request(const ServerRequest& request, std::string target,
                                      std::initializer_list<const char*> headers) {
    client::HttpRequest forwarded{request.method, std::move(target), {}, {}, {}};
    for (const char* name : headers) {
        if (request.has_header(name)) {
            forwarded.headers.emplace_back(name, request.header(name));
        }
    }
    return forwarded;
}

unsigned status_of_failure(Code code) {
    if (code == Code::kNoService || code == Code::kNotFound || code == Code::kNoSuchResource) {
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
                              LocalConnection& browser, const HeaderMap& own_headers) {
    SANQUAN_TRY_ASSIGN(CurlRequest aimed, trade::aim_at(service, request));
    aimed.silence_max = kSellerSilenceMax;
    aimed.receive_buffer_bytes = kRelayBufferBytes;
    const bool is_post = request.method == "POST";
    if (is_post) {
        aimed.method = CurlRequest::Method::kPost;
        aimed.streamed_body_bytes = browser.body_left();
        aimed.headers.insert(aimed.headers.end(),
                             {"Content-Type: application/octet-stream", "Expect:"});
    } else if (request.method == "HEAD") {
        aimed.method = CurlRequest::Method::kHead;
    }
    bool streaming = false;
    std::string note;
    CurlHooks hooks;
    hooks.on_head = [&](unsigned status) -> Status {
        if (!is_post && (status == 200 || status == 206)) {
            SANQUAN_TRY_ASSIGN(auto headers, headers_of_file(curl_, own_headers));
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
    if (*status != 200 && *status != 304 && (*status < 400 || *status > 599)) {
        return fail(Code::kSellerAnswerInvalid, "it answered HTTP " + std::to_string(*status));
    }
    SANQUAN_TRY_ASSIGN(auto headers,
                       with_passed_headers({}, curl_, {"Content-Range", "ETag", "Retry-After"}));
    if (*status != 304) {
        headers["Content-Type"] = *status == 200 ? "application/json" : "application/problem+json";
    }
    browser.answer(*status, std::move(headers), note);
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
    const auto forwarded = forwarded_request(
        request, aim.target, {"accept-language", "authorization", "range", "x-sanquan-salt"});
    const auto service = load_service(nodes, aim.organisation, aim.is_upload());
    const Status relayed =
        service ? relay(*service, forwarded, browser) : tl::unexpected(service.error());
    if (!relayed) {
        browser.refuse(status_of_failure(relayed.error().code), relayed.error());
    }
}

Status SellerForwarder::relay_open(const ServerRequest& request, NodeForwarder& nodes,
                                   LocalConnection& browser) {
    SANQUAN_TRY_ASSIGN(const auto asked,
                       seller::parse_open_request(
                           std::string_view(request.target).substr(seller::kOpenPath.size())));
    SANQUAN_TRY_ASSIGN(const auto file, api::OpenFileAnswer::read(nodes.get(asked.node_target())));
    // The portal heeds a freeze or a withdrawal even if the service does not, or no longer runs.
    if (const Status open = seller::check_open_answer(file); !open) {
        browser.refuse(seller::delivery_status(open.error().code), open.error());
        return {};
    }
    if (!file.has_service()) {
        return fail(Code::kNoService, file.seller());
    }
    HeaderMap headers{{"Access-Control-Allow-Origin", listed_ ? "*" : ""}};
    if (asked.is_preview) {
        headers["Content-Type"] = "application/json";
    } else {
        // SECURITY: the name comes from the ledger, so that no link can make a program of the file.
        headers["Content-Disposition"] = seller::attachment_named(file.name());
        headers["Accept-Ranges"] = "bytes";
    }
    return relay(trade::read_service(file.seller(), file.service()),
                 forwarded_request(request, asked.service_target(),
                                   {"accept-language", "if-none-match", "if-range", "range"}),
                 browser, headers);
}

void SellerForwarder::forward_open(const ServerRequest& request, NodeForwarder& nodes,
                                   LocalConnection& browser) {
    if (request.method != "GET" && request.method != "HEAD") {
        browser.refuse(405, {Code::kMethodNotAllowed, "use GET"});
    } else if (const Status relayed = relay_open(request, nodes, browser); !relayed) {
        // SECURITY: the text of an outage may name a node's inner address.
        const Code code = relayed.error().code;
        const bool is_outage =
            info(code).group == CodeGroup::kOperating || code == Code::kWrongServer;
        browser.refuse(status_of_failure(code), is_outage ? Error{code, {}} : relayed.error());
    }
}

}  // namespace sanquan::portal
