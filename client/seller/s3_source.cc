// An object in an S3-compatible store, read through libcurl with Signature Version 4. Its version is its ETag.
//
// The transfer advances only inside read(), so a slow buyer slows the store down and nothing piles up in memory.
#include <curl/curl.h>

#include <algorithm>
#include <chrono>

#include "client/lib/ledger_client.h"
#include "client/seller/source.h"
#include "ledger/base/number.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/key_store.h"

namespace sanquan::seller {
namespace {

constexpr auto kStoreTimeout = std::chrono::seconds(10);
constexpr int kStorePollMs = 200;
constexpr std::size_t kStoreBufferBytes = 32U << 10U;

tl::unexpected<Error> store_refusal(long status) {
    switch (status) {
        case 404:
            return fail(Code::kFileNotServed, "the store has no such object");
        case 412:
            return fail(Code::kFileChanged, "the object changed while it was being read");
        default:
            return fail(Code::kStoreUnavailable, fmt::format("the store answered HTTP {}", status));
    }
}

void choose_authorities(CURL* easy, const std::filesystem::path& ca_file) {
    const char* const none = nullptr;
    if (!ca_file.empty()) {
        curl_easy_setopt(easy, CURLOPT_CAINFO, ca_file.c_str());
        curl_easy_setopt(easy, CURLOPT_CAPATH, none);
    } else if (curl_version_info(CURLVERSION_NOW)->capath != nullptr) {
        // Each connection would load the system's whole bundle. From its folder, it loads only the authority that it needs.
        curl_easy_setopt(easy, CURLOPT_CAINFO, none);
    }
}

// Requests for one object, one after the other, over one connection.
class ObjectTransfer {
  public:
    ObjectTransfer() = default;
    ObjectTransfer(const ObjectTransfer&) = delete;
    ObjectTransfer& operator=(const ObjectTransfer&) = delete;
    ~ObjectTransfer() { curl_multi_remove_handle(multi_.get(), easy_.get()); }

    Status prepare(const ObjectStore& store, const std::string& url) {
        const auto credentials = load_passphrase(store.credentials_file.string());
        if (!credentials || credentials->view().find(':') == std::string_view::npos) {
            return fail(Code::kStoreUnavailable,
                        "the store's credentials_file must hold ACCESS_KEY:SECRET_KEY, and only "
                        "its owner may read it");
        }
        if (!easy_ || !multi_) {
            return fail(Code::kStoreUnavailable, "cannot start libcurl");
        }
        CURL* easy = easy_.get();
        curl_easy_setopt(easy, CURLOPT_URL, url.c_str());
        curl_easy_setopt(easy, CURLOPT_USERPWD, std::string(credentials->view()).c_str());
        curl_easy_setopt(easy, CURLOPT_AWS_SIGV4, ("aws:amz:" + store.region + ":s3").c_str());
        // SECURITY: requests go to the configured host alone, never to a redirect or a proxy from the environment.
        curl_easy_setopt(easy, CURLOPT_FOLLOWLOCATION, 0L);
        curl_easy_setopt(easy, CURLOPT_PROXY, "");
        curl_easy_setopt(easy, CURLOPT_PATH_AS_IS, 1L);
        choose_authorities(easy, store.ca_file);
        // A paused HTTP/2 transfer buffers up to 32 MB.
        curl_easy_setopt(easy, CURLOPT_HTTP_VERSION, static_cast<long>(CURL_HTTP_VERSION_1_1));
        curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
        curl_easy_setopt(easy, CURLOPT_USERAGENT, "sanquan");
        curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, &ObjectTransfer::receive);
        curl_easy_setopt(easy, CURLOPT_WRITEDATA, this);
        return {};
    }

    // Sends the request, and returns its status once the first bytes or the end have arrived.
    Result<long> begin(bool head_only, std::vector<std::string> headers) {
        curl_multi_remove_handle(multi_.get(), easy_.get());
        headers.push_back("x-amz-content-sha256: " + hash(HashAlgorithm::kSha256, {}).hex());
        headers_.reset();
        for (const auto& line : headers) {
            headers_.reset(curl_slist_append(headers_.release(), line.c_str()));
        }
        curl_easy_setopt(easy_.get(), CURLOPT_HTTPHEADER, headers_.get());
        curl_easy_setopt(easy_.get(), head_only ? CURLOPT_NOBODY : CURLOPT_HTTPGET, 1L);
        received_.clear();
        ended_.reset();
        curl_multi_add_handle(multi_.get(), easy_.get());
        SANQUAN_TRY(wait_for_bytes());
        long status = 0;
        curl_easy_getinfo(easy_.get(), CURLINFO_RESPONSE_CODE, &status);
        return status;
    }

