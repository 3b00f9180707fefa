// `sanquan mirror`: copies the ledger into PostgreSQL and follows it. It may be killed at any moment.
#include <algorithm>
#include <array>
#include <chrono>
#include <iostream>
#include <memory>
#include <optional>
#include <thread>
#include <utility>

#include "client/cli/mirror/commands.h"
#include "client/cli/mirror/feed.h"
#include "client/cli/mirror/store.h"
#include "client/cli/shell/command.h"
#include "client/lib/lagging_nodes.h"
#include "client/lib/lost_history.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::milliseconds kMirrorPoll{200};
constexpr std::chrono::milliseconds kMirrorRetryMax{10'000};
constexpr std::chrono::seconds kMirrorProgressEvery{2};
constexpr std::chrono::seconds kMirrorLineEvery{60};
constexpr std::chrono::seconds kLagNoticeAfter{3};
constexpr std::chrono::seconds kLagOnceMax{10};

// The reports that only the ledger's rules can answer. Each reads the whole state, so the node gets a long rest.
constexpr std::array kKeptReports{"catalogue", "platforms", "scorecard", "due",
                                  "targets",   "plan",      "requests",  "disclosure"};
constexpr std::chrono::seconds kReportsRestMin{10};
constexpr int kReportsRestFactor = 50;

struct MirrorFlags {
    std::string as;
    std::string postgres;
    std::vector<std::string> shards;
    bool once = false;
    bool rebuild = false;
};

class Follower {
  public:
    Follower(const Context& context, const MirrorFlags& flags, client::LedgerClient& ledger,
             mirror::StoreOptions options)
        : context_(context), flags_(flags), ledger_(ledger), options_(std::move(options)) {}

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
        return error.code == Code::kRateLimited || is_indexing ||
               (has_started_ && !flags_.once &&
                (std::ranges::count(kOutages, error.code) > 0 ||
                 client::awaits_lagging_node(error)));
    }

    Status copy() {
        mirror::Feed feed{[this](const std::string& target) { return ledger_.get(target); }};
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
            const auto first = ledger_.get("/v1/changes?from=1&limit=1&own=true");
            if (!first && first.error().code != Code::kBadRequest) {  // earlier nodes lack `own`
                return tl::unexpected(first.error());
            }
        }
        SANQUAN_TRY_ASSIGN(auto store, mirror::Store::open(context_, options_));
        has_started_ = true;
        options_.rebuild = false;
        if (store.next() <= store.cursor()) {
            std::cerr << context_.say(
                "A shard has lost rows. Queries on the journal fail until the mirror is back at "
                "block {0}\n",
                "某个分片缺少数据，补齐至区块 {0} 之前无法查询流水\n", store.cursor());
        }
        feed.zone = store.zone();
        feed.member = store.member();
        boost::json::value checked;
        feed.check_stamp = [&](const boost::json::value& stamp) -> Status {
            if (std::exchange(checked, stamp) == stamp) {
                return {};
            }
            SANQUAN_TRY_ASSIGN(const auto head,
                               mirror::parse_number(mirror::text_at(stamp, "height")));
            return mirror::check_for_lost_blocks(context_, ledger_, store, head);
        };
        return follow(feed, store, *goal);
    }

    Status follow(const mirror::Feed& feed, mirror::Store& store, std::int64_t goal) {
        const auto take = [&](const mirror::BlockCopy& block) -> Status {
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
            if (store.next() <= (flags_.once ? goal : head)) {
                tell(store, head, was_level ? kMirrorLineEvery : kMirrorProgressEvery);
                continue;
            }
            SANQUAN_TRY(store.flush());
            SANQUAN_TRY(store.member().empty() ? refresh_reports(store) : Status());
            tell(store, head,
                 std::exchange(was_level, true) ? kMirrorLineEvery : std::chrono::seconds(0));
            if (flags_.once) {
                return {};
            }
            std::this_thread::sleep_for(kMirrorPoll);
        }
    }

    // The node's blocks are all the mirror's too. Whether it will get the others, only its next block can tell.
    Status wait_for_node(std::int64_t head, std::int64_t cursor) {
        lags_since_ = lags_since_.value_or(Clock::now());
        const auto waited = Clock::now() - *lags_since_;
        if (flags_.once && waited >= kLagOnceMax) {
            return fail(Code::kNodeBehind,
                        context_.say("the node is at block {0}, and the mirror at block {1}",
                                     "节点高度为 {0}，镜像已到区块 {1}", head, cursor));
        }
        if (waited >= kLagNoticeAfter) {
            announce_lagging_node(static_cast<std::uint64_t>(cursor));
        }
        std::this_thread::sleep_for(kMirrorPoll);
        return {};
    }

    Status refresh_reports(mirror::Store& store) {
        const auto began = Clock::now();
        if (!flags_.once && (began < reports_due_ || reports_height_ == store.cursor())) {
            return {};
        }
        reports_height_ = store.cursor();
        for (const std::string name : kKeptReports) {
            auto answer =
                ledger_.get("/v1/reports/" + name + "?at=" + std::to_string(store.cursor()));
            if (!answer && (answer.error().code == Code::kTooLong ||
                            client::is_history_missing(answer.error()))) {
                // The ledger has moved on. A state that is large, or lacks its history, can be read whole only at its newest block.
                answer = ledger_.get("/v1/reports/" + name);
            }
            const Status kept = answer ? store.keep_report(name, *std::move(answer))
                                       : Status(tl::unexpected(answer.error()));
            if (flags_.once) {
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
        std::cerr << context_.say("{0}: {1} (retrying)\n", "{0}：{1}（正在重试）\n",
                                  text(error.code), visible(error.context));
    }

    // Prints whole lines, since the output of a service goes to a log.
    void tell(const mirror::Store& store, std::int64_t head, std::chrono::seconds interval) {
        if (Clock::now() - told_ < interval) {
            return;
        }
        told_ = Clock::now();
        const std::string height = std::to_string(store.next() - 1);
        const std::string rows = std::to_string(rows_);
        show(context_,
             {{"height", height},
              {"ledger_height", std::to_string(head)},
              {"rows", rows},
              {"zone", zone_text(store.zone())}},
             context_.say("Mirrored block {0} of {1}; journal rows copied: {2}; days in zone {3}",
                          "已同步至区块 {0}，账本高度 {1}；本次写入流水 {2} 条；日期所用时区 {3}",
                          height, head, rows, zone_text(store.zone())));
    }

    const Context& context_;
    const MirrorFlags& flags_;
    client::LedgerClient& ledger_;
    mirror::StoreOptions options_;
    std::optional<Clock::time_point> lags_since_;
    bool has_started_ = false;
    std::uint64_t rows_ = 0;
    std::chrono::milliseconds pause_ = kMirrorPoll;
    Clock::time_point told_ = Clock::now();
    Clock::time_point reports_due_;
    std::int64_t reports_height_ = -1;
};

}  // namespace

