#include "client/notices/ledger_poll.h"

#include <algorithm>
#include <iterator>
#include <utility>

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
        const std::string language = session_.say("?lang=en", "?lang=zh");
        if (feeds_.waiting) {
            SANQUAN_TRY_ASSIGN(auto page, load_tasks("/v1/waiting" + language));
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

    Result<FeedPage> load_tasks(const std::string& target) {
        if (!feeds_.whole_inbox) {
            return load_table(target);
        }
        const std::string paged = target + "&limit=200";
        if (auto page = load_table(paged); !page || page->answer.next_cursor().empty()) {
            return page;
        }
        // Every page costs the node a scan, so a long list is read unpaged, and then completed.
        SANQUAN_TRY_ASSIGN(auto all, load_table(target));
        for (const char* kind : {"&kind=complained", "&kind=step"}) {
            SANQUAN_TRY_ASSIGN(const auto page, load_table(paged + kind));
            std::ranges::copy(page.rows, std::back_inserter(all.rows));
        }
        return all;
    }

    Result<bool> poll_journal(JournalFeed feed) {
        JournalPosition& position = position_of(feed, state_);
        if (feeds_.skip_past && position == JournalPosition()) {
            SANQUAN_TRY_ASSIGN(const auto status, api::NodeStatus::read(ledger_.get("/v1/status")));
            position.height = status.height();
        }
        SANQUAN_TRY_ASSIGN(const auto* profile, session_.profile());
        const std::string organisation = profile->organisation_id(feeds_.as);
        SANQUAN_TRY_ASSIGN(const auto page, load_table(journal_target(feed, organisation, state_)));
        return note_journal(session_, feed, organisation, page, state_);
    }

    Result<bool> poll_alerts(const std::string& language) {
        std::string target =
            "/v1/alerts" + language + (feeds_.combinations ? "&rule=combination" : "");
        if (!state_.alerts_cursor.empty()) {
            target.append("&cursor=").append(client::percent_encode(state_.alerts_cursor));
        } else if (feeds_.skip_past) {
            SANQUAN_TRY_ASSIGN(const auto status, api::NodeStatus::read(ledger_.get("/v1/status")));
            state_.alerts_cursor = alerts_cursor_after(status.height());
            return true;
        }
        auto page = load_table(target + "&custody=true&deals=true");
        // An earlier node refuses the parameters that it does not know.
        for (const char* fewer : {"&custody=true", ""}) {
            if (!page && page.error().code == Code::kBadRequest) {
                page = load_table(target + fewer);
            }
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
