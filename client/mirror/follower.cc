#include "client/mirror/follower.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <thread>
#include <utility>

#include "client/api/requests.h"
#include "client/lib/lagging_nodes.h"
#include "client/lib/lost_history.h"
#include "client/mirror/feed.h"
#include "client/mirror/store.h"
#include "client/support/job_success.h"
#include "client/support/patience.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"

namespace sanquan::mirror {
namespace {

constexpr std::chrono::milliseconds kMirrorPoll{200};
constexpr std::chrono::milliseconds kMirrorRetryMax{10'000};
constexpr std::chrono::seconds kMirrorProgressEvery{2};
constexpr std::chrono::seconds kMirrorLineEvery{60};
constexpr std::chrono::seconds kLagNoticeAfter{3};
constexpr std::chrono::seconds kLagOnceMax{10};

// The reports that only the ledger's rules can answer. Each reads the whole state, so the node gets a long rest.
constexpr std::array kKeptReports{api::GetCatalogueReport::kPath, api::GetPlatformsReport::kPath,
                                  api::GetScorecard::kPath,       api::GetDueReport::kPath,
                                  api::GetTargetsReport::kPath,   api::GetPlanReport::kPath,
                                  api::GetRequestsReport::kPath,  api::GetDisclosureReport::kPath};
constexpr std::chrono::seconds kReportsRestMin{10};
constexpr int kReportsRestFactor = 50;
// After so long, the remaining reports are made at the newest block, where the node's indexes serve them.
constexpr std::chrono::seconds kPastReportsTimeMax{10};

class Follower {
  public:
    Follower(const Session& session, const Settings& settings, client::LedgerClient& ledger,
             StoreOptions options, const OnReached& on_reached)
        : session_(session),
          settings_(settings),
          ledger_(ledger),
          options_(std::move(options)),
          on_reached_(on_reached) {}

    Status run() {
        while (true) {
            Status ended = copy();
            if (ended || !should_retry(ended.error())) {
                return ended;
            }
            warn(ended.error());
            std::this_thread::sleep_for(pause_);
            pause_ = std::min(2 * pause_, kMirrorRetryMax);
        }
    }

  private:
    using Clock = std::chrono::steady_clock;

    // A failure at the start is more likely a mistyped address than an outage.
    [[nodiscard]] bool should_retry(const Error& error) const {
        constexpr std::array kOutages{Code::kIo, Code::kUnreachable, Code::kStopping,
                                      Code::kNotFound, Code::kTimeout};
        const bool is_indexing = error.context.find("the journal has reached") != std::string::npos;
        return error.code == Code::kRateLimited || is_indexing || awaits_task_index(error) ||
               (has_started_ && !settings_.once &&
                (std::ranges::count(kOutages, error.code) > 0 ||
                 client::awaits_lagging_node(error)));
    }

    // A large answer spends the reader's budget. Starting again would ask for that answer again, and never get further.
    Result<boost::json::object> get(const std::string& target) {
        return ask_patiently([&] { return ledger_.get(target); });
    }

    Status copy() {
        Feed feed{[this](const std::string& target) { return get(target); }};
        // Asking first leaves the databases untouched when the reader is refused.
        auto goal = feed.head();
        options_.sees_everything = goal.has_value();
        if (!goal && goal.error().code == Code::kForbidden) {
            feed.member = options_.reader;
            goal = feed.head();
        }
        SANQUAN_TRY(goal);
        if (options_.rebuild) {
            // If no node has the first blocks, the rows that a rebuild erases may be their last trace.
            const auto first = ledger_.get(api::ListChanges().from(1).limit(1).own(true).target());
            if (!first && first.error().code != Code::kBadRequest) {  // earlier nodes lack `own`
                return tl::unexpected(first.error());
            }
        }
        SANQUAN_TRY_ASSIGN(auto store, Store::open(session_, options_));
        has_started_ = true;
        options_.rebuild = false;
        if (store.next() <= store.cursor()) {
            session_.warn(session_.say(
                "A shard has lost rows. Queries on the journal fail until the mirror is back at "
                "block {0}",
                "某个分片缺少数据，补齐至区块 {0} 之前无法查询流水", store.cursor()));
        }
        feed.zone = store.zone();
        feed.member = store.member();
        boost::json::object checked;
        feed.check_stamp = [&](const api::Stamp& stamp) -> Status {
            if (std::exchange(checked, stamp.json()) == stamp.json()) {
                return {};
            }
            const auto head = static_cast<std::int64_t>(stamp.height());
            return check_for_lost_blocks(session_, ledger_, store, head);
        };
        return follow(feed, store, *goal);
    }

    Status follow(const Feed& feed, Store& store, std::int64_t goal) {
        const auto take = [&](const BlockCopy& block) -> Status {
            SANQUAN_TRY_ASSIGN(const auto written, store.write(block));
            rows_ += written;
            return {};
        };
        for (bool was_level = false;;) {
            SANQUAN_TRY_ASSIGN(const auto head, feed.read(store.next(), take));
            pause_ = kMirrorPoll;
            if (head < std::min(store.cursor(), store.next())) {
                SANQUAN_TRY(wait_for_node(head, store.cursor()));
                continue;
            }
            lags_since_.reset();
            if (store.next() <= (settings_.once ? goal : head)) {
                tell(store, head, was_level ? kMirrorLineEvery : kMirrorProgressEvery);
                continue;
            }
            SANQUAN_TRY(store.flush());
            SANQUAN_TRY(refresh_deals(feed, store, [&](std::uint64_t deals) {
                deals_ += deals;
                tell(store, head, was_level ? kMirrorLineEvery : kMirrorProgressEvery);
            }));
            SANQUAN_TRY(store.member().empty() ? refresh_reports(store) : Status());
            record_job_success();
            tell(store, head,
                 std::exchange(was_level, true) ? kMirrorLineEvery : std::chrono::seconds(0));
            if (settings_.once) {
                return {};
            }
            std::this_thread::sleep_for(kMirrorPoll);
        }
    }

    // The node's blocks are all the mirror's too. Whether it will get the others, only its next block can tell.
    Status wait_for_node(std::int64_t head, std::int64_t cursor) {
        lags_since_ = lags_since_.value_or(Clock::now());
        const auto waited = Clock::now() - *lags_since_;
        if (settings_.once && waited >= kLagOnceMax) {
            return fail(Code::kNodeBehind,
                        session_.say("the node is at block {0}, and the mirror at block {1}",
                                     "节点高度为 {0}，镜像已到区块 {1}", head, cursor));
        }
        if (waited >= kLagNoticeAfter) {
            announce_lagging_node(static_cast<std::uint64_t>(cursor));
        }
        std::this_thread::sleep_for(kMirrorPoll);
        return {};
    }

    // A node of an earlier release cannot answer for these deals, and a pruned one lacks the old ones. The other views go on without them.
    Status refresh_deals(const Feed& feed, Store& store,
                         const std::function<void(std::uint64_t)>& advanced) {
        constexpr std::chrono::minutes kRetryAfter{10};
        Status added = Clock::now() < deals_due_ ? Status() : store.add_steps(feed, advanced);
        if (added ||
            (added.error().code != Code::kNotFound && added.error().code != Code::kBadRequest &&
             !client::is_history_missing(added.error()))) {
            return added;
        }
        deals_due_ = Clock::now() + kRetryAfter;
        session_.warn(session_.say(
            "The views of deals end at cursor.deals_height. They need a node of this release with "
            "the whole history",
            "交易台账视图只更新到 cursor.deals_height；继续更新需要保有完整历史的本版本节点"));
        return {};
    }

    Status refresh_reports(Store& store) {
        const auto began = Clock::now();
        if (!settings_.once && (began < reports_due_ || reports_height_ == store.cursor())) {
            return {};
        }
        reports_height_ = store.cursor();
        for (const std::string path : kKeptReports) {
            const std::string name = path.substr(path.rfind('/') + 1);
            // Users' SQL reads these reports, so they keep their released tables and figures.
            api::Request request(path);
            request.omit_defaults();
            const bool is_large = Clock::now() - began > kPastReportsTimeMax;
            auto answer = get(api::with_parameter(request.target(), "at",
                                                  is_large ? "" : std::to_string(store.cursor())));
            if (!answer && !is_large &&
                (answer.error().code == Code::kTooLong || answer.error().code == Code::kTimeout ||
                 client::is_history_missing(answer.error()))) {
                // The ledger has moved on. A state that is large, or lacks its history, can be read whole only at its newest block.
                answer = get(request.target());
            }
            const Status kept = answer ? store.keep_report(name, *std::move(answer))
                                       : Status(tl::unexpected(answer.error()));
            if (settings_.once) {
                SANQUAN_TRY(kept);
            } else if (!kept) {
                warn(kept.error());
                reports_height_ = -1;
            }
        }
        reports_due_ = began + kReportsRestMin + (Clock::now() - began) * kReportsRestFactor;
        return {};
    }

    void warn(const Error& error) const {
        session_.warn(session_.say("{0}: {1} (retrying)", "{0}：{1}（正在重试）", text(error.code),
                                   visible(error.context)));
    }

    void tell(const Store& store, std::int64_t head, std::chrono::seconds interval) {
        if (Clock::now() - told_ < interval) {
            return;
        }
        told_ = Clock::now();
        on_reached_({store.next() - 1, head, rows_, store.zone(), deals_});
    }

    const Session& session_;
    const Settings& settings_;
    client::LedgerClient& ledger_;
    StoreOptions options_;
    const OnReached& on_reached_;
    std::optional<Clock::time_point> lags_since_;
    bool has_started_ = false;
    std::uint64_t rows_ = 0;
    std::uint64_t deals_ = 0;
    std::chrono::milliseconds pause_ = kMirrorPoll;
    Clock::time_point told_ = Clock::now();
    Clock::time_point reports_due_;
    Clock::time_point deals_due_;
    std::int64_t reports_height_ = -1;
};

}  // namespace

Status follow_ledger(Session& session, const Settings& settings, const OnReached& on_reached) {
    SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(session, settings.as));
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    StoreOptions options{.uris = {settings.postgres},
                         .chain = profile->chain.id.hex(),
                         .reader = profile->organisation_id(settings.as),
                         .rebuild = settings.rebuild};
    options.uris.insert(options.uris.end(), settings.shards.begin(), settings.shards.end());
    return Follower(session, settings, ledger, std::move(options), on_reached).run();
}

}  // namespace sanquan::mirror
