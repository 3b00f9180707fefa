#include "node/index/indexes.h"

#include <utility>

namespace sanquan::node {
namespace {

std::filesystem::path folder_beside(const std::filesystem::path& folder, const char* suffix) {
    return folder.empty() ? "" : folder.string() + suffix;
}

}  // namespace

Indexes::Indexes(const LedgerService& ledger, std::unique_ptr<KvStore> store,
                 const std::filesystem::path& folder)
    : history_(ledger, std::move(store), folder),
      pace_(ledger, history_),
      alerts_(ledger, history_, folder_beside(folder, "-alerts")),
      search_(ledger, search_follower_, folder_beside(folder, "-search")),
      shop_(ledger),
      provisions_(ledger),
      subjects_(ledger, folder_beside(folder, "-subjects")),
      office_tasks_(ledger) {
    if (!folder.empty()) {
        follower_.wake(pace_, HistoryPace::kQuietPause);
        follower_.wake(subjects_, HistoryPace::kQuietPause);
        follower_.wake(shop_, HistoryPace::kQuietPause);
    }
}

}  // namespace sanquan::node
