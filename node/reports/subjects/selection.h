// Narrows the scans of `waiting` and `due` to the records that can cause a task. Called by the gateway; pure.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "ledger/codec/state_market.pb.h"
#include "node/reports/reports.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::reports::subjects {

class KeptTasks;

// The lists of the assets that lack a security review, at the levels that need one.
std::set<Bytes> security_review_lists(const Source& source);

// Whether the party is the informatisation authority or in the leading group, who may have to hear any complaint.
bool governs(const ReadView& state, const std::string& party);

// Whether the order can give a task to anybody besides its buyer and seller.
inline bool awaits_venue(const wire::OrderRecord& order) {
    return order.status() != wire::FUNDED && order.status() != wire::SETTLED &&
           order.status() != wire::REFUNDED;
}

// A source that gives the same tasks as `whole` for the party of `options`, or for everybody if it names none.
// `read` must have at least the entries of that state. Passes on the errors of both.
// It need not have the subjects of `kept`, which must be level with `whole` and `options`.
Result<Source> narrow(const Source& whole, const Options& options, const ReadEntries& read,
                      const KeptTasks* kept = nullptr);

// A source that has only the grants and the delivered orders of these assets, which is all that `owed_deletions` needs.
Result<Source> narrow_to_holders(const Source& whole, const std::vector<std::string>& assets,
                                 const ReadEntries& read);

}  // namespace sanquan::reports::subjects
