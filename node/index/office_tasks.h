// Keeps the tasks from open orders and assets in memory, for the offices that have lately asked for a page. Thread-safe.
//
// Each page first takes in the blocks since that office's last one, so a node that nobody asks pays nothing.
#pragma once

#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "node/ledger_service.h"

namespace sanquan::reports::subjects {
class KeptTasks;
}

namespace sanquan::node {

class OfficeTasks {
    struct Inbox;

  public:
    // One office's tasks. Its other requests wait while this lives.
    class Lease {
      public:
        Lease(const LedgerService& ledger, std::shared_ptr<Inbox> inbox);

        // The tasks, with the writes up to `height` noted. The caller updates them with the state of that block.
        reports::subjects::KeptTasks& follow(Height height);

      private:
        const LedgerService& ledger_;
        std::shared_ptr<Inbox> inbox_;
        std::unique_lock<std::mutex> lock_;
    };

    explicit OfficeTasks(const LedgerService& ledger) : ledger_(ledger) {}

    Lease lease(const std::string& office);

  private:
    const LedgerService& ledger_;
    std::mutex mutex_;  // guards the next one
    std::list<std::pair<std::string, std::shared_ptr<Inbox>>>
        inboxes_;  // the last to ask comes first
};

}  // namespace sanquan::node
