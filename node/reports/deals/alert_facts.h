// Tells the alert rules what a row means for its deal or its series. Pure.
//
// Reading is apart from judging, because a read of the past can fail and the detector cannot take a row back.
#pragma once

#include "contracts/core/contract.h"
#include "node/reports/alerts/deal_facts.h"
#include "node/reports/journal/row.h"

namespace sanquan::deals {

// Other rows have no facts, so nobody need open their state.
bool has_alert_facts(const journal::Row& row);

// `state` and `now` are those after the row's block. Later ones would make an alert depend on when a node looked.
alerts::DealFacts alert_facts(const ReadView& state, const contracts::Context& now,
                              const journal::Row& row);

}  // namespace sanquan::deals
