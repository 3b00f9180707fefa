// An object in an S3-compatible store, read with Signature Version 4. Its version is its ETag.
//
// The transfer advances only inside read(), so a slow buyer slows the store down and nothing piles up in memory.
#include <fmt/core.h>

#include <chrono>
#include <utility>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/seller/source.h"
#include "client/support/http/curl.h"
#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/key_store.h"

namespace sanquan::seller {
namespace {

constexpr auto kStoreTimeout = std::chrono::seconds(10);

tl::unexpected<Error> store_refusal(unsigned status) {
    switch (status) {
        case 404:
            return fail(Code::kFileNotServed, "the store has no such object");
        case 412:
            return fail(Code::kFileChanged, "the object changed while it was being read");
        default:
            return fail(Code::kStoreUnavailable, fmt::format("the store answered HTTP {}", status));
    }
}

tl::unexpected<Error> store_failure(const Error& cause) {
    return fail(Code::kStoreUnavailable, cause.code == Code::kTimeout
                                             ? "the store does not answer"
                                             : "the store: " + cause.context);
}

// Requests for one object, one after the other, over one connection.
struct ObjectTransfer {
    ObjectStore store;
    std::string url;
    Curl curl = {};

    // Sends the request, and returns its status once the first bytes or the end have arrived.
    Result<unsigned> begin(CurlRequest::Method method, std::vector<std::string> headers) {
        const auto credentials = load_passphrase(store.credentials_file.string());
        if (!credentials || credentials->view().find(':') == std::string_view::npos) {
            return fail(Code::kStoreUnavailable,
                        "the store's credentials_file must hold ACCESS_KEY:SECRET_KEY, and only "
                        "its owner may read it");
        }
        headers.push_back("x-amz-content-sha256: " + hash(HashAlgorithm::kSha256, {}).hex());
        // SECURITY: requests go to the configured host alone, never to a redirect or a proxy from the environment.
        const CurlRequest request{.url = url,
                                  .method = method,
                                  .headers = std::move(headers),
                                  .is_direct = true,
                                  .ca_file = store.ca_file,
                                  .aws_scope = "aws:amz:" + store.region + ":s3",
                                  .aws_credentials = credentials->view()};
        const auto status = curl.begin(request, kStoreTimeout);
        return status ? status : store_failure(status.error());
    }

    [[nodiscard]] std::string header(const char* name) const {
        return curl.header(name).value_or("");
    }
};

class S3Source final : public Source {
  public:
    S3Source(SourceFacts facts, ObjectTransfer transfer)
        : Source(std::move(facts)), transfer_(std::move(transfer)) {}

    Status start(std::uint64_t first, std::uint64_t length) override {
        if (length == 0) {
            return {};
        }
        const std::string range = fmt::format("{}-{}", first, first + length - 1);
        SANQUAN_TRY_ASSIGN(const unsigned status, transfer_.begin(CurlRequest::Method::kGet,
                                                                  {"If-Match: " + facts().version,
                                                                   "Range: bytes=" + range}));
        const bool is_whole = status == 200 && length == facts().size;
        const bool is_range = status == 206 && transfer_.header("Content-Range") ==
                                                   fmt::format("bytes {}/{}", range, facts().size);
        if (!is_whole && !is_range) {
            return store_refusal(status);
        }
        // A store may ignore If-Match.
        return transfer_.header("ETag") == facts().version ? Status() : store_refusal(412);
    }

    Result<std::size_t> read(std::span<char> buffer) override {
        const auto count = transfer_.curl.read(buffer);
        if (!count) {
            return store_failure(count.error());
        }
        return *count > 0 ? count : fail(Code::kStoreUnavailable, "the store's answer ended early");
    }

  private:
    ObjectTransfer transfer_;
};

}  // namespace

Result<std::unique_ptr<Source>> open_s3_source(const ObjectStore& store,
                                               const std::string& object) {
    const std::string url = store.url + "/" + client::percent_encode(object);
    ObjectTransfer transfer{store, url};
    SANQUAN_TRY_ASSIGN(const unsigned status, transfer.begin(CurlRequest::Method::kHead, {}));
    if (status != 200) {
        return store_refusal(status);
    }
    const auto size = parse_whole<std::uint64_t>(transfer.header("Content-Length"));
    SourceFacts facts{url, transfer.header("ETag"), size.value_or(0), /*is_remote=*/true};
    if (!size || facts.version.empty()) {
        return fail(Code::kStoreUnavailable, "the store gives no length or no ETag");
    }
    return std::make_unique<S3Source>(std::move(facts), std::move(transfer));
}

}  // namespace sanquan::seller
