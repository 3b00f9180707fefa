// Decides which lines of `submit --jsonl` may be under way together without changing the file's meaning.
//
// A line claims what it reads and what it changes. It waits for every earlier line with a conflicting claim.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "ledger/codec/transaction.pb.h"

namespace sanquan::cli {

// Maps an asset, party or reference to whether the line changes it.
using Claims = std::map<std::string, bool>;

// An operation that does not name what it touches, such as settling an order, claims the whole ledger.
Claims claims_of(const wire::TransactionBody& body);

class LineOrder {
  public:
    struct Turn {
        std::uint64_t line = 0;
        // An earlier line that may still reach the ledger. This line could overtake it and must not be sent.
        std::optional<std::uint64_t> blocked_by;
    };

    // Line numbers must rise.
    void add(std::uint64_t line, Claims claims);
    // The first line that waits for no other.
    std::optional<Turn> take();
    // Releases the followers of a taken line. `is_open`: its outcome is unknown, or it was blocked.
    void finish(std::uint64_t line, bool is_open);

    [[nodiscard]] std::size_t unfinished() const { return lines_.size(); }
    [[nodiscard]] bool saw_conflict() const { return saw_conflict_; }

  private:
    struct Line {
        Claims claims;
        std::size_t awaited = 0;
        std::vector<std::uint64_t> followers;
    };
    struct Claimants {
        std::optional<std::uint64_t> writer;
        std::set<std::uint64_t> readers;  // after that writer
    };

    std::map<std::uint64_t, Line> lines_;
    std::map<std::string, Claimants> claimants_;
    std::set<std::uint64_t> ready_;
    std::map<std::string, std::uint64_t> open_claims_;
    std::map<std::string, std::uint64_t> open_changes_;
    bool saw_conflict_ = false;
};

}  // namespace sanquan::cli
