// An object in an S3-compatible store, read with Signature Version 4. Its version is its ETag.
//
// The transfer advances only inside read(), so a slow buyer slows the store down and nothing piles up in memory.
// After a fault that may pass, it asks again for the missing bytes of the same version.
#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "client/seller/storage/s3_request.h"
#include "client/seller/storage/source.h"
#include "ledger/base/number.h"

namespace sanquan::seller {
namespace {

// A waiting request holds one of the service's threads, and its buyer will ask again anyway.
constexpr std::chrono::seconds kStoreOpeningPatience{1};
constexpr std::chrono::seconds kStoreReadingPatience{5};

// Requests for one object, one after the other, over one connection.
struct ObjectTransfer {
    ObjectStore store;
    std::string url;
    Curl curl = {};

    // Sends the request, and returns its status once the first bytes or the end have arrived.
    StoreResult<unsigned> begin(CurlRequest::Method method, std::vector<std::string> headers) {
        SANQUAN_TRY_ASSIGN(const auto credentials, load_present_credentials(store));
        const CurlRequest request =
            address_store(store, credentials, {url, method, std::move(headers)});
        const auto status = curl.begin(request, kStoreTimeout);
        return status ? StoreResult<unsigned>(*status) : store_failure(status.error());
    }

    [[nodiscard]] std::string header(const char* name) const {
        return curl.header(name).value_or("");
    }

    tl::unexpected<StoreFault> read_refusal(unsigned status) {
        std::string document(kStoreDocumentBytesMax, '\0');
        std::size_t size = 0;
        for (std::size_t count = 1; count > 0 && size < document.size(); size += count) {
            count = curl.read(std::span(document).subspan(size)).value_or(0);
        }
        document.resize(size);
        return tl::unexpected(explain_store_refusal(status, document));
    }

    StoreResult<SourceFacts> load_facts() {
        SANQUAN_TRY_ASSIGN(const unsigned status, begin(CurlRequest::Method::kHead, {}));
        if (status != 200) {
            // Only the answer to a GET carries the store's code. If that succeeds, the fault has just passed.
            SANQUAN_TRY_ASSIGN(const unsigned again,
                               begin(CurlRequest::Method::kGet, {"Range: bytes=0-0"}));
            return again >= 300 && again != 416
                       ? read_refusal(again)
                       : tl::unexpected(StoreFault{explain_store_refusal(status, "").error, true});
        }
        const auto size = parse_whole<std::uint64_t>(header("Content-Length"));
        if (!size || header("ETag").empty()) {
            return store_fault("the store gives no length or no ETag", /*may_pass=*/false);
        }
        return SourceFacts{url, header("ETag"), *size, /*is_remote=*/true};
    }
};

class S3Source final : public Source {
  public:
    S3Source(SourceFacts facts, ObjectTransfer transfer)
        : Source(std::move(facts)), transfer_(std::move(transfer)) {}

    void persist_while(const std::function<bool()>& go_on) override { go_on_ = go_on; }

    Status start(std::uint64_t first, std::uint64_t length) override {
        position_ = first;
        end_ = first + length;
        is_flowing_ = false;
        return length == 0 ? Status()
                           : retry_store<void>([this] { return ask_for_rest(); },
                                               kStoreOpeningPatience, go_on_);
    }

    Result<std::size_t> read(std::span<char> buffer) override {
        if (position_ == end_) {
            return fail(Code::kStoreUnavailable, "the requested bytes have all been read");
        }
        buffer = buffer.first(std::min<std::uint64_t>(buffer.size(), end_ - position_));
        return retry_store<std::size_t>([&] { return read_once(buffer); }, kStoreReadingPatience,
                                        go_on_);
    }

  private:
    StoreResult<void> ask_for_rest() {
        const std::string range = fmt::format("{}-{}", position_, end_ - 1);
        SANQUAN_TRY_ASSIGN(const unsigned status, transfer_.begin(CurlRequest::Method::kGet,
                                                                  {"If-Match: " + facts().version,
                                                                   "Range: bytes=" + range}));
        if (status >= 300) {
            return transfer_.read_refusal(status);
        }
        const bool is_whole = status == 200 && position_ == 0;
        const bool is_range = status == 206 && transfer_.header("Content-Range") ==
                                                   fmt::format("bytes {}/{}", range, facts().size);
        if (!is_whole && !is_range) {
            return store_fault("the store does not send the bytes that were asked for",
                               /*may_pass=*/false);
        }
        // A store may ignore If-Match.
        if (transfer_.header("ETag") != facts().version) {
            return tl::unexpected(
                StoreFault{{Code::kFileChanged, "the object changed while it was being read"}});
        }
        is_flowing_ = true;
        return {};
    }

    StoreResult<std::size_t> read_once(std::span<char> buffer) {
        if (!is_flowing_) {
            SANQUAN_TRY(ask_for_rest());
        }
        const auto count = transfer_.curl.read(buffer);
        is_flowing_ = count && *count > 0;
        if (!is_flowing_) {
            return count ? store_fault("the store's answer ended early", /*may_pass=*/true)
                         : store_failure(count.error());
        }
        position_ += *count;
        return *count;
    }

    ObjectTransfer transfer_;
    std::function<bool()> go_on_;
    std::uint64_t position_ = 0;
    std::uint64_t end_ = 0;
    bool is_flowing_ = false;  // whether the running answer continues at `position_`
};

}  // namespace

Result<std::unique_ptr<Source>> open_s3_source(const ObjectStore& store,
                                               const std::string& object) {
    ObjectTransfer transfer{store, object_url(store.url, object)};
    SANQUAN_TRY_ASSIGN(
        SourceFacts facts,
        retry_store<SourceFacts>([&] { return transfer.load_facts(); }, kStoreOpeningPatience));
    auto source = std::make_unique<S3Source>(std::move(facts), std::move(transfer));
    // An archived object still answers HEAD.
    if (char first = 0; source->facts().size > 0) {
        SANQUAN_TRY(source->start(0, 1));
        SANQUAN_TRY(source->read({&first, 1}));
    }
    return source;
}

}  // namespace sanquan::seller
