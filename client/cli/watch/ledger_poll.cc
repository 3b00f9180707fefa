#include "client/cli/watch/ledger_poll.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "client/cli/watch/restored_ledger.h"
#include "client/cli/watch/sources.h"
#include "client/support/answer.h"
#include "client/support/time_source.h"

namespace sanquan::cli {
namespace {

class LedgerPoll {
  public:
    LedgerPoll(Context& context, client::LedgerClient& ledger, const WatchFeeds& feeds,
               WatchState& state)
        : context_(context), ledger_(ledger), feeds_(feeds), state_(state) {}

    // Each poll_ function returns whether more events are ready.
    Result<bool> poll_feeds(EarlyWarnings& early_warnings) {
        const std::string language = context_.say("?lang=en", "?lang=zh");
        if (feeds_.waiting) {
            SANQUAN_TRY_ASSIGN(auto answer, load_tasks("/v1/waiting" + language));
            const TimeMs now =
                std::max(machine_time().wall(), TimeMs{member_number(answer, "time_ms")});
            SANQUAN_TRY(early_warnings.remove(ledger_, now, answer));
            SANQUAN_TRY(note_waiting(context_, answer, state_));
            if (feeds_.reminders) {
                SANQUAN_TRY(note_reminders(context_, answer, now, state_));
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
    Result<boost::json::object> load_table(const std::string& target) {
        auto answer = ledger_.get(target);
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
                                 : client::check_position(ledger_, state_.position);
        if (!reached && reached.error().code == Code::kHistoryChanged) {
            return tl::unexpected(explain_restore(context_, ledger_, state_));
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

    Result<boost::json::object> load_tasks(const std::string& target) {
        if (!feeds_.whole_desk) {
            return load_table(target);
        }
        const std::string paged = target + "&limit=200";
        if (auto page = load_table(paged); !page || member_text(*page, "next_cursor").empty()) {
            return page;
        }
        // Every page costs the node a scan, so a long list is read unpaged, and then completed.
        SANQUAN_TRY_ASSIGN(boost::json::value all, load_table(target));
        boost::json::error_code error;
        auto* rows = all.find_pointer("/tables/0/rows", error);
        for (const char* kind : {"&kind=complained", "&kind=step"}) {
            SANQUAN_TRY_ASSIGN(const auto page, load_table(paged + kind));
            const auto tables = member_objects(page, "tables");
            if (tables.empty() || rows == nullptr || !rows->is_array()) {
                return fail(Code::kBadAnswer, "the answer holds no table");
            }
            std::ranges::copy(member_list(tables.front(), "rows"),
                              std::back_inserter(rows->get_array()));
        }
        return std::move(all.get_object());
    }

    Result<bool> poll_journal(JournalFeed feed) {
        JournalPosition& position = position_of(feed, state_);
        if (feeds_.skip_past && position == JournalPosition()) {
            SANQUAN_TRY_ASSIGN(const auto status, ledger_.get("/v1/status"));
            position.height = member_number(status, "height");
        }
        SANQUAN_TRY_ASSIGN(const auto* profile, context_.profile());
        const std::string organisation = profile->organisation_id(feeds_.as);
        SANQUAN_TRY_ASSIGN(const auto answer,
                           load_table(journal_target(feed, organisation, state_)));
        return note_journal(context_, feed, organisation, answer, state_);
    }

    Result<bool> poll_alerts(const std::string& language) {
        std::string target =
            "/v1/alerts" + language + (feeds_.combinations ? "&rule=combination" : "");
        if (!state_.alerts_cursor.empty()) {
            target.append("&cursor=").append(client::percent_encode(state_.alerts_cursor));
        } else if (feeds_.skip_past) {
            SANQUAN_TRY_ASSIGN(const auto status, ledger_.get("/v1/status"));
            state_.alerts_cursor = alerts_cursor_after(member_number(status, "height"));
            return true;
        }
        auto answer = load_table(target + "&custody=true");
        if (!answer && answer.error().code == Code::kBadRequest) {
            answer = load_table(target);  // an earlier node knows no custody accounts
        }
        SANQUAN_TRY(answer);
        return note_alerts(context_, *answer, state_);
    }

    Context& context_;
    client::LedgerClient& ledger_;
    const WatchFeeds& feeds_;
    WatchState& state_;
};

}  // namespace

Result<bool> poll_ledger(Context& context, client::LedgerClient& ledger, const WatchFeeds& feeds,
                         EarlyWarnings& early_warnings, WatchState& state) {
    return LedgerPoll(context, ledger, feeds, state).poll_feeds(early_warnings);
}

}  // namespace sanquan::cli
