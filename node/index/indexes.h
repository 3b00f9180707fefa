// The node's indexes with their follower. The gateway opens them once, and its routes ask them from any thread.
#pragma once

#include <filesystem>
#include <memory>

#include "node/index/alert_index.h"
#include "node/index/follower.h"
#include "node/index/history_index.h"
#include "node/index/history_pace.h"
#include "node/index/office_tasks.h"
#include "node/index/provision_index.h"
#include "node/index/search_index.h"
#include "node/index/shop_index.h"
#include "node/index/subject_index.h"

namespace sanquan::node {

class Indexes {
  public:
    // `store` is the history's database, which open_index() found in `folder`. The others use that path with "-alerts", "-search" or
    // "-subjects" appended. An empty `folder` keeps everything in memory, and only questions then extend the history.
    Indexes(const LedgerService& ledger, std::unique_ptr<KvStore> store,
            const std::filesystem::path& folder);
    Indexes(const Indexes&) = delete;
    Indexes& operator=(const Indexes&) = delete;
    ~Indexes() {
        follower_.stop();
        search_follower_.stop();
    }

    [[nodiscard]] HistoryIndex& history() { return history_; }
    [[nodiscard]] AlertIndex& alerts() { return alerts_; }
    [[nodiscard]] SearchIndex& search() { return search_; }
    [[nodiscard]] ShopIndex& shop() { return shop_; }
    [[nodiscard]] ProvisionIndex& provisions() { return provisions_; }
    [[nodiscard]] SubjectIndex& subjects() { return subjects_; }
    [[nodiscard]] OfficeTasks& office_tasks() { return office_tasks_; }

  private:
    Follower follower_;
    Follower search_follower_;  // The first search must not wait for the rebuilds after an upgrade.
    HistoryIndex history_;
    HistoryPace pace_;
    AlertIndex alerts_;
    SearchIndex search_;
    ShopIndex shop_;
    ProvisionIndex provisions_;
    SubjectIndex subjects_;
    OfficeTasks office_tasks_;
};

}  // namespace sanquan::node
