// Reads an edition as the earlier ones were read, because a short file gives a guess little to go on. Main thread.
#pragma once

#include <functional>
#include <vector>

#include "client/trade/signed_inspection.h"

namespace sanquan::trade {

using ReadByLayout = std::function<Result<inspect::Inspection>(const inspect::Layout&)>;

// The columns of the promise and of the seller's inspections.
std::vector<inspect::Column> published_columns(const FileInspections& known);

// A guess outweighs the signed layout only if it finds more of the known columns, as in a file that was saved in another way.
Result<inspect::Inspection> inspect_edition(const Language& language, const ReadByLayout& read,
                                            const FileInspections& known,
                                            const inspect::TypedDialect& typed);

}  // namespace sanquan::trade
