// Keeps a buyer supplied with a meter for one listing: it buys the licence, and opens one meter after another.
//
// SECURITY: a meter's deposit is at most what the limit leaves, and the next meter opens only after the last has closed.
// So the ledger itself holds the limit. Commands take turns by a lock, and each step can be repeated after a kill.
// One thread at a time.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "client/trade/call/call_budget.h"
#include "client/trade/call/call_window.h"
#include "client/trade/call/licence.h"
#include "client/trade/call/meters.h"

namespace sanquan::trade {

struct CallOptions {
    std::optional<TypedMoney>
        limit;  // on all spending for the listing; none: the one that the profile remembers
    std::string reference;  // of the licence's order; a new one buys another
    std::string purpose;
    std::string recipient;
    std::string spatial;
};

// It is called from the thread of whichever call needs a meter, but never from two at once.
class CallListener {
  public:
    virtual ~CallListener() = default;

    // Comes before anything is signed under these terms.
    virtual void on_terms(const Offer& offer) = 0;
    // A failure declines, and ends the call with that error.
    virtual Status confirm_calls(const Offer& offer, const TypedMoney& limit) = 0;
    virtual void on_meter_opened(const std::string& meter, std::uint64_t calls) = 0;
};

// What a call needs to know. It never changes.
struct MeterAccess {
    std::uint64_t number = 0;
    std::string id;
    std::string order;
    TimeMs renew_at;  // 0 if it has ended already
    Service service;
    ChainId chain;
    SigningKey key;
    Bytes pass;
};

class MeterSupply {
  public:
    using Current = Result<std::shared_ptr<const MeterAccess>>;

    MeterSupply(Buyer& buyer, const CallOptions& options, const Offer& offer,
                CallListener& listener, CallWindow& window, std::filesystem::path folder);

    // Takes over the options' limit and reference. It opens a meter if there is none for that licence.
    Current start();
    // The latest meter, which may have ended: a retry still gets its answer there.
    Current reload();
    // The meter after this one. kCallLimitReached, kCallWindowFull, or the ledger's refusal.
    Current replace(std::uint64_t number);

  private:
    Result<OpenFile> take_turn();
    Status adopt_renewal(const std::string& reference);
    Status take_limit(const std::string& reference);
    Status check_limit_covers(const std::string& reference, Amount paid) const;
    [[nodiscard]] tl::unexpected<Error> limit_reached() const;
    [[nodiscard]] std::uint64_t calls_for(Amount money) const;

    Status load_licence_offer(const std::string& reference);
    [[nodiscard]] OrderOptions order_options() const;
    Result<std::string> order_licence(const std::string& reference);
    Status agree(const std::string& reference, bool is_ordered);
    Result<Order> obtain_order(const std::string& reference);
    Result<std::optional<Meter>> close_latest();
    Result<std::uint64_t> load_uses_left(const Order& order);
    Result<std::string> open_meter(const Order& order, Amount money);
    Status open_next(std::string reference);
    Current describe();

    Buyer& buyer_;
    const CallOptions& options_;
    const Offer& offer_;
    const wire::CallOffer& calls_;
    CallListener& listener_;
    CallWindow& window_;
    std::filesystem::path folder_;
    CallBudget budget_;
    Offer licence_offer_;      // `offer_` at the price of the licence in hand
    bool is_ordered_ = false;  // that licence has an order
};

}  // namespace sanquan::trade
