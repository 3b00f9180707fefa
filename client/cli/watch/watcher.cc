#include "client/cli/watch/watcher.h"

#include <algorithm>
#include <iostream>
#include <thread>
#include <utility>

#include "client/cli/watch/destination.h"
#include "client/cli/watch/early_warnings.h"
#include "client/cli/watch/restored_ledger.h"
#include "client/cli/watch/sources.h"
#include "client/lib/lagging_nodes.h"
#include "client/support/answer.h"
#include "client/support/reader.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/crypto/digest.h"

namespace sanquan::cli {
namespace {

constexpr auto kFirstBackOff = std::chrono::seconds(1);
constexpr auto kLongestBackOff = std::chrono::seconds(300);
constexpr unsigned kAttemptsOnce = 3;

// Whether the nodes may answer later without anybody changing the command.
bool is_temporary(const Error& error) {
    return error.code == Code::kRateLimited || client::awaits_lagging_node(error) ||
           (info(error.code).group == CodeGroup::kOperating && error.code != Code::kHistoryPruned &&
            error.code != Code::kHistoryChanged);
}

TimeMs watcher_clock() {
    return {static_cast<std::uint64_t>(std::chrono::system_clock::now().time_since_epoch() /
                                       std::chrono::milliseconds(1))};
}

class Watcher {
  public:
    Watcher(Context& context, WatchFlags flags, Destination destination, WatchState state)
        : context_(context),
          flags_(std::move(flags)),
          destination_(std::move(destination)),
          state_(std::move(state)),
          saved_(state_) {}

    Status run() {
        SANQUAN_TRY_ASSIGN(const auto nodes, context_.all_nodes());
        SANQUAN_TRY_ASSIGN(ledger_, open_ledger(context_, flags_.as));
        SANQUAN_TRY(check_saved_position());
        for (unsigned failures = 0;;) {
            SANQUAN_TRY(deliver_outbox());
            if (flags_.node_health) {
                note_health(context_, load_health(nodes), watcher_clock(), state_);
                SANQUAN_TRY(deliver_outbox());
            }
            const auto has_more = poll_ledger();
            SANQUAN_TRY(deliver_outbox());
            failures = has_more ? 0 : failures + 1;
            if (!has_more && (!is_temporary(has_more.error()) || is_last_attempt(failures))) {
                return tl::unexpected(has_more.error());
            }
            if (!has_more) {
                pause_after(has_more.error(), std::chrono::seconds(flags_.interval_seconds));
            } else if (!*has_more && flags_.once) {
                return {};
            } else if (!*has_more) {
                std::this_thread::sleep_for(std::chrono::seconds(flags_.interval_seconds));
            }
        }
    }

  private:
    [[nodiscard]] bool is_last_attempt(unsigned attempt) const {
        return flags_.once && attempt >= kAttemptsOnce;
    }

    void pause_after(const Error& error, std::chrono::seconds pause) const {
        std::cerr << context_.say("{0}; retrying in {1} s\n", "{0}；{1} 秒后重试\n",
                                  visible(error.context), pause.count());
        std::this_thread::sleep_for(pause);
    }

    // It runs before the saved outbox is delivered, which may tell of lost blocks. Nodes that are away stop nothing here.
    Status check_saved_position() {
        const auto reached = client::check_position(*ledger_, state_.position);
        if (reached || reached.error().code != Code::kHistoryChanged) {
            return {};
        }
        if (!flags_.resume_after || *flags_.resume_after >= state_.position.height) {
            return tl::unexpected(explain_restore(context_, *ledger_, state_));
        }
        resume_after(context_, *flags_.resume_after, state_);
        return {};
    }

    // A table that continues the history which the cursors have read.
    Result<boost::json::object> load_table(const std::string& target) {
        auto answer = ledger_->get(target);
        // A cursor beyond the node's height is not found.
        if (!answer && answer.error().code != Code::kNotFound) {
            return answer;
        }
        const auto end = answer ? client::LedgerPosition{member_number(*answer, "height"),
                                                         member_number(*answer, "time_ms"),
                                                         member_text(*answer, "header_digest")}
                                : client::LedgerPosition();
        const std::uint64_t height = state_.position.height;
        const auto reached = end == state_.position
                                 ? Result<std::uint64_t>(height)
                                 : client::check_position(*ledger_, state_.position);
        if (!reached && reached.error().code == Code::kHistoryChanged) {
            return tl::unexpected(explain_restore(context_, *ledger_, state_));
        }
        SANQUAN_TRY(reached);
        if (!answer || *reached < height) {
            return fail(Code::kNodeBehind, context_.say("waiting for the node to reach block {0}",
                                                        "正在等待节点到达区块 {0}", height));
        }
        if (end.height >= height) {
            state_.position = end;
        }
        return answer;
    }

    // Each poll_ function returns whether more events are ready.
    Result<bool> poll_ledger() {
        const std::string language = context_.say("?lang=en", "?lang=zh");
        if (flags_.waiting) {
            SANQUAN_TRY_ASSIGN(auto answer, load_table("/v1/waiting" + language));
            const TimeMs now = std::max(watcher_clock(), TimeMs{member_number(answer, "time_ms")});
            SANQUAN_TRY(early_warnings_.remove(*ledger_, now, answer));
            SANQUAN_TRY(note_waiting(context_, answer, state_));
        }
        SANQUAN_TRY_ASSIGN(const bool orders,
                           flags_.orders ? poll_journal(JournalFeed::kOrders) : false);
        SANQUAN_TRY_ASSIGN(const bool payments,
                           flags_.payments ? poll_journal(JournalFeed::kPayments) : false);
        SANQUAN_TRY_ASSIGN(const bool alerts,
                           flags_.alerts || flags_.combinations ? poll_alerts(language) : false);
        return orders || payments || alerts;
    }

