// Everything that a buyer's steps use besides the disk. A test replaces each part.
#pragma once

#include <chrono>
#include <string>

#include "client/api/answers.h"
#include "client/support/session.h"
#include "client/support/time_source.h"
#include "client/trade/buy/adviser.h"
#include "client/trade/download.h"
#include "client/trade/ledger.h"
#include "client/trade/seller_link.h"
#include "ledger/base/amount.h"

namespace sanquan::trade {

struct Buyer {
    const Session& session;
    Ledger& ledger;
    SellerLink& link;
    TimeSource& time;
    const Adviser& adviser;
    std::chrono::milliseconds patience;  // with a silent seller

    [[nodiscard]] const std::string& id() const { return ledger.member().id; }
    [[nodiscard]] bool is_visitor() const { return id().empty(); }
    [[nodiscard]] const Chain& chain() const { return ledger.member().chain; }

    // The failure, with the adviser's words for the obstacle.
    [[nodiscard]] tl::unexpected<Error> stop(Code code, BuyObstacle obstacle,
                                             const ObstacleFacts& facts = {}) const;
    [[nodiscard]] tl::unexpected<Error> stop(Code code, CallObstacle obstacle,
                                             const ObstacleFacts& facts = {}) const;
    [[nodiscard]] Error refusal_of(const Sent& sent) const;
};

// The id of the buyer's "order" or "meter" with this reference; empty if there is none.
Result<std::string> find_by_reference(Buyer& buyer, const std::string& kind,
                                      const std::string& reference);

// The service that the seller has published, and a download from it; kNoService.
Result<Service> load_service(Buyer& buyer, const std::string& seller);
Result<DownloadPlan> plan_download(Buyer& buyer, const client::Download& what);

// `error`, followed by a line of advice.
tl::unexpected<Error> with_advice(Error error, const std::string& advice);

Amount amount_of(const wire::Money& money);
// "CNY 500.00", or "free".
std::string price_words(const Session& session, const wire::Money& price);

}  // namespace sanquan::trade
