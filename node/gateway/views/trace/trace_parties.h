// Who has an asset's data: one row for each party, with its files and its present right. On a list thread.
//
// use_view.h judges the right, as it does for a proof, so the two cannot disagree.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "contracts/core/block_context.h"
#include "node/ledger_service.h"
#include "node/reports/deals/deal.h"

namespace sanquan::node {

struct PartiesQuestion {
    const LedgerService& ledger;
    const ReadView& view;
    const contracts::BlockContext& block;
    std::string reader;  // empty for a visitor
    std::string party;   // only this one, if it is not empty
    Bytes content;       // only this file of the traced asset, likewise
};

// Adds `parties` to the trace's asset and products, and returns the work. `found` are the deals that the reader may see.
double add_traced_parties(const PartiesQuestion& question, const std::vector<deals::Deal>& found,
                          boost::json::object& trace);

}  // namespace sanquan::node
