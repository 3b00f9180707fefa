// Follows a series: a pass over its folder whenever something has changed, and a renewal before the licence ends.
#pragma once

#include <optional>
#include <string>

#include "client/trade/buy/folder_pass.h"
#include "client/trade/buy/purchase.h"

namespace sanquan::trade {

struct FollowOptions : FetchOptions {
    bool follows = false;                   // otherwise it ends after one pass
    std::optional<TypedMoney> renew_up_to;  // the most that one renewal may cost
};

class FollowListener : public FolderListener {
  public:
    // Takes the renewal's order to its settlement.
    virtual Status renew(const PurchaseOptions& renewal) = 0;
    // A follower tries again after each of these.
    virtual void on_trouble(const Error& error) = 0;
    virtual void on_pass(const FolderReport& report) = 0;
    // A follower asks before each pause.
    virtual bool goes_on() = 0;
};

// In the last quarter of the latest licence, but at most three days before its end.
TimeMs renewal_time(const Holding& holding);

// A single pass fails with its first trouble. A follower ends only when it has no licence, or cannot use the folder.
Status follow_series(Buyer& buyer, const FollowOptions& options, FollowListener& listener);

}  // namespace sanquan::trade
