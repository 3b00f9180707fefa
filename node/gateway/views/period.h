// Turns the dates, times and heights of a request into a range of blocks. Any thread.
#pragma once

#include <cstdint>
#include <string>

#include "node/gateway/http/api_types.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// A final block and the state after it.
struct BlockStamp {
    Height height;
    TimeMs time;
    StateRoot root;
    BlockDigest digest;
};

struct Period {
    Height from{1};  // above `to` when the period holds no block
    BlockStamp to;
    std::int32_t zone_minutes = 0;  // east of UTC
};

// kNotFound above this node's height, kHistoryPruned.
Result<BlockStamp> load_stamp(const LedgerService& ledger, Height height);

// The last height at or before `time`, or 0 before the first block; kHistoryPruned.
Result<Height> height_at(const LedgerService& ledger, TimeMs time);

// The parameter `zone` ("+08:00" by default, "Z", "-05:00"), in minutes; kBadRequest.
Result<std::int32_t> zone_of(const Call& call);

// The last block that a height, an RFC 3339 time or a whole date includes; kBadRequest, kHistoryPruned.
Result<Height> last_height_of(const LedgerService& ledger, const std::string& text,
                              std::int32_t zone_minutes);

// Reads `from`, `to`, `day`, `at` and `zone`. The period ends at the earlier of `to` and `at`, or at the newest block.
// kBadRequest, and the errors above.
Result<Period> period_of(const LedgerService& ledger, const Call& call);

}  // namespace sanquan::node
