#include "client/trade/download.h"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <optional>

#include "client/lib/ledger_client.h"
#include "client/seller/storage/samples.h"
#include "client/support/visible.h"
#include "ledger/base/number.h"

namespace sanquan::trade {
namespace {

using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

// BOUND: a server that sends a byte now and then has stalled too.
constexpr std::uint64_t kProgressBytesMin = 16U << 10U;
constexpr milliseconds kFirstPause{50};
constexpr milliseconds kLongestPause{1'000};
constexpr int kClockRoundsMax = 3;
constexpr std::size_t kDetailBytesMax = 400;

bool is_busy(const client::HttpResponse& response) {
    return response.status == 429 || response.status == 503;
}

Result<FileShape> read_shape(unsigned status, const HeaderOf& header,
                             const client::ByteRange& range) {
    const std::uint64_t first = range.first;
    const auto size = parse_whole<std::uint64_t>(header(client::kSizeHeader).value_or(""));
    const auto salt = header(client::kSaltBytesHeader) == std::to_string(kDigestBytes)
                          ? Result<Bytes>(Bytes(kDigestBytes, '\0'))
                          : from_hex(header(client::kSaltHeader).value_or(""));
    // SECURITY: a salt of any length would let the seller move the file's first bytes into it.
    if (!size || *size < first || !salt || (!salt->empty() && salt->size() != kDigestBytes)) {
        return fail(Code::kSellerAnswerInvalid, "the file's size or salt is missing or malformed");
    }
    const std::uint64_t end = range.last ? *range.last + 1 : *size;
    const bool is_asked =
        status == 200 ? first == 0 && end == *size
                      : end <= *size && header("Content-Range") ==
                                            fmt::format("bytes {0}-{1}/{2}", first, end - 1, *size);
    if (!is_asked || header("Content-Length") != std::to_string(end - first)) {
        return fail(Code::kSellerAnswerInvalid, "it does not send the bytes that were asked for");
    }
    return FileShape{*size, *salt};
}

// The requests of one download, and the time that they have left.
class Attempts {
  public:
    explicit Attempts(const DownloadPlan& plan) : plan_(plan) {}

    Status tick() const {
        plan_.on_progress(trouble_);
        if (plan_.time->steady() - advanced_ <= plan_.patience) {
            return {};
        }
        return fail(Code::kSellerUnreachable, plan_.service.address + " has stalled");
    }

    void note_bytes(std::size_t count) {
        trouble_.clear();
        if (plan_.bytes_per_second_max > 0) {
            const std::chrono::duration<double> share(
                static_cast<double>(count) / static_cast<double>(plan_.bytes_per_second_max));
            due_ = std::max(due_, plan_.time->steady() - kFirstPause) +
                   std::chrono::duration_cast<Clock::duration>(share);
            plan_.time->let_pass(due_ - plan_.time->steady());
            plan_.on_progress(trouble_);  // libcurl does not tick while bytes are waiting
        }
        unmarked_bytes_ += count;
        if (unmarked_bytes_ >= kProgressBytesMin) {
            unmarked_bytes_ = 0;
            advanced_ = plan_.time->steady();
            pause_ = kFirstPause;
        }
    }

    // Returns `error` if the time is up.
    Status pause_after(const Error& error) {
        if (plan_.time->steady() + pause_ - advanced_ > plan_.patience) {
            return tl::unexpected(error);
        }
        trouble_ = to_string(error);
        plan_.on_progress(trouble_);
        plan_.time->let_pass(pause_);
        pause_ = std::min(2 * pause_, kLongestPause);
        return {};
    }

  private:
    const DownloadPlan& plan_;
    Clock::time_point advanced_ = plan_.time->steady();
    Clock::time_point due_ = advanced_;  // when the rate limit has paid for the bytes so far
    std::uint64_t unmarked_bytes_ = 0;   // since `advanced_`
    milliseconds pause_ = kFirstPause;
    std::string trouble_;
};

// Signs again by the server's clock if it refuses ours.
Result<client::HttpResponse> ask_for(const DownloadPlan& plan, const client::ByteRange& range,
                                     const TransferHooks& hooks) {
    client::Download what = plan.what;
    if (range.first > 0 || range.last) {
        what.range = range;
    }
    TimeMs time = plan.time->wall();
    for (int round = 0;; ++round) {
        SANQUAN_TRY_ASSIGN(const auto request,
                           client::try_make_download_request(plan.chain, what, plan.key, time));
        SANQUAN_TRY_ASSIGN(auto response, plan.link->transfer(plan.service, request, hooks));
        const auto server_time = client::time_of_stale_refusal(response);
        if (!server_time || round == kClockRoundsMax) {
            return response;
        }
        time = *server_time;
    }
}

// For a request whose answer says all with its status.
template <typename Ask>
Status ask_while_busy(const DownloadPlan& plan, const Ask& ask) {
    Attempts attempts(plan);
    const TransferHooks hooks{[](unsigned, const HeaderOf&) { return Status(); },
                              [](ByteView) { return Status(); }, [&] { return attempts.tick(); }};
    while (true) {
        SANQUAN_TRY_ASSIGN(const auto response, ask(hooks));
        if (response.status == 200) {
            return {};
        }
        const Error refusal = service_refusal(plan.service, response);
        SANQUAN_TRY(is_busy(response) ? attempts.pause_after(refusal)
                                      : Status(tl::unexpected(refusal)));
    }
}

}  // namespace

// SECURITY: the seller chooses this text, so it stays on one line and is marked as the seller's.
Error service_refusal(const Service& service, const client::HttpResponse& response) {
    const Error error = client::problem_error(response);
    if (error.code == Code::kBadAnswer || response.status < 400) {
        return {Code::kSellerAnswerInvalid,
                fmt::format("{0} answered HTTP {1}", service.address, response.status)};
    }
    const bool is_shown = !error.context.empty() && error.context.size() <= kDetailBytesMax;
    return {error.code, "the seller's service refused" +
                            (is_shown ? ": " + visible(error.context) : std::string())};
}

Status download(const DownloadPlan& plan, Receiver& receiver) {
    Attempts attempts(plan);
    std::optional<std::uint64_t> size;
    client::ByteRange range{receiver.received(), std::nullopt};
    // A service never sends two whole files for one use. With the first byte safe, the rest may be lost once entirely.
    if (!plan.what.use.empty() && range.first == 0) {
        range.last = 0;
    }
    TransferHooks hooks;
    hooks.on_tick = [&] { return attempts.tick(); };
    hooks.on_head = [&](unsigned status, const HeaderOf& header) -> Status {
        SANQUAN_TRY_ASSIGN(const FileShape shape, read_shape(status, header, range));
        SANQUAN_TRY(receiver.begin(shape));
        size = shape.size;
        return {};
    };
    hooks.on_data = [&](ByteView piece) -> Status {
        if (piece.size() > size.value_or(0) - receiver.received()) {
            return fail(Code::kSellerAnswerInvalid, "it sends more than it announced");
        }
        SANQUAN_TRY(receiver.write(piece));
        attempts.note_bytes(piece.size());
        return {};
    };
    while (true) {
        const auto response = ask_for(plan, range, hooks);
        if (!response && response.error().code != Code::kSellerUnreachable) {
            return tl::unexpected(response.error());
        }
        if (size == receiver.received()) {
            return {};
        }
        range.first = receiver.received();
        // An empty file has no first byte.
        if (range.last && (range.first > 0 || (response && response->status == 416))) {
            range.last.reset();
            continue;
        }
        if (response && !is_busy(*response)) {
            return tl::unexpected(service_refusal(plan.service, *response));
        }
        SANQUAN_TRY(attempts.pause_after(response ? service_refusal(plan.service, *response)
                                                  : response.error()));
    }
}

Status check_service(const DownloadPlan& plan, const Bytes& content) {
    client::HttpRequest request;
    request.target =
        "/readyz?asset=" + client::percent_encode(plan.what.asset) + "&content=" + to_hex(content);
    return ask_while_busy(plan, [&](const TransferHooks& hooks) {
        return plan.link->transfer(plan.service, request, hooks);
    });
}

Result<Bytes> download_sample(const DownloadPlan& plan) {
    client::HttpRequest request;
    request.target = std::string(seller::kSamplesPath) + client::percent_encode(plan.what.asset);
    Bytes sample;
    const auto keep = [&sample](ByteView piece) -> Status {
        if (piece.size() > seller::kSampleBytesMax - sample.size()) {
            return fail(Code::kSellerAnswerInvalid, "the sample is too large");
        }
        sample.append(piece);
        return {};
    };
    const auto ask = [&](const TransferHooks& hooks) {
        return plan.link->transfer(plan.service, request, {hooks.on_head, keep, hooks.on_tick});
    };
    SANQUAN_TRY(ask_while_busy(plan, ask));
    return sample;
}

Status request_delivery(const DownloadPlan& plan) {
    return ask_while_busy(plan,
                          [&](const TransferHooks& hooks) { return ask_for(plan, {}, hooks); });
}

}  // namespace sanquan::trade
