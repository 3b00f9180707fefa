#include "client/portal/mail_rounds.h"

#include <algorithm>
#include <condition_variable>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "client/notices/ledger_poll.h"
#include "client/portal/restored_portal.h"
#include "client/support/directory.h"
#include "client/support/time_source.h"

namespace sanquan::portal {
namespace {

// The pauses leave most of the nodes' rate limits to the portal's visitors.
constexpr std::chrono::milliseconds kPauseAfterSubscriber{100};
constexpr std::chrono::milliseconds kPauseAfterMailFailure{1'000};

// A new subscription of the same key starts afresh, so that its address hears of all that waits.
std::string progress_name(const MailSubscriber& subscriber) {
    return fmt::format("{}-{}.json", subscriber.key_id, subscriber.asked_ms);
}

// A mail names organisations and assets as people know them.
struct SubscriberSession final : Session {
    [[nodiscard]] bool shows_names() const override { return true; }
};

class MailRounds {
  public:
    MailRounds(const MailContext& office, MailSubscribers& subscribers, std::stop_token stop)
        : office_(office),
          subscribers_(subscribers),
          stop_(std::move(stop)),
          ledger_(office.chain, office.nodes) {}

    void run() {
        do {
            const auto all = subscribers_.confirmed();
            forget_all_but(all);
            for (const MailSubscriber& subscriber : all) {
                const Status served = serve(subscriber);
                if (!served) {
                    office_.log("notice_failed", subscriber.organisation, served);
                }
                if (!rest(served ? kPauseAfterSubscriber : kPauseAfterMailFailure)) {
                    return;
                }
            }
        } while (rest(office_.interval));
    }

  private:
    // False once the portal stops.
    bool rest(std::chrono::milliseconds pause) {
        std::mutex mutex;
        std::unique_lock lock(mutex);
        return !std::condition_variable_any().wait_for(lock, stop_, pause,
                                                       [&] { return stop_.stop_requested(); });
    }

    void forget_all_but(const std::vector<MailSubscriber>& all) {
        if (const Status tidied = subscribers_.tidy(machine_time().wall()); !tidied) {
            office_.log("notice_failed", "", tidied);
        }
        std::set<std::string> kept;
        for (const MailSubscriber& subscriber : all) {
            kept.insert(progress_name(subscriber));
        }
        std::erase_if(early_warnings_,
                      [&](const auto& entry) { return !kept.contains(entry.first); });
        std::error_code ignored;
        for (std::filesystem::directory_iterator file(office_.folder / "progress", ignored), last;
             file != last; file.increment(ignored)) {
            if (!kept.contains(file->path().filename())) {
                std::filesystem::remove(file->path(), ignored);
            }
        }
    }

    // SECURITY: both keys are checked before every mail, also one that was saved earlier.
    Status serve(const MailSubscriber& subscriber) {
        SANQUAN_TRY_ASSIGN(const auto standing, load_key_standing(ledger_, subscriber.key_id));
        if (standing == KeyStanding::kRemoved) {
            office_.log("subscriber_removed", subscriber.organisation, {});
            return subscribers_.end(subscriber.token, machine_time().wall());
        }
        SANQUAN_TRY_ASSIGN(const auto reading,
                           office_.load_reading_key(ledger_, subscriber.organisation));
        if (standing != KeyStanding::kLive || !reading.is_registered) {
            return {};
        }
        // SECURITY: a session remembers the titles of restricted assets, so no two subscribers share one.
        SubscriberSession session;
        session.chinese = subscriber.chinese;
        session.zone = office_.zone;
        session.profile_dir = office_.profile_dir;
        session.directory().ask_with(&reading.key);
        ledger_.authenticate_with(&reading.key);
        Status told = tell(session, subscriber);
        ledger_.authenticate_with(nullptr);
        SANQUAN_TRY(told);
        return tell_of_restore(session, subscriber);
    }

    // Subscriptions go on after a restore, because a buyer who misses a mail may pay by silence.
    Status tell_of_restore(const Session& session, const MailSubscriber& subscriber) {
        if (std::max(subscriber.asked_ms, subscriber.told_restore_ms) >= lost_.until.value ||
            subscribers_.find(subscriber.key_id) != subscriber) {
            return {};
        }
        SANQUAN_TRY(office_.mailer.send(
            {{subscriber.address}, office_.link("stop", subscriber.token)},
            restore_notice(session, lost_, office_.link("stop", subscriber.token)), stop_));
        SANQUAN_TRY(subscribers_.note_told(subscriber.token, lost_.until, machine_time().wall()));
        office_.log("restore_told", subscriber.organisation, {});
        return {};
    }

    Status tell(Session& session, const MailSubscriber& subscriber) {
        const auto file = office_.folder / "progress" / progress_name(subscriber);
        auto state = load_news(session, subscriber, file);
        // After a damaged file or a restored ledger, the next round announces every open task again.
        if (!state && (state.error().code == Code::kBadConfig ||
                       state.error().code == Code::kHistoryChanged)) {
            std::error_code ignored;
            std::filesystem::remove(file, ignored);
            return fail(state.error().code, "the saved progress is void, so it starts afresh");
        }
        SANQUAN_TRY(state);
        if (state->outbox.empty() || subscribers_.find(subscriber.key_id) != subscriber) {
            return {};
        }
        const notices::NoticeStyle style{{subscriber.chinese},
                                         session.directory().organisation(subscriber.organisation),
                                         office_.place.url};
        SANQUAN_TRY(office_.mailer.send_events(
            {{subscriber.address}, office_.link("stop", subscriber.token)}, style,
            notices::WatchEvents(state->outbox.data(), state->outbox.size()), stop_));
        state->outbox.clear();
        SANQUAN_TRY(notices::save_watch_state(file, *state));
        office_.log("notice_sent", subscriber.organisation, {});
        return {};
    }

    Result<notices::WatchState> load_news(Session& session, const MailSubscriber& subscriber,
                                          const std::filesystem::path& file) {
        SANQUAN_TRY_ASSIGN(auto state,
                           notices::load_watch_state(
                               file, office_.chain.id.hex() + '/' + subscriber.organisation));
        // BOUND: nothing is added while a mail cannot be sent.
        if (state.outbox.empty()) {
            const notices::WatchState before = state;
            const notices::WatchFeeds feeds{.as = subscriber.organisation,
                                            .waiting = true,
                                            .reminders = true,
                                            .whole_inbox = true};
            SANQUAN_TRY(notices::poll_ledger(session, ledger_, feeds,
                                             early_warnings_[file.filename()], state));
            // A new height alone is not worth a write for every subscriber.
            if (state.waiting != before.waiting || state.reminders != before.reminders) {
                SANQUAN_TRY(notices::save_watch_state(file, state));
            }
        }
        return state;
    }

    const MailContext& office_;
    MailSubscribers& subscribers_;
    std::stop_token stop_;
    client::LedgerClient ledger_;
    LostTime lost_ = load_lost_time(office_.place.folder);
    std::map<std::string, notices::EarlyWarnings> early_warnings_;  // by progress_name
};

}  // namespace

void run_mail_rounds(const MailContext& office, MailSubscribers& subscribers,
                     const std::stop_token& stop) {
    MailRounds(office, subscribers, stop).run();
}

}  // namespace sanquan::portal
