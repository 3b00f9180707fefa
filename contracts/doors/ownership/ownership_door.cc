#include "contracts/doors/doors.h"

namespace sanquan::contracts {

Verdict pass_ownership_door(Passage& /*passage*/) { return kPass; }

}  // namespace sanquan::contracts
