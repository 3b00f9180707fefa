// Who may read the custody records of a bank that was dismissed. Any thread.
#pragma once

#include "node/gateway/access/key_shape.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Whether the record belongs to a dismissed bank's account, and the viewer is a bank that succeeds it.
bool is_inherited_record(const StateSnapshot& state, const KeyShape& shape, const Viewer& viewer);

}  // namespace sanquan::node
