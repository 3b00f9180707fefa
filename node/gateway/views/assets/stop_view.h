// A stop as the API shows it. Those who may not read its record learn only what a dry run would tell them.
#pragma once

#include <boost/json/object.hpp>

#include "contracts/assets/named_stops.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

boost::json::object stop_json(const StateSnapshot& state, const contracts::Context& context,
                              const contracts::Stop& stop, const Viewer& viewer);

// Adds `appeals`, if the viewer made the stop, decides on it or oversees its subject.
void add_open_appeals(const LedgerService& ledger, const StateSnapshot& state,
                      const contracts::Context& context, const contracts::Stop& stop,
                      const Viewer& viewer, boost::json::object& shown);

// Adds `stop_ends_ms` to a live statement whose stop has a term, which may be shorter than the statement's own.
void add_stop_end(const StateSnapshot& state, const wire::StatementRecord& statement,
                  boost::json::object& shown);

}  // namespace sanquan::node
