// Who may read the grounds of a stop, and the appeals against it. Any thread.
#pragma once

#include "contracts/assets/named_stops.h"
#include "contracts/core/records.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// The viewer's own appeal, or null.
Shared<wire::StopAppeal> own_appeal_against(const ReadView& view, const contracts::Stop& stop,
                                            const Viewer& viewer);

// Whether the viewer made the stop, or is an impartial office that may decide on it.
bool answers_appeals(const StateSnapshot& state, const contracts::Context& context,
                     const contracts::Stop& stop, const Viewer& viewer);

// Whether the viewer may read who made the stop and why: its parties, its supervisors and those who decide on it.
bool sees_stop(const StateSnapshot& state, const contracts::Stop& stop, const Viewer& viewer);

}  // namespace sanquan::node
