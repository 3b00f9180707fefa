// Delivers events by HTTP POST. docs/JOURNAL.md tells receivers how to check the signature.
#include <curl/curl.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <boost/json/serialize.hpp>
#include <ctime>
#include <memory>

#include "client/cli/watch/destination.h"
#include "client/support/answer.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

constexpr std::size_t kSecretBytesMin = 16;
constexpr std::size_t kSecretBytesMax = 4'096;

std::string hmac_hex(const Bytes& secret, const std::string& message) {
    std::array<std::uint8_t, EVP_MAX_MD_SIZE> mac{};
    unsigned size = 0;
    HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()), as_octets(message),
         message.size(), mac.data(), &size);
    return to_hex(as_view(mac.data(), size));
}

std::size_t discard_answer(char* /*data*/, std::size_t size, std::size_t count, void* /*unused*/) {
    return size * count;
}

bool is_web_url(const std::string& url) {
    const std::unique_ptr<CURLU, void (*)(CURLU*)> parsed(curl_url(), &curl_url_cleanup);
    return (url.starts_with("https://") || url.starts_with("http://")) &&
           curl_url_set(parsed.get(), CURLUPART_URL, url.c_str(), 0) == CURLUE_OK;
}

// SECURITY: messages leave out the URL, which often holds a token.
Status post_event(CURL* curl, const Bytes& secret, const boost::json::object& event) {
    const std::string body = boost::json::serialize(event);
    const std::string timestamp = std::to_string(std::time(nullptr));
    std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(nullptr, &curl_slist_free_all);
    for (const std::string& line :
         {std::string("Content-Type: application/json"),
          "Sanquan-Event-Id: " + visible(member_text(event, "id")),
          "Sanquan-Timestamp: " + timestamp,
          "Sanquan-Signature: sha256=" +
              hmac_hex(secret, std::string(timestamp).append(".").append(body))}) {
        headers.reset(curl_slist_append(headers.release(), line.c_str()));
    }
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
    curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body.c_str());
    if (const CURLcode code = curl_easy_perform(curl); code != CURLE_OK) {
        return fail(Code::kIo, std::string("webhook: ") + curl_easy_strerror(code));
    }
    long status = 0;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    return status / 100 == 2
               ? Status()
               : fail(Code::kIo, "the webhook answered HTTP " + std::to_string(status));
}

}  // namespace

Result<Destination> open_webhook(const std::string& url, const std::filesystem::path& secret_file,
                                 std::chrono::seconds timeout) {
    if (!is_web_url(url)) {
        return fail(Code::kBadRequest, "--webhook needs an https:// or http:// URL");
    }
    SANQUAN_TRY_ASSIGN(Bytes secret, read_whole_file(secret_file, kSecretBytesMax));
    secret.erase(secret.find_last_not_of("\r\n") + 1);
    if (secret.size() < kSecretBytesMin) {
        return fail(Code::kBadRequest,
                    "the secret needs at least 16 bytes; make one with `openssl rand -hex 32`");
    }
    const std::shared_ptr<CURL> curl(curl_easy_init(), &curl_easy_cleanup);
    if (!curl) {
        return fail(Code::kIo, "cannot start libcurl");
    }
    curl_easy_setopt(curl.get(), CURLOPT_URL, url.c_str());
    curl_easy_setopt(curl.get(), CURLOPT_USERAGENT, "sanquan");
    curl_easy_setopt(curl.get(), CURLOPT_TIMEOUT, static_cast<long>(timeout.count()));
    curl_easy_setopt(curl.get(), CURLOPT_WRITEFUNCTION, &discard_answer);
    return Destination([curl, secret](const boost::json::object& event) {
        return post_event(curl.get(), secret, event);
    });
}

}  // namespace sanquan::cli