    [[nodiscard]] std::string header(const char* name) const {
        curl_header* found = nullptr;
        return curl_easy_header(easy_.get(), name, 0, CURLH_HEADER, -1, &found) == CURLHE_OK
                   ? found->value
                   : "";
    }

    Result<std::size_t> read(std::span<char> buffer) {
        SANQUAN_TRY(wait_for_bytes());
        if (received_.empty()) {
            return fail(Code::kStoreUnavailable, "the store's answer ended early");
        }
        const std::size_t count = received_.copy(buffer.data(), buffer.size());
        received_.erase(0, count);
        return count;
    }

  private:
    static std::size_t receive(char* data, std::size_t /*size*/, std::size_t count, void* self) {
        std::string& received = static_cast<ObjectTransfer*>(self)->received_;
        if (received.size() >= kStoreBufferBytes) {
            return CURL_WRITEFUNC_PAUSE;
        }
        received.append(data, count);
        return count;
    }

    void advance() {
        curl_easy_pause(easy_.get(), CURLPAUSE_CONT);
        int count = 0;
        curl_multi_perform(multi_.get(), &count);
        if (const CURLMsg* message = curl_multi_info_read(multi_.get(), &count)) {
            ended_ = message->data.result;
        }
    }

    Status wait_for_bytes() {
        const auto deadline = std::chrono::steady_clock::now() + kStoreTimeout;
        for (bool is_first = true; received_.empty() && !ended_; is_first = false) {
            if (std::chrono::steady_clock::now() > deadline) {
                return fail(Code::kStoreUnavailable, "the store does not answer");
            }
            if (!is_first) {
                curl_multi_poll(multi_.get(), nullptr, 0, kStorePollMs, nullptr);
            }
            advance();
        }
        const CURLcode outcome = ended_.value_or(CURLE_OK);
        // Unlike libcurl's error buffer, this text never names the host.
        return outcome == CURLE_OK ? Status()
                                   : fail(Code::kStoreUnavailable,
                                          std::string("the store: ") + curl_easy_strerror(outcome));
    }

    std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers_{nullptr, &curl_slist_free_all};
    std::unique_ptr<CURLM, CURLMcode (*)(CURLM*)> multi_{curl_multi_init(), &curl_multi_cleanup};
    std::unique_ptr<CURL, void (*)(CURL*)> easy_{curl_easy_init(), &curl_easy_cleanup};
    std::string received_;
    std::optional<CURLcode> ended_;
};

class S3Source final : public Source {
  public:
    S3Source(SourceFacts facts, std::unique_ptr<ObjectTransfer> transfer)
        : Source(std::move(facts)), transfer_(std::move(transfer)) {}

    Status start(std::uint64_t first, std::uint64_t length) override {
        if (length == 0) {
            return {};
        }
        const std::string range = fmt::format("{}-{}", first, first + length - 1);
        SANQUAN_TRY_ASSIGN(const long status,
                           transfer_->begin(/*head_only=*/false, {"If-Match: " + facts().version,
                                                                  "Range: bytes=" + range}));
        const bool is_whole = status == 200 && length == facts().size;
        const bool is_range = status == 206 && transfer_->header("Content-Range") ==
                                                   fmt::format("bytes {}/{}", range, facts().size);
        if (!is_whole && !is_range) {
            return store_refusal(status);
        }
        // A store may ignore If-Match.
        return transfer_->header("ETag") == facts().version ? Status() : store_refusal(412);
    }

    Result<std::size_t> read(std::span<char> buffer) override { return transfer_->read(buffer); }

  private:
    std::unique_ptr<ObjectTransfer> transfer_;
};

}  // namespace

Result<std::unique_ptr<Source>> open_s3_source(const ObjectStore& store,
                                               const std::string& object) {
    static const CURLcode started = curl_global_init(CURL_GLOBAL_DEFAULT);
    if (started != CURLE_OK) {
        return fail(Code::kStoreUnavailable, "cannot start libcurl");
    }
    const std::string url = store.url + "/" + client::percent_encode(object);
    auto transfer = std::make_unique<ObjectTransfer>();
    SANQUAN_TRY(transfer->prepare(store, url));
    SANQUAN_TRY_ASSIGN(const long status, transfer->begin(/*head_only=*/true, {}));
    if (status != 200) {
        return store_refusal(status);
    }
    const auto size = parse_whole<std::uint64_t>(transfer->header("Content-Length"));
    SourceFacts facts{url, transfer->header("ETag"), size.value_or(0), /*is_remote=*/true};
    if (!size || facts.version.empty()) {
        return fail(Code::kStoreUnavailable, "the store gives no length or no ETag");
    }
    return std::make_unique<S3Source>(std::move(facts), std::move(transfer));
}

}  // namespace sanquan::seller
