// Tells both sides of a subscription which periods were missed, and which of those were filled later.
#pragma once

#include "node/reports/agenda.h"

namespace sanquan::reports {

// Before rules version 6, only a page has these items.
Status add_period_duties(Agenda& agenda);

}  // namespace sanquan::reports
