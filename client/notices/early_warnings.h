// Holds back the warning that a grant ends soon until the last quarter of its term.
//
// `waiting` lists every grant that ends within 30 days, so it lists a short licence from the moment it is bought.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "client/api/feeds.h"
#include "client/lib/ledger_client.h"

namespace sanquan::notices {

class EarlyWarnings {
  public:
    // Removes such rows from `waiting`, the rows of /v1/waiting. It reads each grant once, and fails as that read does.
    Status remove(client::LedgerClient& ledger, TimeMs now, std::vector<api::FeedRow>& waiting);

  private:
    std::map<std::string, std::uint64_t> starts_ms_;  // of the grants in the last answer
};

}  // namespace sanquan::notices
