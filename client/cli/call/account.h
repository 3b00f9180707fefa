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

#include "client/cli/call/books.h"
#include "client/cli/call/licence.h"
#include "client/cli/call/meters.h"
#include "client/cli/call/tally.h"

namespace sanquan::cli::call {

// What a call needs to know. It never changes.
struct CallMeter {
    std::uint64_t number = 0;
    std::string id;
    std::string order;
    TimeMs renew_at;  // 0 if it has ended already
    buy::Service service;
    ChainId chain;
    SigningKey key;
    Bytes pass;
};

class Account {
  public:
    using Current = Result<std::shared_ptr<const CallMeter>>;

    Account(buy::Buyer& buyer, const CallFlags& flags, const CallListing& listing, Tally& tally,
            std::filesystem::path folder);

    // Takes over the flags' limit and reference. It opens a meter if there is none for that licence.
    Current start();
    // The latest meter, which may have ended: a retry still gets its answer there.
    Current reload();
    // The meter after this one. kCallLimitReached, kCallWindowFull, or the ledger's refusal.
    Current replace(std::uint64_t number);

    [[nodiscard]] Error window_error() const;

  private:
    Result<OpenFile> take_turn();
    Status take_limit();
    Status check_limit_covers(const std::string& reference, Amount paid) const;
    [[nodiscard]] std::string limit_words() const;
    [[nodiscard]] Error limit_error() const;
    [[nodiscard]] std::uint64_t calls_for(Amount money) const;

    Status agree(const std::string& reference, bool is_ordered);
    Result<buy::Order> obtain_order(const std::string& reference);
    Result<std::optional<Meter>> close_latest();
    Result<std::uint64_t> load_uses_left(const buy::Order& order);
    Result<std::string> open_meter(const buy::Order& order, Amount money);
    Status open_next(const std::string& reference);
    Current describe();

    buy::Buyer& buyer_;
    Context& context_;
    const CallFlags& flags_;
    const CallListing& listing_;
    Tally& tally_;
    std::filesystem::path folder_;
    Books books_;
};

}  // namespace sanquan::cli::call
