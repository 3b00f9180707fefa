#include "client/notices/ledger_poll.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "client/api/requests.h"
#include "client/notices/restored_ledger.h"
#include "client/notices/sources.h"
#include "client/support/time_source.h"

namespace sanquan::notices {
namespace {

class LedgerPoll {
  public:
    LedgerPoll(Session& session, client::LedgerClient& ledger, const WatchFeeds& feeds,
               WatchState& state)
        : session_(session), ledger_(ledger), feeds_(feeds), state_(state) {}

    // Each poll_ function returns whether more events are ready.
    Result<bool> poll_feeds(EarlyWarnings& early_warnings) {
        const std::string language = session_.say("en", "zh");
        if (feeds_.waiting) {
            SANQUAN_TRY_ASSIGN(auto page, load_tasks(api::GetWaiting().lang(language)));
            const TimeMs now = std::max(machine_time().wall(), TimeMs{page.answer.time_ms()});
            SANQUAN_TRY(early_warnings.remove(ledger_, now, page.rows));
            note_waiting(session_, page, state_);
            if (feeds_.reminders) {
                note_reminders(session_, page, now, state_);
            }
        }
        SANQUAN_TRY_ASSIGN(const bool orders,
                           feeds_.orders ? poll_journal(JournalFeed::kOrders) : false);
        SANQUAN_TRY_ASSIGN(const bool payments,
                           feeds_.payments ? poll_journal(JournalFeed::kPayments) : false);
        SANQUAN_TRY_ASSIGN(const bool alerts,
                           feeds_.alerts || feeds_.combinations ? poll_alerts(language) : false);
        return orders || payments || alerts;
    }

  private:
    // A table that continues the history which the cursors have read.
    Result<FeedPage> load_table(const std::string& target) {
        auto page = read_feed_page(ledger_.get(target));
        // A cursor beyond the node's height is not found.
        if (!page && page.error().code != Code::kNotFound) {
            return page;
        }
        const auto end = page
                             ? client::LedgerPosition{page->answer.height(), page->answer.time_ms(),
                                                      page->answer.header_digest()}
                             : client::LedgerPosition();
        const std::uint64_t height = state_.position.height;
        const auto reached = end == state_.position
                                 ? Result<std::uint64_t>(height)
                                 : client::check_position(ledger_, state_.position);
        if (!reached && reached.error().code == Code::kHistoryChanged) {
            return tl::unexpected(explain_restore(session_, ledger_, state_));
        }
        SANQUAN_TRY(reached);
        if (!page || *reached < height) {
            return fail(Code::kNodeBehind, session_.say("waiting for the node to reach block {0}",
                                                        "正在等待节点到达区块 {0}", height));
        }
        if (end.height >= height) {
            state_.position = end;
        }
        return page;
    }

    Result<FeedPage> load_tasks(api::GetWaiting request) {
        const std::string target = request.target();
        if (!feeds_.whole_inbox) {
            return load_table(target);
        }
        const std::string paged = request.limit(200).target();
        if (auto page = load_table(paged); !page || page->answer.next_cursor().empty()) {
            return page;
        }
        // Every page costs the node a scan, so a long list is read unpaged, and then completed.
        SANQUAN_TRY_ASSIGN(auto all, load_table(target));
        for (const char* kind : {"complained", "step"}) {
            SANQUAN_TRY_ASSIGN(const auto page, load_table(request.kind(kind).target()));
            std::ranges::copy(page.rows, std::back_inserter(all.rows));
        }
        return all;
    }

    Result<bool> poll_journal(JournalFeed feed) {
        JournalPosition& position = position_of(feed, state_);
        if (feeds_.skip_past && position == JournalPosition()) {
            SANQUAN_TRY_ASSIGN(const auto status, api::get_status(ledger_));
            position.height = status.height();
        }
        SANQUAN_TRY_ASSIGN(const auto* profile, session_.profile());
        const std::string organisation = profile->organisation_id(feeds_.as);
        SANQUAN_TRY_ASSIGN(const auto page, load_table(journal_target(feed, organisation, state_)));
        return note_journal(session_, feed, organisation, page, state_);
    }

    Result<bool> poll_alerts(const std::string& language) {
        if (state_.alerts_cursor.empty() && feeds_.skip_past) {
            SANQUAN_TRY_ASSIGN(const auto status, api::get_status(ledger_));
            state_.alerts_cursor = alerts_cursor_after(status.height());
            return true;
        }
        auto request =
            api::ListAlerts().lang(language).rule(feeds_.combinations ? "combination" : "");
        // The stored cursor stays outside the request, because each poll may meet an earlier node and must be able to fall back.
        const auto load = [&] {
            return load_table(
                api::with_parameter(request.target(), "cursor", state_.alerts_cursor));
        };
        auto page = load();
        while (!page && request.fall_back(page.error())) {
            page = load();
        }
        SANQUAN_TRY(page);
        return note_alerts(session_, *page, state_);
    }

    Session& session_;
    client::LedgerClient& ledger_;
    const WatchFeeds& feeds_;
    WatchState& state_;
};

}  // namespace

Result<bool> poll_ledger(Session& session, client::LedgerClient& ledger, const WatchFeeds& feeds,
                         EarlyWarnings& early_warnings, WatchState& state) {
    return LedgerPoll(session, ledger, feeds, state).poll_feeds(early_warnings);
}

}  // namespace sanquan::notices
