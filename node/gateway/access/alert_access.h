// What the routes of alerts and of their cases share. Any thread.
#pragma once

#include <set>
#include <string>

#include "node/index/alert_index.h"

namespace sanquan::node {

// The sectors of which the organisation is an authority now.
std::set<std::string> authority_sectors(const LedgerService& ledger,
                                        const std::string& organisation);

// kTimeout, with the progress, until the alerts have reached `height`.
Status require_alerts(AlertIndex& index, Height height);

}  // namespace sanquan::node
