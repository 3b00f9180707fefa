// Committer: makes final blocks durable on a thread of its own, so that the executor goes on while the disk syncs.
//
// One commit is under way at a time, so the syncs keep their order, and a slow disk holds the executor back.
// Only the executor's thread calls it.
#pragma once

#include <functional>
#include <future>
#include <vector>

#include "node/base/strand.h"
#include "node/executor/executed_block.h"

namespace sanquan::node {

class Committer {
  public:
    void start() { strand_.start(); }
    // Lets the commit that is under way end first.
    void stop();

    // Runs `store`, which makes `blocks` durable, and then `tell` with its result. None may be under way.
    void begin(std::vector<SharedExecution> blocks, std::function<Status()> store,
               std::function<void(const Status&)> tell);
    // Returns once the commit that is under way, if any, has stored its blocks or failed.
    void wait() const;
    // The same, and then none is under way any more.
    Status finish();

    // Those of the commit that is under way. The block store may lack them yet.
    [[nodiscard]] const std::vector<SharedExecution>& blocks() const { return blocks_; }

  private:
    Strand strand_{"committer"};
    std::vector<SharedExecution> blocks_;
    std::future<Status> stored_;
};

}  // namespace sanquan::node
