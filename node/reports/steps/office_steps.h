// The steps that authorities and exchanges take.
#pragma once

#include <string>
#include <vector>

#include "node/reports/steps/rehearsal.h"

namespace sanquan::steps {

// Objections and stops, then the grading and the certificate.
void take_certification(Rehearsal& rehearsal);

void take_reviews(Rehearsal& rehearsal, const std::vector<std::string>& purposes);

// The review of a series' oldest waiting edition, if no other is on sale.
void take_first_edition(Rehearsal& rehearsal);

void take_approval(Rehearsal& rehearsal, const wire::ListingRecord& listing);

}  // namespace sanquan::steps
