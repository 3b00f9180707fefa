// The journal's part in a measurement. Nodes index lazily under load, so a clock that ignored the index would flatter them.
#pragma once

#include <atomic>
#include <cstdint>
#include <future>
#include <memory>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

// Reads as the network's regulator, who may see every row.
class BenchJournal {
  public:
    static Result<std::unique_ptr<BenchJournal>> open(Context& context);
    BenchJournal(const Chain& chain, std::vector<client::NodeAddress> nodes, const SigningKey* key);
    ~BenchJournal() { is_ending_ = true; }

    // Returns when every node has executed and indexed the newest block that any of them has.
    [[nodiscard]] Status wait_for_indexes() const;

    // From now on a thread reads each new row from the last node, which is the audit node if there is one.
    Status begin_reading();
    // Lets the thread reach the newest block, and returns the number of rows that it has read.
    Result<std::uint64_t> end_reading();

  private:
    [[nodiscard]] client::LedgerClient client_of(const client::NodeAddress& node) const;
    [[nodiscard]] Result<std::uint64_t> read_after(std::uint64_t height) const;

    Chain chain_;
    std::vector<client::NodeAddress> nodes_;
    const SigningKey* key_;
    std::atomic<bool> is_ending_ = false;
    std::future<Result<std::uint64_t>>
        reader_;  // last, so that the thread ends before the other members
};

}  // namespace sanquan::cli
