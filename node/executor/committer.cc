#include "node/executor/committer.h"

#include <memory>
#include <utility>

#include "ledger/base/assert.h"

namespace sanquan::node {

void Committer::stop() {
    wait();
    strand_.stop();
}

void Committer::begin(std::vector<SharedExecution> blocks, std::function<Status()> store,
                      std::function<void(const Status&)> tell) {
    SANQUAN_ASSERT(!stored_.valid());
    blocks_ = std::move(blocks);
    const auto promise = std::make_shared<std::promise<Status>>();
    stored_ = promise->get_future();
    SANQUAN_ASSERT(strand_.post([promise, store = std::move(store), tell = std::move(tell)] {
        const Status status = store();
        promise->set_value(status);
        tell(status);
    }));
}

void Committer::wait() const {
    if (stored_.valid()) {
        stored_.wait();
    }
}

Status Committer::finish() {
    Status status = stored_.valid() ? stored_.get() : Status();
    blocks_.clear();
    return status;
}

}  // namespace sanquan::node
