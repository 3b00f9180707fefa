// libcurl signs a query as it is written, so each one here is in the canonical form of Signature Version 4.
#include "client/seller/storage/s3_writing.h"

#include <fcntl.h>
#include <fmt/core.h>

#include <algorithm>
#include <tuple>

#include "client/lib/download_request.h"
#include "client/lib/take_text.h"
#include "client/seller/storage/s3_request.h"
#include "client/support/open_file.h"

namespace sanquan::seller {
namespace {

constexpr std::uint64_t kStorePartBytes = 8U << 20U;
constexpr std::uint64_t kStorePartsMax = 10'000;
constexpr std::chrono::seconds kStoreWritingSilenceMax{60};
constexpr std::chrono::seconds kStoreDeletingPatience{1};

struct ObjectWriter {
    using Method = CurlRequest::Method;

    const ObjectStore& store;
    std::string url;
    std::function<bool()> go_on = {};
    Curl curl = {};

    StoreResult<std::string> send_once(Method method, const std::string& query, ByteView body) {
        SANQUAN_TRY_ASSIGN(const auto credentials, load_present_credentials(store));
        std::string document;
        CurlHooks hooks;
        hooks.on_data = [&](ByteView piece) {
            document += piece.substr(0, kStoreDocumentBytesMax - document.size());
            return Status();
        };
        hooks.on_tick = [this] {
            return !go_on || go_on() ? Status() : fail(Code::kIo, "the service is stopping");
        };
        const CurlRequest request{.url = url + query,
                                  .method = method,
                                  .headers = {"Content-Type: application/octet-stream"},
                                  .body = body,
                                  .silence_max = go_on ? kStoreWritingSilenceMax : kStoreTimeout};
        const auto status = curl.perform(address_store(store, credentials, request), hooks);
        if (!status) {
            return store_failure(status.error());
        }
        const bool is_gone = method == Method::kDelete && *status == 404;
        // A store that fails to join the parts has sent its status 200 already.
        if (!is_gone && (*status >= 300 || document.find("<Error>") != std::string::npos)) {
            const StoreFault fault = explain_store_refusal(*status, document, /*is_writing=*/true);
            return store_fault("cannot write: " + fault.error.context, fault.may_pass);
        }
        return document;
    }

    Result<std::string> send(Method method, const std::string& query, ByteView body = {}) {
        return retry_store<std::string>([&] { return send_once(method, query, body); },
                                        kStoreDeletingPatience, go_on);
    }

    Status put(const std::string& query, const OpenFile& file, std::uint64_t first,
               std::uint64_t length) {
        std::string bytes(length, '\0');
        SANQUAN_TRY_ASSIGN(const std::size_t count, file.read_at(first, bytes));
        SANQUAN_TRY(send(Method::kPut, query, {bytes.data(), count}));
        return {};
    }

    Status put_parts(const std::string& upload, const OpenFile& file, std::uint64_t size) {
        const std::uint64_t length = std::max(kStorePartBytes, size / kStorePartsMax + 1);
        std::string parts = "<CompleteMultipartUpload>";
        for (std::uint64_t done = 0; done * length < size; ++done) {
            SANQUAN_TRY(put(fmt::format("?partNumber={}&uploadId={}", done + 1, upload), file,
                            done * length, length));
            parts += fmt::format("<Part><PartNumber>{}</PartNumber><ETag>{}</ETag></Part>",
                                 done + 1, curl.header("ETag").value_or(""));
        }
        SANQUAN_TRY(
            send(Method::kPost, "?uploadId=" + upload, parts + "</CompleteMultipartUpload>"));
        return {};
    }
};

}  // namespace

Status save_s3_object(const ObjectStore& store, const std::string& object,
                      const std::filesystem::path& file, const std::function<bool()>& go_on) {
    SANQUAN_TRY_ASSIGN(const auto opened, OpenFile::open(file, O_RDONLY));
    std::error_code error;
    const std::uint64_t size = std::filesystem::file_size(file, error);
    if (error) {
        return fail(Code::kStoreUnavailable, error.message());
    }
    ObjectWriter writer{store, object_url(store.url, object), go_on};
    if (size <= kStorePartBytes) {
        return writer.put("", opened, 0, size);
    }
    SANQUAN_TRY_ASSIGN(const auto begun, writer.send(CurlRequest::Method::kPost, "?uploads="));
    std::string_view rest = begun;
    client::take_until(rest, "<UploadId>");
    const std::string upload = client::encode_segment(client::take_until(rest, "</UploadId>"));
    if (upload.empty()) {
        return fail(Code::kStoreUnavailable, "the store does not take a file in parts");
    }
    Status saved = writer.put_parts(upload, opened, size);
    if (!saved) {
        // The store would go on charging for the parts.
        writer.go_on = nullptr;
        std::ignore = writer.send(CurlRequest::Method::kDelete, "?uploadId=" + upload);
    }
    return saved;
}

Status remove_s3_object(const ObjectStore& store, const std::string& object) {
    ObjectWriter writer{store, object_url(store.url, object)};
    SANQUAN_TRY(writer.send(CurlRequest::Method::kDelete, ""));
    return {};
}

}  // namespace sanquan::seller
