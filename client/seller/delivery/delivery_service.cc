#include "client/seller/delivery/delivery_service.h"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/json/serialize.hpp>

#include "client/seller/apis/node_meter_ledger.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/apis/shown_routes.h"
#include "client/seller/delivery/open_request.h"
#include "client/seller/duty.h"
#include "client/seller/service_problem.h"
#include "client/seller/storage/kept_editions.h"
#include "client/seller/storage/samples.h"

namespace sanquan::seller {
namespace {

// Anybody may ask whether the service is ready, so the ledger is asked at most this often.
constexpr std::chrono::milliseconds kReadyInterval{250};

ServerResponse file_head(const OfferedFile& file, const std::string& fingerprint) {
    ServerResponse response{
        200,
        {{"Content-Type", "application/octet-stream"},
         {std::string(client::kSizeHeader), std::to_string(file.source->facts().size)},
         {std::string(client::kContentHeader), fingerprint}}};
    if (!file.salt.empty()) {
        response.headers.emplace_back(client::kSaltHeader, to_hex(file.salt));
    }
    response.body_bytes = file.source->facts().size;
    return response;
}

}  // namespace

DeliveryService::DeliveryService(DeliverySettings settings, const SigningKey& delivery_key,
                                 ServiceLog& log)
    : settings_(std::move(settings)),
      log_(log),
      ledger_(settings_.ledger, delivery_key),
      replays_(settings_.start),
      limits_(settings_.downloads_per_buyer),
      locator_(settings_.folder, settings_.ledger.chain.content_hash(), log),
      host_(settings_.host
                ? std::make_unique<Host>(settings_.folder, *settings_.host, ledger_, locator_, log)
                : nullptr) {}

CallLinks DeliveryService::make_call_links() {
    return {make_node_meter_ledger(settings_.folder, ledger_, log_),
            [this](const CallReport& report) { log_.record_calls(report); },
            [this](const std::string& peer) {
                return limits_.take_request(peer, nullptr, std::chrono::steady_clock::now());
            },
            &delivery_problem};
}

ServerResponse DeliveryService::answer(const ServerRequest& request) {
    // SECURITY: a signed download records a delivery or spends a use, which HEAD must never do.
    const bool is_head =
        request.method == "HEAD" &&
        !(request.target.starts_with(client::kFilesPath) && request.has_header("Authorization"));
    const bool is_upload = request.target.starts_with(kUploadsPath);
    if (request.method != "GET" && !is_head && !is_upload) {
        return delivery_problem(request, {Code::kMethodNotAllowed, "use GET"});
    }
    const std::string path = request.target.substr(0, request.target.find('?'));
    static constexpr std::array kLoggedRoutes{
        std::pair(client::kFilesPath, &DeliveryService::answer_download),
        std::pair(kServedOpenPath, &DeliveryService::answer_visitor),
        std::pair(kSamplesPath, &DeliveryService::answer_sample),
        std::pair(kUploadsPath, &DeliveryService::answer_seller),
        std::pair(kDownloadsPath, &DeliveryService::report_downloads)};
    const auto* route = std::ranges::find_if(
        kLoggedRoutes, [&](const auto& one) { return path.starts_with(one.first); });
    if (route == kLoggedRoutes.end()) {
        auto response =
            path.starts_with(kRoutesPath) ? show_routes(request) : answer_operator(request, path);
        return response ? *std::move(response) : delivery_problem(request, response.error());
    }
    Attempt attempt{request, {{}, {std::chrono::steady_clock::now(), request.peer}}};
    auto response = (this->*route->second)(attempt);
    if (response) {
        attempt.parts.logged.status = response->status;
        if (attempt.parts.source && !is_head) {
            response->body = make_file_body(std::move(attempt.parts), ledger_, log_);
        } else {
            log_.record(attempt.parts.logged);
        }
        return *std::move(response);
    }
    attempt.parts.logged.status = delivery_status(response.error().code);
    attempt.parts.logged.outcome = response.error();
    log_.record(attempt.parts.logged);
    auto refusal = delivery_problem(request, response.error(), std::move(attempt.problem_members));
    refusal.headers.insert(refusal.headers.end(), attempt.problem_headers.begin(),
                           attempt.problem_headers.end());
    return refusal;
}

Result<ServerResponse> DeliveryService::answer_operator(const ServerRequest& request,
                                                        std::string_view path) {
    if (path == "/healthz") {
        ServerResponse response = plain_response("ok\n");
        response.headers.emplace_back(kCopyHeader, settings_.copy_name);
        if (const StockTotals stock = check_.totals(); stock.missing + stock.damaged > 0) {
            response.headers.emplace_back(kStockHeader, "incomplete");
        }
        return response;
    }
    if (path == "/metrics") {
        if (!settings_.places.shows_metrics_to(request)) {
            return fail(Code::kForbidden,
                        "metrics are for the operator; see `sanquan serve --metrics`");
        }
        return plain_response(log_.metrics(gauges()));
    }
    if (path != "/readyz") {
        return fail(Code::kNoSuchResource, "files are at /v1/files/ASSET");
    }
    // A full disk stops uploads, but no purchase.
    SANQUAN_TRY(request.target == path ? check_ready() : check_ledger());
    if (request.target != path) {
        SANQUAN_TRY(limits_.take_request(request.peer, nullptr, std::chrono::steady_clock::now()));
        SANQUAN_TRY(check_offered(std::string_view(request.target).substr(path.size())));
    }
    return plain_response("ready\n");
}

ServiceGauges DeliveryService::gauges() {
    std::error_code error;
    const std::uint64_t room = std::filesystem::space(settings_.folder, error).available;
    return {limits_.downloads(), locator_.size(), check_ready().has_value(), offers_.failing(),
            /*is_on_duty=*/true, check_.totals(), error ? 0 : room};
}

Status DeliveryService::check_ready() {
    if (host_ && (!check_room(settings_.folder, kUploadPieceBytesMax) ||
                  ::access(settings_.folder.c_str(), W_OK) != 0)) {
        return fail(Code::kStoreUnavailable, "the host's disk is full or read-only");
    }
    return check_ledger();
}

Status DeliveryService::check_ledger() {
    const std::scoped_lock lock(ready_mutex_);
    if (std::chrono::steady_clock::now() > ready_checked_ + kReadyInterval) {
        ready_ = ledger_.check_ready();
        ready_checked_ = std::chrono::steady_clock::now();
    }
    return ready_;
}

// Lets a buyer find out, before it pays, whether the file can come: ?asset=CODE[&content=FINGERPRINT].
Status DeliveryService::check_offered(std::string_view query) {
    constexpr std::string_view kAsset = "?asset=";
    constexpr std::string_view kContent = "&content=";
    if (!query.starts_with(kAsset)) {
        return fail(Code::kBadRequest, "write /readyz?asset=CODE&content=FINGERPRINT");
    }
    query.remove_prefix(kAsset.size());
    const std::size_t end = std::min(query.find(kContent), query.size());
    const std::string target = std::string(client::kFilesPath).append(query.substr(0, end));
    SANQUAN_TRY_ASSIGN(const auto download, client::parse_download({{}, target, {}}));
    SANQUAN_TRY(check_names(download));
    const std::string content(query.substr(std::min(end + kContent.size(), query.size())));
    if (host_) {
        SANQUAN_TRY_ASSIGN(const auto offers, host_->load_offers(download.asset));
        Status ready = fail(Code::kFileNotServed);
        for (auto offer = offers.begin(); offer != offers.end() && !ready; ++offer) {
            ready = open_file({download.asset, offer->seller}, 0,
                              content.empty() ? offer->content : content)
                        .map([](const OfferedFile&) {});
        }
        return ready;
    }
    if (content.empty() && has_served_api(settings_.folder, download.asset)) {
        SANQUAN_TRY(load_served_api(settings_.folder, download.asset, log_));
        return {};
    }
    // A series may have no listed file at all.
    SANQUAN_TRY(open_file({download.asset}, 0,
                          content.empty() ? offers_.offered_content(download.asset) : content));
    return {};
}

Result<OfferedFile> DeliveryService::open_file(const OfferName& name, std::uint32_t edition,
                                               const std::string& fingerprint) {
    auto file = stock_.open(name, fingerprint);
    if (file) {
        return file;
    }
    offers_.doubt(name);
    if (edition != 0 && info(file.error().code).group != CodeGroup::kOperating) {
        return fail(Code::kEditionNotServed, fmt::format("edition {}", edition));
    }
    return file;
}

Result<ServerResponse> DeliveryService::show_routes(const ServerRequest& request) {
    SANQUAN_TRY(limits_.take_request(request.peer, nullptr, std::chrono::steady_clock::now()));
    return answer_routes(request, settings_.folder, settings_.ledger.chain, ledger_);
}

// A reviewing office signs its request, and so gets the sample before the public does.
Result<ServerResponse> DeliveryService::answer_sample(Attempt& attempt) {
    LoggedRequest& logged = attempt.parts.logged;
    AccessQuestion& question = attempt.parts.question;
    logged.download.asset = attempt.request.path().substr(kSamplesPath.size());
    question.is_sample = true;
    SANQUAN_TRY(identify(attempt, is_plain_code(logged.download.asset)
                                      ? Result<client::Download>(logged.download)
                                      : fail(Code::kBadRequest, "write /v1/samples/ASSET")));
    SANQUAN_TRY_ASSIGN(const auto access, ask_about(attempt));
    const auto folder = host_ ? host_->files().folder_of(question.hosted_for) : settings_.folder;
    SANQUAN_TRY_ASSIGN(auto sample, load_sample(folder, settings_.ledger.chain.content_hash(),
                                                question.download.asset, access.fingerprint));
    logged.outcome.context = "sample";
    logged.bytes = sample.size();
    return ServerResponse{200, {{"Content-Type", "application/octet-stream"}}, std::move(sample)};
}

Result<ServerResponse> DeliveryService::answer_download(Attempt& attempt) {
    const ServerRequest& request = attempt.request;
    const auto download =
        client::parse_download({ledger_.seller(), request.target, request.header("Range")});
    SANQUAN_TRY(identify(attempt, download));
    if (host_ && !(download->sealed.empty() && download->calls.empty())) {
        return fail(Code::kBadRequest, "a host delivers neither sealed copies nor calls");
    }
    SANQUAN_TRY_ASSIGN(auto access, ask_about(attempt));
    return send_permitted(attempt, std::move(access));
}

Result<ServerResponse> DeliveryService::send_permitted(Attempt& attempt, AccessAnswer access) {
    FileBodyParts& parts = attempt.parts;
    SANQUAN_TRY_ASSIGN(
        parts.place,
        limits_.take_download(access.signer.empty() ? attempt.request.peer : access.signer));
    const client::Download& download = parts.question.download;
    SANQUAN_TRY_ASSIGN(auto response, download.calls.empty() ? prepare_file(attempt, access)
                                                             : prepare_api(download, access));
    // ORDER: the delivery is recorded after the file has proved readable, and before its first byte is sent.
    if (access.must_deliver) {
        SANQUAN_TRY_ASSIGN(access, ledger_.deliver(parts.question, parts.logged.recorded_delivery));
    }
    if (access.code != Code::kOk) {
        return fail(access.code);
    }
    response.permitted_until = access.good_until;
    return response;
}

// An API has no file. Delivering it means that the service is ready for its calls.
Result<ServerResponse> DeliveryService::prepare_api(const client::Download& download,
                                                    const AccessAnswer& access) {
    SANQUAN_TRY(load_served_api(settings_.folder, download.asset, log_));
    return ServerResponse{200,
                          {{"Content-Type", "application/json"}},
                          boost::json::serialize(boost::json::object{
                              {"order", download.order}, {"fingerprint", access.fingerprint}})};
}

Result<ServerResponse> DeliveryService::prepare_file(Attempt& attempt, const AccessAnswer& access) {
    SANQUAN_TRY_ASSIGN(auto file, open_permitted(attempt, access));
    return prepare_opened(attempt, access, std::move(file));
}

Result<OfferedFile> DeliveryService::open_permitted(const Attempt& attempt,
                                                    const AccessAnswer& access) {
    const client::Download& download = attempt.parts.question.download;
    const OfferName name{download.asset, attempt.parts.question.hosted_for};
    auto opened = open_file(name, download.edition, access.fingerprint);
    // A recorded delivery is paid unless the buyer complains.
    if (opened && access.must_deliver && !locator_.reread_if_quick(*opened, access.fingerprint)) {
        opened = open_file(name, download.edition, access.fingerprint);
    }
    if (!opened) {
        check_.doubt(name);
    }
    return opened;
}

Result<ServerResponse> DeliveryService::prepare_opened(Attempt& attempt, const AccessAnswer& access,
                                                       OfferedFile file) {
    const client::Download& download = attempt.parts.question.download;
    if (settings_.keeps_copies &&
        (access.is_open || !download.order.empty() || !download.grant.empty())) {
        keeper_.keep(download.asset, access.fingerprint, file);
    }
    const std::size_t salt_bytes = file.salt.size();
    SANQUAN_TRY(download.sealed.empty() ? Status() : sealed_.seal(download, access, file));
    ServerResponse response = file_head(file, access.fingerprint);
    if (salt_bytes > file.salt.size()) {  // it is inside the sealed copy
        response.headers.emplace_back(client::kSaltBytesHeader, std::to_string(salt_bytes));
    }
    const std::uint64_t size = file.source->facts().size;
    const std::uint64_t first = download.range ? download.range->first : 0;
    if (download.range) {
        if (first >= size) {
            attempt.problem_members = {{"size", std::to_string(size)}, {"salt", to_hex(file.salt)}};
            attempt.problem_headers.emplace_back("Content-Range", fmt::format("bytes */{}", size));
            return fail(Code::kRangeInvalid);
        }
        const std::uint64_t last = std::min(download.range->last.value_or(size), size - 1);
        response.status = 206;
        response.body_bytes = last - first + 1;
        response.headers.emplace_back("Content-Range",
                                      fmt::format("bytes {}-{}/{}", first, last, size));
    }
    if (access.is_metered && !access.grant.empty()) {
        SANQUAN_TRY_ASSIGN(attempt.parts.budget,
                           UseBudget::open(settings_.folder, {access.grant, download.use, size},
                                           response.body_bytes));
    }
    SANQUAN_TRY(file.source->start(first, response.body_bytes));
    attempt.parts.source = std::move(file.source);
    // A download that comes in parts counts once, with the part that ends the file.
    if (first + response.body_bytes == size) {
        count_when_sent(attempt.parts, access);
    }
    return response;
}

}  // namespace sanquan::seller
