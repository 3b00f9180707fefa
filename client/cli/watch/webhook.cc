// Delivers events by HTTP POST. docs/JOURNAL.md tells receivers how to check the signature.
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <boost/json/serialize.hpp>
#include <ctime>
#include <memory>

#include "client/cli/watch/destination.h"
#include "client/support/answer.h"
#include "client/support/http/curl.h"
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

// SECURITY: messages leave out the URL, which often holds a token.
Status post_event(Curl& curl, CurlRequest request, const Bytes& secret,
                  const boost::json::object& event) {
    const std::string body = boost::json::serialize(event);
    const std::string timestamp = std::to_string(std::time(nullptr));
    request.body = body;
    request.headers = {"Content-Type: application/json",
                       "Sanquan-Event-Id: " + visible(member_text(event, "id")),
                       "Sanquan-Timestamp: " + timestamp,
                       "Sanquan-Signature: sha256=" + hmac_hex(secret, timestamp + '.' + body)};
    const auto status = curl.perform(request);
    if (!status) {
        return fail(Code::kIo, "webhook: " + status.error().context);
    }
    return *status / 100 == 2
               ? Status()
               : fail(Code::kIo, "the webhook answered HTTP " + std::to_string(*status));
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
    const CurlRequest request{
        .url = url, .method = CurlRequest::Method::kPost, .is_direct = false, .timeout = timeout};
    return Destination(
        [curl = std::make_shared<Curl>(), request, secret](const boost::json::object& event) {
            return post_event(*curl, request, secret, event);
        });
}

}  // namespace sanquan::cli
