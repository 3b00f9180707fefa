// What RecordCollection means for the editions of a series. Before rules version 4, a batch is no edition. Pure.
//
// A batch without a note comes from a program that knows no editions, and is accepted as it always was. It becomes an edition
// if the series needs no review, or if an office has expressly demanded to see each one.
#pragma once

#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/operations_market.pb.h"

namespace sanquan::contracts {

// Whether the operation only describes the registered content, as edition 1.
bool describes_first_edition(const ReadView& view, const wire::RecordCollection& batch);

// kEditionsWaiting. A batch with a note can also get kEditionUnknown, kEditionExists, and the codes of require_publisher,
// require_approved_series and may_give.
Verdict check_collected_edition(const ReadView& view, const Context& context,
                                const wire::RecordCollection& batch);

// Records the edition, if the batch is one, and adds the receipt's facts.
void collect_edition(Overlay& overlay, const Context& context, const wire::RecordCollection& batch,
                     std::vector<Fact>& facts);

}  // namespace sanquan::contracts
