// Collects a block's sales and paid uses, and writes their Merkle root to trades/<height>.
//
// A receipt proves a whole batch, and no other record holds the price of one sale. The root costs a sale three hashes
// and the block one record. One per block; single-threaded.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::contracts {

// The currency of the meter's calls, or of the package that bought them. Empty for free calls.
std::string claim_currency(const ReadView& view, const wire::MeterRecord& meter);

class TradeLog {
  public:
    // `overlay` is the block's.
    explicit TradeLog(Overlay& overlay) : overlay_(overlay) {}

    // `nonce` must live until the next call.
    void begin_transaction(std::uint32_t index, ByteView nonce);
    // Call it after an accepted operation, while the innermost savepoint holds its writes alone and began at `start`.
    // It ignores a dry run on another overlay.
    void note(const wire::Operation& operation, const Context& context, const Overlay& overlay,
              Overlay::Position start);

    [[nodiscard]] const std::vector<Digest>& hashes() const { return hashes_; }
    [[nodiscard]] std::size_t size() const { return hashes_.size(); }
    // Forgets what was noted since the log had that size.
    void rollback(std::size_t size) { hashes_.resize(size); }

    void save(const BlockContext& block);

  private:
    Overlay& overlay_;
    std::uint32_t transaction_ = 0;
    ByteView nonce_;
    std::vector<Digest> hashes_;
    // These two are reused, which saves allocating them for each sale.
    wire::TradeLeaf terms_;
    std::vector<Bytes> leaves_;
};

}  // namespace sanquan::contracts
