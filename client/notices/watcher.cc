#include "client/notices/watcher.h"

#include <algorithm>
#include <thread>
#include <utility>

#include "client/lib/lagging_nodes.h"
#include "client/lib/lost_history.h"
#include "client/notices/destination.h"
#include "client/notices/early_warnings.h"
#include "client/notices/held_mail.h"
#include "client/notices/restored_ledger.h"
#include "client/support/directory.h"
#include "client/support/job_success.h"
#include "client/support/reader.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"
#include "client/support/wait_notice.h"
#include "ledger/crypto/digest.h"

namespace sanquan::notices {
namespace {

constexpr auto kFirstBackOff = std::chrono::seconds(1);
constexpr auto kLongestBackOff = std::chrono::seconds(300);
constexpr unsigned kAttemptsOnce = 3;

// Whether the nodes may answer later without anybody changing the command.
bool is_temporary(const Error& error) {
    return error.code == Code::kRateLimited || client::awaits_lagging_node(error) ||
           (info(error.code).group == CodeGroup::kOperating && !client::is_history_missing(error) &&
            error.code != Code::kHistoryChanged);
}

class Watcher {
  public:
    Watcher(Session& session, const WatchHooks& hooks, WatchFlags flags, Destination destination,
            WatchState state)
        : session_(session),
          hooks_(hooks),
          flags_(std::move(flags)),
          destination_(std::move(destination)),
          state_(std::move(state)),
          saved_(state_) {}

    Status run(const NoticeStyle& style) {
        SANQUAN_TRY_ASSIGN(const auto nodes, session_.all_nodes());
        SANQUAN_TRY_ASSIGN(ledger_, open_ledger(session_, flags_.as));
        SANQUAN_TRY(check_saved_position());
        for (unsigned failures = 0;;) {
            retry_held_mail(style);
            SANQUAN_TRY(deliver_outbox());
            if (flags_.node_health) {
                hooks_.note_health(nodes, state_);
                SANQUAN_TRY(deliver_outbox());
            }
            const auto has_more = poll_ledger(session_, *ledger_, flags_, early_warnings_, state_);
            SANQUAN_TRY(deliver_outbox());
            failures = has_more ? 0 : failures + 1;
            if (has_more && state_.held_mail.empty()) {
                record_job_success();
            }
            if (!has_more && (!is_temporary(has_more.error()) || is_last_attempt(failures))) {
                return tl::unexpected(has_more.error());
            }
            if (!has_more) {
                pause_after(has_more.error(), std::chrono::seconds(flags_.interval_seconds));
            } else if (!*has_more && flags_.once) {
                return check_held_mail();
            } else if (!*has_more) {
                std::this_thread::sleep_for(std::chrono::seconds(flags_.interval_seconds));
            }
        }
    }

  private:
    [[nodiscard]] bool is_last_attempt(unsigned attempt) const {
        return flags_.once && attempt >= kAttemptsOnce;
    }

    void retry_held_mail(const NoticeStyle& style) {
        if (std::chrono::steady_clock::now() >= held_mail_due_) {
            send_held_mail(session_, flags_, style, state_);
            held_mail_due_ = std::chrono::steady_clock::now() + kLongestBackOff;
        }
    }

    // Another list of recipients has another file of progress, unless the command names this one.
    [[nodiscard]] Status check_held_mail() const {
        if (state_.held_mail.empty()) {
            return {};
        }
        return fail(Code::kIo,
                    session_.say("mail for {0} is kept for the next run; if that mailbox is "
                                 "closed, take it out of --mail-to and give --state {1}",
                                 "发给 {0} 的邮件已保留，下次运行时重试；如该邮箱已停用，请将其从 "
                                 "--mail-to 中删除，并加上 --state {1}",
                                 state_.held_mail.begin()->first, shell_word(flags_.state)));
    }

    void pause_after(const Error& error, std::chrono::seconds pause) const {
        session_.warn(session_.say("{0}; retrying in {1} s", "{0}；{1} 秒后重试",
                                   visible(error.context), pause.count()));
        std::this_thread::sleep_for(pause);
    }

    // It runs before the saved outbox is delivered, which may tell of lost blocks. Nodes that are away stop nothing here.
    Status check_saved_position() {
        const auto reached = client::check_position(*ledger_, state_.position);
        if (reached || reached.error().code != Code::kHistoryChanged) {
            return {};
        }
        if (!flags_.resume_after || *flags_.resume_after >= state_.position.height) {
            return tl::unexpected(explain_restore(session_, *ledger_, state_));
        }
        resume_after(session_, *flags_.resume_after, state_);
        return {};
    }

