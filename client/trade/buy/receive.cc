#include "client/trade/buy/receive.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <system_error>

#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/visible.h"

namespace sanquan::trade {
namespace {

// A script may start the service and buy in the same second.
constexpr std::chrono::milliseconds kServiceStartWait{5'000};

}  // namespace

std::string size_words(double bytes) {
    constexpr std::array kUnits = {"KiB", "MiB", "GiB", "TiB"};
    std::string words = fmt::format("{0:.0f} B", bytes);
    for (const char* unit : kUnits) {
        bytes /= 1024;
        words = bytes >= 1 ? fmt::format("{0:.1f} {1}", bytes, unit) : words;
    }
    return words;
}

Status download_with_progress(const Session& session, DownloadPlan plan, Receiver& file) {
    Progress progress(session, session.say("downloading", "正在下载"));
    const std::uint64_t before = file.received();
    const auto start = plan.time->steady();
    auto due = start;
    plan.on_progress = [&](const std::string& trouble) {
        const auto now = plan.time->steady();
        if (now <= due) {
            return;
        }
        due = now + std::chrono::milliseconds(250);
        const double seconds = std::chrono::duration<double>(now - start).count();
        progress.update(
            !trouble.empty() || file.size() == 0
                ? session.say("waiting for the seller's service {0}", "正在等待卖方的下载服务 {0}",
                              trouble.substr(0, trouble.find(':')))
                : fmt::format("{0} / {1}, {2}/s", size_words(static_cast<double>(file.received())),
                              size_words(static_cast<double>(file.size())),
                              size_words(static_cast<double>(file.received() - before) / seconds)));
    };
    return download(plan, file);
}

bool doubts_earlier_bytes(const Error& error) {
    return error.code == Code::kSellerAnswerInvalid || error.code == Code::kRangeInvalid;
}

Result<bool> check_output(const Buyer& buyer, const ReceiveOptions& options, IncomingFile& file,
                          const Bytes& content) {
    SANQUAN_TRY_ASSIGN(const bool is_present, file.is_present(content));
    std::error_code ignored;
    if (is_present || options.overwrite || !std::filesystem::exists(options.out, ignored)) {
        return is_present;
    }
    return buyer.stop(Code::kOutputExists, BuyObstacle::kOutputExists, {options.out.string()});
}

Status check_seller(Buyer& buyer, const client::Download& what, const Bytes& content) {
    Progress progress(buyer.session, buyer.session.say("waiting for the seller's service",
                                                       "正在等待卖方的下载服务"));
    const auto show_wait = [&](const std::string& /*trouble*/) {
        progress.update(visible(what.seller));
    };
    const auto check = [&]() -> Status {
        SANQUAN_TRY_ASSIGN(DownloadPlan plan, plan_download(buyer, what));
        plan.on_progress = show_wait;
        return check_service(plan, content);
    };
    for (const Poll poll(buyer.time, std::min(buyer.patience, kServiceStartWait));;) {
        Status checked = check();
        const Code code = checked ? Code::kOk : checked.error().code;
        if ((code != Code::kNoService && code != Code::kSellerUnreachable) || !poll.again()) {
            return checked;
        }
        show_wait({});
    }
}

Status receive_file(Buyer& buyer, const ReceiveOptions& options, IncomingFile& file,
                    const client::Download& what, const Bytes& content) {
    const Session& session = buyer.session;
    SANQUAN_TRY_ASSIGN(DownloadPlan plan, plan_download(buyer, what));
    plan.bytes_per_second_max = options.bytes_per_second_max;
    SANQUAN_TRY(file.resume(content));
    const bool is_resumed = file.received() > 0;
    Status status = file.is_complete() ? Status() : download_with_progress(session, plan, file);
    // The earlier bytes may have been damaged on this disk, and the seller must not be blamed for that.
    const bool is_doubtful =
        status ? file.fingerprint() != content : doubts_earlier_bytes(status.error());
    if (is_resumed && is_doubtful) {
        SANQUAN_TRY(file.drop_bytes());
        status = download_with_progress(session, plan, file);
    }
    SANQUAN_TRY(status);
    const Bytes received = file.fingerprint();
    if (received == content) {
        return file.publish();
    }
    SANQUAN_TRY(file.reject());
    return fail(Code::kWrongContent,
                session.say("received {0}, but {1} is registered. The bytes are in {2}.",
                            "收到的指纹为 {0}，登记的为 {1}。收到的数据保存在 {2}。",
                            to_hex(received), to_hex(content), file.beside(".rejected")));
}

}  // namespace sanquan::trade