    Result<bool> poll_journal(JournalFeed feed) {
        JournalPosition& position = position_of(feed, state_);
        if (flags_.skip_past && position == JournalPosition()) {
            SANQUAN_TRY_ASSIGN(const auto status, ledger_->get("/v1/status"));
            position.height = member_number(status, "height");
        }
        SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
        const std::string organisation = profile->organisation_id(flags_.as);
        SANQUAN_TRY_ASSIGN(const auto answer,
                           load_table(journal_target(feed, organisation, state_)));
        return note_journal(context_, feed, organisation, answer, state_);
    }

    Result<bool> poll_alerts(const std::string& language) {
        std::string target =
            "/v1/alerts" + language + (flags_.combinations ? "&rule=combination" : "");
        if (!state_.alerts_cursor.empty()) {
            target.append("&cursor=").append(client::percent_encode(state_.alerts_cursor));
        } else if (flags_.skip_past) {
            SANQUAN_TRY_ASSIGN(const auto status, ledger_->get("/v1/status"));
            state_.alerts_cursor = alerts_cursor_after(member_number(status, "height"));
            return true;
        }
        SANQUAN_TRY_ASSIGN(const auto answer, load_table(target));
        return note_alerts(context_, answer, state_);
    }

    Status save() {
        if (state_ != saved_) {
            SANQUAN_TRY(save_watch_state(flags_.state, state_));
            saved_ = state_;
        }
        saved_at_ = std::chrono::steady_clock::now();
        return {};
    }

    Status hand_over(const boost::json::object& event) const {
        const Wait wait("waiting for the webhook or the command to take an event",
                        "正在等待回调地址或命令接收事件");
        return destination_(event);
    }

    Status deliver(const boost::json::object& event) {
        auto pause = kFirstBackOff;
        for (unsigned attempt = 1; destination_; ++attempt) {
            const Status delivered = hand_over(event);
            if (delivered) {
                break;
            }
            SANQUAN_TRY(save());
            if (is_last_attempt(attempt)) {
                return fail(Code::kIo, delivered.error().context +
                                           "; the event is saved, so run this command again");
            }
            pause_after(delivered.error(), pause);
            pause = std::min(2 * pause, kLongestBackOff);
        }
        show(context_, event,
             paint(context_, 'b', visible(member_text(event, "id")))
                 .append("  ")
                 .append(member_text(event, "text")));
        return std::cout.flush() ? Status() : fail(Code::kIo, "cannot write to standard output");
    }

    Status deliver_outbox() {
        SANQUAN_TRY(save());
        while (!state_.outbox.empty()) {
            SANQUAN_TRY(deliver(state_.outbox.front().get_object()));
            state_.outbox.erase(state_.outbox.begin());
            // Saving after each event would rewrite a long outbox over and over.
            if (std::chrono::steady_clock::now() - saved_at_ >= std::chrono::seconds(1)) {
                SANQUAN_TRY(save());
            }
        }
        return save();
    }

    Context& context_;
    WatchFlags flags_;
    Destination destination_;  // none: events are only printed
    std::optional<client::LedgerClient> ledger_;
    EarlyWarnings early_warnings_;
    WatchState state_;
    WatchState saved_;
    std::chrono::steady_clock::time_point saved_at_;
};

Result<Destination> open_destination(const WatchFlags& flags) {
    const std::chrono::seconds timeout(flags.timeout_seconds);
    if (!flags.webhook.empty()) {
        return open_webhook(flags.webhook, flags.secret_file, timeout);
    }
    return flags.exec.empty() ? Destination() : make_command_destination(flags.exec, timeout);
}

}  // namespace

Status run_watcher(Context& context, const WatchFlags& flags) {
    if (!flags.alerts && !flags.combinations && !flags.waiting && !flags.payments &&
        !flags.orders && !flags.node_health) {
        return fail(
            Code::kBadRequest,
            context.say(
                "choose what to watch: --payments, --orders, --waiting, --alerts or --node-health",
                "请指定关注内容：--payments、--orders、--waiting、--alerts 或 --node-health"));
    }
    SANQUAN_TRY_ASSIGN(auto destination, open_destination(flags));
    SANQUAN_TRY_ASSIGN(const auto* profile, context.profile());
    // The two feeds of alerts must not share a cursor.
    const std::string reader = profile->chain.id.hex() + '/' + profile->organisation_id(flags.as) +
                               (flags.combinations ? "/combination" : "");
    WatchFlags chosen = flags;
    if (chosen.state.empty()) {
        // Each destination has its own file, so a trial on the terminal takes no events away from a webhook.
        const Digest name =
            hash(HashAlgorithm::kSha256, {reader, "\n", flags.webhook, "\n", flags.exec});
        chosen.state =
            context.profile_dir / std::string("watch-").append(name.hex(), 0, 12).append(".json");
    }
    SANQUAN_TRY_ASSIGN(const auto lock, lock_watch_state(chosen.state));
    SANQUAN_TRY_ASSIGN(auto state, load_watch_state(chosen.state, reader));
    if (!flags.once) {
        std::cerr << context.say("Watching; press Ctrl-C to stop. Progress is saved in {0}\n",
                                 "正在监测，按 Ctrl-C 停止。进度保存在 {0}\n", chosen.state);
    }
    return Watcher(context, std::move(chosen), std::move(destination), std::move(state)).run();
}

}  // namespace sanquan::cli
