// The last blocks that a validator held before all stopped, which no other node has.
//
// Opens the data directory of a stopped node, lets blocks follow where its ledger ends, and leaves its votes for them in its
// vote log, by the node's own recorder. The node may be opened again once this is gone.
#pragma once

#include <memory>
#include <vector>

#include "node/node.h"

namespace sanquan::testing {

class LastBlocks {
  public:
    // `end` is that node's restart point.
    LastBlocks(const Genesis& genesis, const node::NodeConfig& config,
               const node::RestartPoint& end);

    // The next block, in the next view; executed, and not in the vote log.
    node::SharedBlock add(const std::vector<Bytes>& transactions = {});
    // Another block on the last one's parent, in the next view; nothing follows it.
    node::SharedBlock add_beside();
    // How many stand above the last final one.
    [[nodiscard]] std::size_t unfinalized() const { return path_.size(); }
    // The node votes for one of them in `view`.
    void vote(consensus::VoteKind kind, View view, const node::SharedBlock& block);
    // The node records this, with `block` if there is one.
    void record(const consensus::Record& record, std::optional<BlockDigest> block);
    // All but those beside are final, by a certificate of `view`, and stored; the last call.
    void finalize(View view);
    // The same by the certificate of a block above them, which the node has not fetched.
    void finalize_below(View view);

  private:
    void finalize(View view, const Block& certified);
    // On the last of `parents`, which follow the last final block.
    node::SharedBlock make(const std::vector<node::SharedBlock>& parents,
                           const std::vector<Bytes>& transactions);

    const Genesis& genesis_;
    std::unique_ptr<StateStore> state_;
    std::unique_ptr<BlockStore> blocks_;
    std::unique_ptr<node::VoteRecorder> recorder_;
    node::TxPool pool_{{}};
    node::WorkerPool workers_{1, {}};
    std::unique_ptr<node::Executor> executor_;
    node::BlockMemory memory_;
    std::vector<node::SharedBlock> path_;  // above the last final block
    View view_;
};

}  // namespace sanquan::testing
