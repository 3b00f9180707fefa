#include "client/trade/buy/follow.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>
#include <vector>

#include "client/api/requests.h"
#include "client/support/answer.h"
#include "client/trade/buy/renewal.h"

namespace sanquan::trade {
namespace {

constexpr std::chrono::seconds kFollowerPause{1};
// A new licence or the end of a complaint does not show in the series, so a quiet one gets a pass this often too.
constexpr std::uint64_t kPassPeriodMs = 60'000;
constexpr std::uint64_t kFirstRetryMs = 1'000;
constexpr std::uint64_t kRenewBeforeMsMax = 3ULL * 86'400'000;

bool ends_following(Code code) {
    return lacks_licence(code) || code == Code::kOwnerHasNoDownload ||
           code == Code::kProvisionEnded || code == Code::kOutputExists ||
           code == Code::kBadRequest;
}

class Follower {
  public:
    Follower(Buyer& buyer, std::string asset, const FollowOptions& options,
             FollowListener& listener)
        : buyer_(buyer), asset_(std::move(asset)), options_(options), listener_(listener) {}

    Status run_once() {
        const Status renewed = renew_if_due();
        SANQUAN_TRY(pass(renewed));
        return troubles_.empty() ? Status() : tl::unexpected(troubles_.front());
    }

    Status run() {
        while (true) {
            Status passed = pass(renew_if_due());
            if (!passed && has_ended_) {
                return passed;
            }
            if (!passed) {
                troubles_.push_back(passed.error());
            }
            for (const Error& trouble : troubles_) {
                listener_.on_trouble(trouble);
            }
            if (!await_change(time_of_next_pass())) {
                return {};
            }
        }
    }

  private:
    // The buyer has complained, or somebody has ended the licence, so only the buyer may decide to pay again.
    Status check_undisturbed(const Holding& holding) {
        SANQUAN_TRY_ASSIGN(const Order order, load_order(buyer_, holding.renews()));
        SANQUAN_TRY_ASSIGN(const auto access,
                           api::GetAccess().grant(order.record.usage_grant()).get(buyer_.ledger));
        const bool is_revoked = find_code(access.code()) == Code::kGrantRevoked;
        return is_revoked || order.is_disputed()
                   ? buyer_.stop(is_revoked ? Code::kGrantRevoked : Code::kOrderDisputed,
                                 BuyObstacle::kNotRenewedUnasked, {asset_})
                   : Status();
    }

    // A seller's export can die while its service runs on, and nobody watches an automatic renewal.
    Status check_series_goes_on(const Holding& holding) {
        if (holding.has_renewal_stop()) {
            return buyer_.stop(find_code(holding.renewal_stop()).value_or(Code::kPromiseChanged),
                               BuyObstacle::kSeriesChanged, {asset_});
        }
        SANQUAN_TRY_ASSIGN(const SeriesHead series, load_series_head(buyer_, asset_));
        if (!series.overdue_since || holding.renews_while_overdue()) {
            return {};
        }
        return buyer_.stop(Code::kSeriesOverdue, BuyObstacle::kSeriesOverdue,
                           {.subject = asset_, .time = *series.overdue_since});
    }

    Status renew_if_due() {
        if (!options_.renew_up_to) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const Holding holding, load_holding(buyer_, asset_));
        if (holding.renews().empty() || holding.time < renewal_time(holding)) {
            return {};
        }
        SANQUAN_TRY(check_undisturbed(holding));
        RenewalOptions wish;
        static_cast<ReceiveOptions&>(wish) = static_cast<const ReceiveOptions&>(options_);
        wish.max_price = options_.renew_up_to;
        wish.purpose = options_.purpose;
        wish.is_due = true;
        SANQUAN_TRY_ASSIGN(const Renewal renewal, plan_renewal(buyer_, holding, wish));
        // An order that an earlier run has placed is paid already, so it is finished.
        if (renewal.order.empty()) {
            SANQUAN_TRY(check_series_goes_on(holding));
        }
        return listener_.renew(renewal.purchase);
    }

    // A licence that still runs brings its editions, even if its renewal has failed.
    Status pass(const Status& renewed) {
        troubles_.clear();
        auto report = fetch_editions(buyer_, asset_, options_, listener_);
        if (!report) {
            const bool blames_renewal = !renewed && lacks_licence(report.error().code);
            const Error& error = blames_renewal ? renewed.error() : report.error();
            has_ended_ = ends_following(report.error().code) &&
                         info(error.code).group != CodeGroup::kOperating;
            return tl::unexpected(error);
        }
        last_ = *std::move(report);
        listener_.on_pass(last_);
        troubles_ = last_.troubles;
        if (!renewed) {
            troubles_.push_back(renewed.error());
        }
        return {};
    }

    TimeMs time_of_next_pass() {
        retry_ms_ = troubles_.empty() ? 0 : std::clamp(2 * retry_ms_, kFirstRetryMs, kPassPeriodMs);
        const TimeMs now = std::max(buyer_.ledger.time(), last_.series.time);
        TimeMs next{now.value + (troubles_.empty() ? kPassPeriodMs : retry_ms_)};
        for (const TimeMs moment :
             {last_.holding.until(), TimeMs{last_.holding.downloads_until_ms()},
              renewal_time(last_.holding)}) {
            next = moment > now ? std::min(next, moment) : next;
        }
        return next;
    }

    // False if the listener has had enough. A node that does not answer is left to the pass, which reports it.
    bool await_change(TimeMs latest) {
        while (listener_.goes_on()) {
            buyer_.time.let_pass(kFollowerPause);
            const auto series = load_series_head(buyer_, asset_);
            if (!series) {
                return true;
            }
            const SeriesHead before = std::exchange(last_.series, *series);
            if (series->time >= latest || series->count != before.count ||
                series->revisions != before.revisions) {
                return true;
            }
        }
        return false;
    }

    Buyer& buyer_;
    std::string asset_;
    const FollowOptions& options_;
    FollowListener& listener_;
    FolderReport last_;
    std::vector<Error> troubles_;  // of the latest pass
    bool has_ended_ = false;       // its failure will not pass
    std::uint64_t retry_ms_ = 0;
};

}  // namespace

TimeMs renewal_time(const Holding& holding) {
    const TimeMs from{holding.licences().back().from_ms()};
    const TimeMs end{holding.has_editions_until_ms() ? holding.editions_until_ms()
                                                     : holding.until_ms()};
    const std::uint64_t length_ms = end.value - std::min(end, from).value;
    return {end.value - std::min(length_ms / 4, kRenewBeforeMsMax)};
}

Status follow_series(Buyer& buyer, const FollowOptions& options, FollowListener& listener) {
    SANQUAN_TRY_ASSIGN(std::string asset, find_series(buyer, options));
    Follower follower(buyer, std::move(asset), options, listener);
    return options.follows ? follower.run() : follower.run_once();
}

}  // namespace sanquan::trade
