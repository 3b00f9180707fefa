#include "client/cli/console/seller_forwarder.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>

#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"
#include "client/seller/route_guide.h"
#include "client/support/answer.h"
#include "client/trade/seller_link.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::seconds kSellerSilenceMax{30};

// SECURITY: a service shows its metrics to its own machine, where this program may run. Only what buyers need passes.
bool is_for_buyers(std::string_view target) {
    return target.starts_with(client::kFilesPath) || target.starts_with("/v1/samples/") ||
           target.starts_with(seller::kRoutesPath) ||
           target.substr(0, target.find('?')) == "/readyz";
}

Result<trade::Service> load_service(NodeForwarder& nodes, const std::string& seller) {
    SANQUAN_TRY_ASSIGN(const auto response,
                       nodes.get("/v1/services/" + client::encode_segment(seller)));
    if (response.status != 200) {
        return tl::unexpected(client::problem_error(response));
    }
    const auto answer = parse_strict_json(response.body, client::kAnswerBytesMax);
    if (!answer || !answer->is_object()) {
        return fail(Code::kBadAnswer, "the seller's service record is malformed");
    }
    const boost::json::object& service = member_object(answer->get_object(), "service");
    if (service.empty()) {
        return fail(Code::kNoService, seller);
    }
    return trade::read_service(seller, service);
}

// SECURITY: the seller chooses these values, and its file must never count as a page or script of the console.
Result<HeaderMap> headers_of_file(const trade::HeaderOf& header) {
    constexpr std::array<std::string_view, 5> kPassed = {
        "Content-Length", "Content-Range", client::kSizeHeader, client::kContentHeader,
        client::kSaltHeader};
    HeaderMap headers{{"Content-Type", "application/octet-stream"}};
    for (const std::string_view name : kPassed) {
        std::string value = header(name).value_or("");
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
    return info(code).group == CodeGroup::kOperating ? 503 : 502;
}

void relay_file(const trade::Service& service, const client::HttpRequest& request,
                LocalConnection& browser) {
    using Clock = std::chrono::steady_clock;
    Clock::time_point heard = Clock::now();
    bool streaming = false;
    trade::TransferHooks hooks;
    hooks.on_head = [&](unsigned status, const trade::HeaderOf& header) -> Status {
        SANQUAN_TRY_ASSIGN(auto headers, headers_of_file(header));
        browser.answer(status, std::move(headers), std::nullopt);
        streaming = true;
        return {};
    };
    hooks.on_data = [&](ByteView piece) -> Status {
        const bool is_taken = browser.write(piece);
        heard = Clock::now();
        return is_taken ? Status() : fail(Code::kIo, "the browser is gone");
    };
    hooks.on_tick = [&]() -> Status {
        return Clock::now() - heard <= kSellerSilenceMax
                   ? Status()
                   : fail(Code::kSellerUnreachable, service.address + " has stalled");
    };
    const auto response = trade::make_seller_link()->transfer(service, request, hooks);
    if (streaming) {
        return;  // the connection ends, and the browser asks for whatever is missing
    }
    if (!response) {
        browser.refuse(status_of_failure(response.error().code), response.error());
    } else if (response->status < 400 || response->status > 599) {
        browser.refuse(502, {Code::kSellerAnswerInvalid,
                             "it answered HTTP " + std::to_string(response->status)});
    } else {
        browser.answer(response->status, {{"Content-Type", "application/problem+json"}},
                       response->body);
    }
}

}  // namespace

void forward_to_seller(const ServerRequest& request, NodeForwarder& nodes,
                       LocalConnection& browser) {
    const std::string rest = request.target.substr(kSellersPath.size());
    const std::string seller = rest.substr(0, rest.find('/'));
    client::HttpRequest forwarded;
    forwarded.target = rest.substr(seller.size());
    if (request.method != "GET" || !is_for_buyers(forwarded.target)) {
        browser.refuse(
            400, {Code::kBadRequest,
                  "a seller takes GET for /v1/files/, /v1/samples/, /v1/routes/ and /readyz"});
        return;
    }
    for (const char* name : {"accept-language", "authorization", "range"}) {
        if (request.has_header(name)) {
            forwarded.headers.emplace_back(name, request.header(name));
        }
    }
    if (const auto service = load_service(nodes, seller)) {
        relay_file(*service, forwarded, browser);
    } else {
        browser.refuse(status_of_failure(service.error().code), service.error());
    }
}

}  // namespace sanquan::cli
