// The signed request for a file: buyers make it, and `sanquan serve` reads it. docs/reference/delivery-protocol.md describes the protocol.
//
// grammar: GET /v1/files/ASSET [?order=ORDER | ?grant=GRANT] [&use=REFERENCE] [&sealed=true] [&calls=1] [&edition=N]
//          Authorization: Sanquan-Download key=HEX(encoded public key), ts=MILLISECONDS, nonce=HEX(16 bytes), signature=HEX
//          signed = domain_message("download", chain, "GET" LF SELLER LF TARGET LF RANGE LF TS LF NONCE)
// Stateless; any thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "client/lib/http_client.h"
#include "ledger/base/ids.h"
#include "ledger/base/result.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::client {

constexpr std::string_view kFilesPath = "/v1/files/";
constexpr std::string_view kSizeHeader = "X-Sanquan-Size";
constexpr std::string_view kContentHeader = "X-Sanquan-Content";
constexpr std::string_view kSaltHeader = "X-Sanquan-Salt";
constexpr std::string_view kSaltBytesHeader = "X-Sanquan-Salt-Bytes";

struct ByteRange {
    std::uint64_t first = 0;
    std::optional<std::uint64_t> last;
};

// What a buyer asks for. An asset in the open channel needs neither order nor grant.
struct Download {
    std::string seller;
    std::string asset;
    std::string order;
    std::string grant;
    std::string use;  // reference of the recorded use, if the licence counts or prices its uses
    std::optional<ByteRange> range;
    std::string sealed = {};  // "true" asks for the order's sealed copy
    std::string calls = {};   // "1" asks only for the delivery of an order of calls
    std::uint32_t edition =
        0;  // 0: what the order delivers. An older service answers any other with kBadRequest
};

// The target and the headers, with a fresh nonce. Without a key, the request is unsigned.
Result<HttpRequest> try_make_download_request(const ChainId& chain, const Download& download,
                                              const SigningKey* key, TimeMs time);
// The same for a key that is known to be in memory, as with SigningKey::sign().
HttpRequest make_download_request(const ChainId& chain, const Download& download,
                                  const SigningKey* key, TimeMs time);

// The service's clock, if it refused with REQUEST_STALE. The buyer then signs again with that time.
std::optional<TimeMs> time_of_stale_refusal(const HttpResponse& response);

// The parts of a request that its signature covers, as they were sent.
struct DownloadText {
    std::string_view seller;
    std::string_view target;
    std::string_view range;
};

// The Authorization header's value, with a fresh nonce.
Result<std::string> sign_download(const ChainId& chain, const DownloadText& text,
                                  const SigningKey& key, TimeMs time);

// kNoSuchResource, kBadRequest.
Result<Download> parse_download(const DownloadText& text);

struct DownloadSigner {
    KeyId key;
    TimeMs time;
    Bytes nonce;
};

// Checks the signature alone. Whose key it is, and whether the request is fresh, is for the caller to find out.
// kAuthenticationFailed.
Result<DownloadSigner> verify_download(const ChainId& chain, const DownloadText& text,
                                       std::string_view authorization);

// `text` as one segment of a path: like percent_encode, but "/" is encoded too.
std::string encode_segment(std::string_view text);

}  // namespace sanquan::client
