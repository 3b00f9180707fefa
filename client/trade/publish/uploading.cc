#include "client/trade/publish/uploading.h"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

#include "client/api/requests.h"
#include "client/api/services.h"
#include "client/lib/download_request.h"
#include "client/lib/ledger_client.h"
#include "client/seller/storage/fingerprints.h"
#include "client/seller/storage/uploads.h"
#include "client/support/progress.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

constexpr int kHostAttempts = 8;
// BOUND: a host could send pages for ever.
constexpr int kHostFilePagesMax = 2'000;
constexpr std::chrono::milliseconds kHostPause{500};

Result<Bytes> read_upload_piece(seller::Source& source, std::uint64_t offset,
                                std::size_t bytes_max) {
    Bytes piece(std::min<std::uint64_t>(source.facts().size - offset, bytes_max), '\0');
    SANQUAN_TRY(source.start(offset, piece.size()));
    for (std::size_t done = 0; done < piece.size();) {
        SANQUAN_TRY_ASSIGN(const std::size_t count, source.read(std::span(piece).subspan(done)));
        done += count;
    }
    return piece;
}

}  // namespace

HostLink::HostLink(const Session& session, const SellerLedger& seller, Service host)
    : session_(&session), seller_(&seller), host_(std::move(host)) {}

Result<std::optional<HostLink>> HostLink::find(const Session& session, const SellerLedger& seller,
                                               const std::string& asset) {
    SANQUAN_TRY_ASSIGN(const auto answer,
                       api::get_service(*seller.ledger, seller.ledger->member().id));
    if (asset.empty() ? answer.host().empty()
                      : std::ranges::count(answer.hosted_assets(), asset) == 0) {
        return std::optional<HostLink>();
    }
    Service host = read_service(answer.host(), answer.service());
    if (host.address.empty()) {
        return fail(Code::kNotAHost, host.seller);
    }
    return std::optional(HostLink(session, seller, std::move(host)));
}

Result<boost::json::object> HostLink::ask(client::HttpRequest request, bool is_piece) {
    const Member& member = seller_->ledger->member();
    request.target = std::string(seller::kUploadsPath) + member.id + request.target;
    request.headers.emplace_back("Authorization", "");
    for (int attempt = 1;; ++attempt) {
        SANQUAN_TRY_ASSIGN(
            request.headers.back().second,
            client::sign_download(member.chain.id, {host_.seller, request.target, {}}, *member.key,
                                  TimeMs{client::now_ms().value + clock_shift_ms_}));
        const auto began = std::chrono::steady_clock::now();
        const auto reply = link_->call(host_, request).reply;
        if (reply && reply->response.status == 200) {
            const auto answer = parse_strict_json(reply->response.body, client::kAnswerBytesMax);
            if (!answer || !answer->is_object()) {
                return fail(Code::kSellerAnswerInvalid, host_.address);
            }
            if (is_piece) {
                piece_.note_arrival(request.body.size(), std::chrono::steady_clock::now() - began);
            }
            return answer->get_object();
        }
        const Error error = reply ? client::problem_error(reply->response) : reply.error();
        const auto time = reply ? client::time_of_stale_refusal(reply->response) : std::nullopt;
        const bool may_pass = time || info(error.code).group == CodeGroup::kOperating ||
                              error.code == Code::kRateLimited ||
                              error.code == Code::kRequestReplayed;
        if (!may_pass || attempt == kHostAttempts) {
            return tl::unexpected(error);
        }
        if (is_piece && (!reply || time)) {
            piece_.note_loss(request.body.size());
            request.body.resize(std::min(request.body.size(), piece_.bytes()));
        }
        if (time) {
            clock_shift_ms_ = time->value - client::now_ms().value;
        }
        std::this_thread::sleep_for(kHostPause * (attempt - 1));
    }
}

Status HostLink::send_file(const seller::ServedFile& file) {
    SANQUAN_TRY_ASSIGN(const auto list, file.store.empty()
                                            ? seller::ServedFiles()
                                            : seller::load_served_files(seller_->folder));
    SANQUAN_TRY_ASSIGN(const auto source, seller::open_source(list, file));
    SANQUAN_TRY_ASSIGN(const auto content, seller::load_source_fingerprint(
                                               *session_, seller_->folder, *source, file.salt));
    const std::uint64_t size = source->facts().size;
    Progress progress(*session_, session_->say("Uploading to the host", "正在上传至代存方"));
    client::HttpRequest request;
    request.method = "POST";
    request.headers.emplace_back(client::kSaltHeader, to_hex(file.salt));
    for (std::uint64_t offset = 0;;) {
        request.target = fmt::format("/files/{}/{}/{}/{}", file.asset, content, size, offset);
        SANQUAN_TRY_ASSIGN(const auto answer,
                           api::UploadAnswer::read(ask(request, !request.body.empty())));
        if (answer.stored()) {
            return {};
        }
        offset = std::min(answer.received(), size);
        progress.update(fmt::format("{:.1f} / {:.1f} MiB",
                                    static_cast<double>(offset) / (1U << 20U),
                                    static_cast<double>(size) / (1U << 20U)));
        SANQUAN_TRY_ASSIGN(request.body, read_upload_piece(*source, offset, piece_.bytes()));
        if (offset == size) {
            std::this_thread::sleep_for(kHostPause);
        }
    }
}

Result<std::vector<api::HostsFile>> HostLink::load_files() {
    std::vector<api::HostsFile> files;
    client::HttpRequest request;
    for (int pages = 0; pages < kHostFilePagesMax; ++pages) {
        SANQUAN_TRY_ASSIGN(const auto page, api::HostsFilePage::read(ask(request)));
        for (const auto& file : page.files()) {
            files.push_back(file);
        }
        if (page.next_cursor().empty()) {
            return files;
        }
        request.target = "/after/" + client::encode_segment(page.next_cursor());
    }
    return fail(Code::kSellerAnswerInvalid, host_.address);
}

Status HostLink::remove(const std::string& asset, const std::string& content) {
    client::HttpRequest request;
    request.method = "POST";
    request.target = fmt::format("/remove/{}/{}", asset, client::encode_segment(content));
    SANQUAN_TRY(ask(std::move(request)));
    return {};
}

Status HostLink::send_sample(const std::string& asset, const Bytes& sample) {
    const HashAlgorithm algorithm = seller_->ledger->member().chain.content_hash();
    client::HttpRequest request;
    request.method = "POST";
    request.target = fmt::format("/samples/{}/{}", asset, hash(algorithm, {sample}).hex());
    request.body = sample;
    SANQUAN_TRY(ask(std::move(request)));
    return {};
}

}  // namespace sanquan::trade