    Status save() {
        if (state_ != saved_) {
            SANQUAN_TRY(save_watch_state(flags_.state, state_));
            saved_ = state_;
        }
        saved_at_ = std::chrono::steady_clock::now();
        return {};
    }

    Result<Handover> hand_over() const {
        const Wait wait("waiting for the receiver to take an event", "正在等待接收方接收事件");
        return destination_(WatchEvents(state_.outbox.data(), state_.outbox.size()));
    }

    // Returns how many events from the front of the outbox were delivered.
    Result<std::size_t> deliver() {
        auto pause = kFirstBackOff;
        for (unsigned attempt = 1;; ++attempt) {
            auto delivered = hand_over();
            if (delivered) {
                hold_refused_mail(session_, *delivered, state_);
                return delivered->events;
            }
            SANQUAN_TRY(save());
            if (is_last_attempt(attempt)) {
                return fail(Code::kIo, delivered.error().context +
                                           "; the event is saved, so run this command again");
            }
            pause_after(delivered.error(), pause);
            pause = std::min(2 * pause, kLongestBackOff);
        }
    }

    Status deliver_outbox() {
        SANQUAN_TRY(save());
        while (!state_.outbox.empty()) {
            SANQUAN_TRY_ASSIGN(const std::size_t delivered, deliver());
            for (std::size_t told = 0; told < delivered; ++told) {
                SANQUAN_TRY(hooks_.on_delivered(state_.outbox.front().get_object()));
                state_.outbox.erase(state_.outbox.begin());
            }
            // Saving after each event would rewrite a long outbox over and over.
            if (std::chrono::steady_clock::now() - saved_at_ >= std::chrono::seconds(1)) {
                SANQUAN_TRY(save());
            }
        }
        return save();
    }

    Session& session_;
    const WatchHooks& hooks_;
    WatchFlags flags_;
    Destination destination_;
    std::optional<client::LedgerClient> ledger_;
    EarlyWarnings early_warnings_;
    WatchState state_;
    WatchState saved_;
    std::chrono::steady_clock::time_point saved_at_;
    std::chrono::steady_clock::time_point held_mail_due_;
};

// Each destination has its own file, so a trial on the terminal takes no events away from a webhook.
std::string watch_state_name(const std::string& reader, const DestinationFlags& flags) {
    std::string others = flags.exec;
    for (const std::string& address : flags.mail_to) {
        others.append("\n").append(address);
    }
    const Digest name = hash(HashAlgorithm::kSha256, {reader, "\n", flags.webhook, "\n", others});
    return std::string("watch-").append(name.hex(), 0, 12).append(".json");
}

}  // namespace

Status run_watcher(Session& session, const WatchFlags& flags, const WatchHooks& hooks) {
    if (!flags.alerts && !flags.combinations && !flags.waiting && !flags.payments &&
        !flags.orders && !flags.node_health) {
        return fail(
            Code::kBadRequest,
            session.say(
                "choose what to watch: --payments, --orders, --waiting, --alerts or --node-health",
                "请指定关注内容：--payments、--orders、--waiting、--alerts 或 --node-health"));
    }
    SANQUAN_TRY_ASSIGN(const auto* profile, session.profile());
    NoticeStyle style{{session.chinese}, "", flags.console};
    if (flags.is_for_people() && !flags.as.empty()) {
        style.reader = session.directory().organisation(profile->organisation_id(flags.as));
    }
    SANQUAN_TRY_ASSIGN(auto destination, open_destination(flags, style));
    // The two feeds of alerts must not share a cursor.
    const std::string reader = profile->chain.id.hex() + '/' + profile->organisation_id(flags.as) +
                               (flags.combinations ? "/combination" : "");
    WatchFlags chosen = flags;
    chosen.reminders = flags.reminders || flags.is_for_people();
    chosen.whole_inbox = flags.is_for_people();
    if (chosen.state.empty()) {
        chosen.state = session.profile_dir / watch_state_name(reader, flags);
    }
    SANQUAN_TRY_ASSIGN(const auto lock, lock_watch_state(chosen.state));
    SANQUAN_TRY_ASSIGN(auto state, load_watch_state(chosen.state, reader));
    if (!flags.once) {
        session.warn(session.say("Watching; press Ctrl-C to stop. Progress is saved in {0}",
                                 "正在监测，按 Ctrl-C 停止。进度保存在 {0}", chosen.state));
    }
    return Watcher(session, hooks, std::move(chosen), std::move(destination), std::move(state))
        .run(style);
}

}  // namespace sanquan::notices
