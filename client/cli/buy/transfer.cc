#include "client/cli/buy/transfer.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>

#include "client/cli/buy/pinned_curl.h"
#include "client/lib/host_port.h"
#include "client/support/answer.h"
#include "ledger/base/ids.h"

namespace sanquan::cli::buy {
namespace {

// BOUND: what a server can make the buyer keep in memory.
constexpr std::size_t kHeadBytesMax = 16U << 10U;
constexpr std::size_t kProblemBytesMax = 16U << 10U;
constexpr long kReceiveBufferBytes = 256L << 10U;

struct Exchange {
    CURL* curl;
    const TransferHooks& hooks;
    client::HttpResponse response = {};
    std::size_t head_bytes = 0;
    Status status = {};

    [[nodiscard]] bool is_success() const {
        return response.status == 200 || response.status == 206;
    }

    Status finish_head() {
        if (response.status != 0) {
            return {};
        }
        long code = 0;
        curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &code);
        response.status = static_cast<unsigned>(code);
        return is_success() ? hooks.on_head(response.status,
                                            [this](std::string_view name) {
                                                return single_header(curl, name);
                                            })
                            : Status();
    }

    Status take(ByteView piece) {
        SANQUAN_TRY(finish_head());
        if (is_success()) {
            return hooks.on_data(piece);
        }
        response.body += piece;
        return response.body.size() <= kProblemBytesMax
                   ? Status()
                   : fail(Code::kSellerAnswerInvalid, "its refusal is too long");
    }
};

std::size_t on_curl_header(char* /*line*/, std::size_t /*one*/, std::size_t size, void* user) {
    auto& exchange = *static_cast<Exchange*>(user);
    exchange.head_bytes += size;
    if (exchange.head_bytes > kHeadBytesMax) {
        exchange.status = fail(Code::kSellerAnswerInvalid, "its headers are too long");
    }
    return exchange.status ? size : CURL_WRITEFUNC_ERROR;
}

std::size_t on_curl_body(char* data, std::size_t /*one*/, std::size_t size, void* user) {
    auto& exchange = *static_cast<Exchange*>(user);
    exchange.status = exchange.take(ByteView(data, size));
    return exchange.status ? size : CURL_WRITEFUNC_ERROR;
}

int on_curl_tick(void* user, curl_off_t /*down_total*/, curl_off_t /*down*/,
                 curl_off_t /*up_total*/, curl_off_t /*up*/) {
    auto& exchange = *static_cast<Exchange*>(user);
    if (exchange.status) {
        exchange.status = exchange.hooks.on_tick();
    }
    return exchange.status ? 0 : 1;
}

std::string curl_pin(const Bytes& tls_key) {
    std::array<std::uint8_t, 2 * kDigestBytes> text{};
    const int size = EVP_EncodeBlock(text.data(), as_octets(tls_key), kDigestBytes);
    return "sha256//" + std::string(as_view(text.data(), static_cast<std::size_t>(size)));
}

}  // namespace

std::optional<std::string> single_header(CURL* curl, std::string_view name) {
    curl_header* found = nullptr;
    const bool is_single = curl_easy_header(curl, std::string(name).c_str(), 0, CURLH_HEADER, -1,
                                            &found) == CURLHE_OK &&
                           found->amount == 1;
    return is_single ? std::optional<std::string>(found->value) : std::nullopt;
}

// SECURITY: the pin replaces certificate authorities, and libcurl checks it before it sends the request. A proxy from the
// environment or a redirect would lead to an address that the seller did not publish.
Status aim_at(CURL* curl, const Service& service, const std::string& target) {
    if (!client::parse_host_port(service.address) || service.tls_key.size() != kDigestBytes) {
        return fail(Code::kBadAnswer, "the seller's service record is malformed");
    }
    const std::string url = "https://" + service.address + target;
    const std::array results = {
        curl_easy_setopt(curl, CURLOPT_URL, url.c_str()),
        curl_easy_setopt(curl, CURLOPT_PATH_AS_IS, 1L),
        curl_easy_setopt(curl, CURLOPT_PINNEDPUBLICKEY, curl_pin(service.tls_key).c_str()),
        curl_easy_setopt(curl, CURLOPT_SSL_VERIFYPEER, 0L),
        curl_easy_setopt(curl, CURLOPT_SSL_VERIFYHOST, 0L),
        curl_easy_setopt(curl, CURLOPT_SSLVERSION, static_cast<long>(CURL_SSLVERSION_TLSv1_3)),
        curl_easy_setopt(curl, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1)),
        curl_easy_setopt(curl, CURLOPT_PROXY, ""),
        curl_easy_setopt(curl, CURLOPT_FOLLOWLOCATION, 0L)};
    return std::ranges::count(results, CURLE_OK) == std::ssize(results)
               ? Status()
               : fail(Code::kInternal, "this libcurl cannot pin a TLS 1.3 key");
}

Error transfer_error(const Service& service, CURLcode code) {
    if (code == CURLE_SSL_PINNEDPUBKEYNOTMATCH) {
        return {Code::kSellerKeyWrong, service.address};
    }
    if (code == CURLE_UNSUPPORTED_PROTOCOL || code == CURLE_WEIRD_SERVER_REPLY ||
        code == CURLE_BAD_CONTENT_ENCODING) {
        return {Code::kSellerAnswerInvalid, service.address + " does not answer in HTTP/1.1"};
    }
    return {Code::kSellerUnreachable, service.address + ": " + curl_easy_strerror(code)};
}

Service read_service(const std::string& seller, const boost::json::object& published) {
    return {seller, member_text(published, "address"),
            from_hex(member_text(published, "tls_key")).value_or(Bytes())};
}

Result<client::HttpResponse> transfer(const Service& service, const client::HttpRequest& request,
                                      const TransferHooks& hooks) {
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(nullptr, &curl_slist_free_all);
    for (const auto& [name, value] : request.headers) {
        const std::string line = std::string(name).append(": ").append(value);
        headers.reset(curl_slist_append(headers.release(), line.c_str()));
    }
    const std::unique_ptr<CURL, void (*)(CURL*)> owner(curl_easy_init(), &curl_easy_cleanup);
    CURL* curl = owner.get();
    if (curl == nullptr) {
        return fail(Code::kIo, "cannot start libcurl");
    }
    SANQUAN_TRY(aim_at(curl, service, request.target));
    Exchange exchange{curl, hooks};
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
    curl_easy_setopt(curl, CURLOPT_USERAGENT, "sanquan");
    curl_easy_setopt(curl, CURLOPT_BUFFERSIZE, kReceiveBufferBytes);
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, &on_curl_header);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, &on_curl_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, &on_curl_tick);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    const CURLcode code = curl_easy_perform(curl);
    SANQUAN_TRY(exchange.status);
    if (code != CURLE_OK) {
        return tl::unexpected(transfer_error(service, code));
    }
    SANQUAN_TRY(exchange.finish_head());
    return std::move(exchange.response);
}

}  // namespace sanquan::cli::buy
