// `sanquan mirror`: copies the ledger into PostgreSQL and follows it. It may be killed at any moment.
#include <algorithm>
#include <array>
#include <chrono>
#include <iostream>
#include <memory>
#include <thread>
#include <utility>

#include "client/cli/mirror/feed.h"
#include "client/cli/mirror/store.h"
#include "client/cli/shell/command.h"
#include "client/cli/shell/reader.h"
#include "client/cli/shell/record_json.h"

namespace sanquan::cli {
namespace {

constexpr std::chrono::milliseconds kMirrorPoll{200};
constexpr std::chrono::milliseconds kMirrorRetryMax{10'000};
constexpr std::chrono::seconds kMirrorProgressEvery{2};
constexpr std::chrono::seconds kMirrorLineEvery{60};

// The reports that only the ledger's rules can answer. Each reads the whole state, so the node gets a long rest.
constexpr std::array kKeptReports{"catalogue", "platforms", "scorecard", "due"};
constexpr std::chrono::seconds kReportsRestMin{10};
constexpr int kReportsRestFactor = 50;

struct MirrorFlags {
    std::string as;
    std::string postgres;
    std::vector<std::string> shards;
    bool once = false;
};

class Follower {
  public:
    Follower(const Context& context, const MirrorFlags& flags, client::LedgerClient& ledger,
             std::string chain)
        : context_(context), flags_(flags), ledger_(ledger), chain_(std::move(chain)) {}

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
               (has_started_ && !flags_.once && std::ranges::count(kOutages, error.code) > 0);
    }

    Status copy() {
        mirror::Feed feed{[this](const std::string& target) { return ledger_.get(target); }};
        // Asking first leaves the databases untouched when the reader is refused.
        SANQUAN_TRY_ASSIGN(const std::int64_t goal, feed.head());
        std::vector uris{flags_.postgres};
        uris.insert(uris.end(), flags_.shards.begin(), flags_.shards.end());
        SANQUAN_TRY_ASSIGN(auto store, mirror::Store::open(uris, chain_, context_.zone));
        has_started_ = true;
        if (store.next() <= store.cursor()) {
            std::cerr << context_.say(
                "A shard has lost rows. The views are incomplete until the mirror is back at "
                "block {0}\n",
                "某个分片缺少数据，补齐至区块 {0} 之前视图不完整\n", store.cursor());
        }
        feed.zone = store.zone();
        const auto take = [&](const mirror::BlockCopy& block) -> Status {
            SANQUAN_TRY_ASSIGN(const auto written, store.write(block));
            rows_ += written;
            return {};
        };
        for (bool was_level = false;;) {
            SANQUAN_TRY_ASSIGN(const auto head, feed.read(store.next(), take));
            pause_ = kMirrorPoll;
            if (store.next() <= (flags_.once ? goal : head)) {
                tell(store, head, was_level ? kMirrorLineEvery : kMirrorProgressEvery);
                continue;
            }
            SANQUAN_TRY(store.flush());
            SANQUAN_TRY(refresh_reports(store));
            tell(store, head,
                 std::exchange(was_level, true) ? kMirrorLineEvery : std::chrono::seconds(0));
            if (flags_.once) {
                return {};
            }
            std::this_thread::sleep_for(kMirrorPoll);
        }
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
            if (!answer && answer.error().code == Code::kTooLong) {
                // The ledger has moved on, and a large state can be read whole only at its newest block.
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
    std::string chain_;
    bool has_started_ = false;
    std::uint64_t rows_ = 0;
    std::chrono::milliseconds pause_ = kMirrorPoll;
    Clock::time_point told_ = Clock::now();
    Clock::time_point reports_due_;
    std::int64_t reports_height_ = -1;
};

}  // namespace

void add_mirror_command(Subcommand& app, Context& context) {
    auto* command = app.add_subcommand(
        "mirror",
        context.say("Copy the journal and the state into PostgreSQL, and follow the ledger",
                    "将流水和状态复制到 PostgreSQL，并持续同步"));
    const auto flags = std::make_shared<MirrorFlags>();
    command
        ->add_option(
            "--as", flags->as,
            context.say("An auditor or the informatisation authority", "审计方或信息化主管部门"))
        ->required();
    command
        ->add_option("--postgres", flags->postgres,
                     context.say("URI of the database to query; keep its password in ~/.pgpass",
                                 "供查询的数据库的 URI；口令请存放在 ~/.pgpass"))
        ->required();
    command->add_option(
        "--shard", flags->shards,
        context.say(
            "URI of a further database for journal rows; repeat it, always in the same order",
            "分担流水存储的数据库的 URI；可重复指定，每次顺序须一致"));
    command->add_flag(
        "--once", flags->once,
        context.say("Stop at the ledger's present height", "同步到账本当前高度后退出"));
    command->footer(example_footer(context,
                                   "sanquan mirror --as regulator --postgres postgresql:///ledger "
                                   "--once\n  psql ledger -c 'TABLE sanquan.market_day_totals'"));
    on_call(command, context, [&context, flags]() -> Status {
        SANQUAN_TRY_ASSIGN(auto ledger, open_ledger(context, flags->as));
        SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
        return Follower(context, *flags, ledger, profile->chain.id.hex()).run();
    });
}

}  // namespace sanquan::cli
