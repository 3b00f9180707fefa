#include "contracts/doors/doors.h"

namespace sanquan::contracts {

Verdict pass_payment_door(Passage& /*passage*/) { return kPass; }

}  // namespace sanquan::contracts
