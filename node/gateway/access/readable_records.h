// The records under a prefix that one reader may read, as if the state held no others.
//
// SECURITY: a caller chooses where a page starts. If hidden records counted towards a bound, then even a short page or an
// opaque cursor would let it count them, and so find their keys. They therefore cost only time and tokens. Use these classes
// on the ListThreads, where a long scan holds up nobody who submits. One per request.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <optional>
#include <stop_token>
#include <string>

#include "node/gateway/http/api_types.h"
#include "node/index/state_range.h"

namespace sanquan::node {

class Candidates;

// BOUND: how long one request may pass over records or rows.
constexpr auto kHiddenWorkTimeMax = std::chrono::seconds(30);

// What a request pays for the hidden things that it passes over.
class HiddenWork {
  public:
    explicit HiddenWork(const Call& call);

    // Charges for one hidden record. kTimeout after half a minute, kStopping.
    [[nodiscard]] Status pass_over() const;

  private:
    std::stop_token stopping_;
    std::chrono::steady_clock::time_point end_;
};

// Whether the reader may read `value`, which stands in the present state under the list's prefix and `rest`.
using IsReadable =
    std::function<bool(const StateSnapshot& now, const std::string& rest, const Bytes& value)>;

// For the lists that hide nothing.
inline bool is_public_record(const StateSnapshot& /*now*/, const std::string& /*rest*/,
                             const Bytes& /*value*/) {
    return true;
}

class ReadableRecords {
  public:
    struct Record {
        std::string rest;  // of the key, after the prefix
        Bytes value;
    };

    // Starts after the call's ?cursor=. With `candidates`, which must outlive it, it reads no other records.
    ReadableRecords(const LedgerService& ledger, const Call& call, std::string prefix,
                    IsReadable is_readable, Candidates* candidates = nullptr);

    // The state of all the records, however far the ledger moves on meanwhile.
    [[nodiscard]] const StateSnapshot& state() const { return range_.state; }
    // The next record in key order, or nothing at the end. Fails as HiddenWork does.
    Result<std::optional<Record>> next();

  private:
    void read_on();
    Result<std::optional<Record>> next_candidate();

    const LedgerService& ledger_;
    const std::string prefix_;
    const IsReadable is_readable_;
    const HiddenWork hidden_;
    Candidates* const candidates_;  // null unless they narrow
    std::string last_candidate_;
    std::size_t range_limit_;
    StateRange range_;
    std::size_t position_ = 0;  // in the range's records
    bool is_outrun_ = false;    // the range's records come from a later state
};

}  // namespace sanquan::node
