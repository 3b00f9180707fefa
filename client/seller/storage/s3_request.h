// What reading from an S3-compatible store and writing to it share: the signed request, and its retries. Any thread.
#pragma once

#include <algorithm>
#include <chrono>
#include <functional>
#include <string>
#include <thread>
#include <utility>

#include "client/lib/ledger_client.h"
#include "client/lib/route_path.h"
#include "client/seller/storage/s3_credentials.h"
#include "client/seller/storage/s3_faults.h"
#include "client/seller/storage/served_files.h"
#include "client/support/http/curl.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::seller {

constexpr auto kStoreTimeout = std::chrono::seconds(10);
constexpr std::size_t kStoreDocumentBytesMax = 4U << 10U;
constexpr std::chrono::milliseconds kFirstStorePause{100};
constexpr std::chrono::milliseconds kLongestStorePause{2'000};
constexpr std::chrono::seconds kStoreHashingPatience{30};

template <typename T>
using StoreResult = tl::expected<T, StoreFault>;

inline tl::unexpected<StoreFault> store_fault(std::string sentence, bool may_pass) {
    return tl::unexpected(StoreFault{{Code::kStoreUnavailable, std::move(sentence)}, may_pass});
}

inline tl::unexpected<StoreFault> store_failure(const Error& cause) {
    return store_fault("the store: " + cause.context,
                       cause.code == Code::kUnreachable || cause.code == Code::kTimeout);
}

// Repeats `attempt` until `patience` has passed since its first failure.
template <typename T>
Result<T> retry_store(const std::function<StoreResult<T>()>& attempt, std::chrono::seconds patience,
                      const std::function<bool()>& go_on = {}) {
    StoreResult<T> result = attempt();
    const auto end = std::chrono::steady_clock::now() + (go_on ? kStoreHashingPatience : patience);
    for (auto pause = kFirstStorePause;
         !result && result.error().may_pass && std::chrono::steady_clock::now() < end &&
         (!go_on || go_on());
         pause = std::min(2 * pause, kLongestStorePause)) {
        // Between half and all of the pause, so that the downloads which failed together do not return together.
        std::this_thread::sleep_for(pause * (256 + static_cast<std::uint8_t>(random_bytes(1)[0])) /
                                    512);
        result = attempt();
    }
    return std::move(result).map_error([](const StoreFault& fault) { return fault.error; });
}

// The signature covers the encoded path. The store's url may be written with escapes or without.
inline std::string object_url(std::string_view store, const std::string& object) {
    const std::string origin(store.substr(0, store.find('/', store.find("//") + 2)));
    return origin + client::percent_encode(client::decode_escapes(store.substr(origin.size())) +
                                           "/" + object);
}

// Another program may renew the file at any time, and may be halfway through.
inline StoreResult<StoreCredentials> load_present_credentials(const ObjectStore& store) {
    return load_store_credentials(store.credentials_file).map_error([](const Error& error) {
        return store_fault(error.context, /*may_pass=*/true).value();
    });
}

// Completes the request, which must not outlive the credentials. The signature covers its body.
// SECURITY: requests go to the configured host alone, never to a redirect.
inline CurlRequest address_store(const ObjectStore& store, const StoreCredentials& credentials,
                                 CurlRequest request) {
    request.headers.push_back("x-amz-content-sha256: " +
                              hash(HashAlgorithm::kSha256, {request.body}).hex());
    if (!credentials.session_token.empty()) {
        request.headers.push_back("x-amz-security-token: " + credentials.session_token);
    }
    request.may_tunnel = true;
    request.ca_file = store.ca_file;
    request.aws_scope = "aws:amz:" + store.region + ":s3";
    request.aws_credentials = credentials.keys.view();
    return request;
}

}  // namespace sanquan::seller