void add_mirror_command(Subcommand& app, Context& context) {
    auto* command = app.add_command(
        "mirror", "Copy the journal and the state into PostgreSQL, and follow the ledger",
        "将流水和状态复制到 PostgreSQL，并持续同步",
        "sanquan mirror --as regulator --postgres postgresql:///ledger --once\n"
        "  psql ledger -c 'TABLE sanquan.market_day_totals'");
    const auto flags = std::make_shared<MirrorFlags>();
    command->add_options({
        {"--as", &flags->as, "The reader; a member gets its own rows, and an auditor gets all",
         "读取方；成员同步本机构的数据，审计方同步全部数据", mandatory()},
        {"--postgres", &flags->postgres,
         "URI of the database to query; keep its password in ~/.pgpass",
         "供查询的数据库的 URI；口令请存放在 ~/.pgpass", mandatory()},
        {"--shard", &flags->shards,
         "URI of a further database for journal rows; repeat it, always in the same order",
         "分担流水存储的数据库的 URI；可重复指定，每次顺序须一致"},
        {"--once", &flags->once, "Stop at the ledger's present height", "同步到账本当前高度后退出"},
        {"--rebuild", &flags->rebuild,
         "Empty the mirror and copy the ledger again, as after a restore",
         "清空镜像并重新复制，用于账本从备份恢复之后", only_with("--once")},
    });
    on_call(command, context, [&context, flags]() -> Status {
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags->as));
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        mirror::StoreOptions options{.uris = {flags->postgres},
                                     .chain = profile->chain.id.hex(),
                                     .reader = profile->organisation_id(flags->as),
                                     .rebuild = flags->rebuild};
        options.uris.insert(options.uris.end(), flags->shards.begin(), flags->shards.end());
        return Follower(context, *flags, ledger, std::move(options)).run();
    });
}

}  // namespace sanquan::cli
