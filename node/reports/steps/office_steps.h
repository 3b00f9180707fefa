// The steps that authorities and exchanges take.
#pragma once

#include <string>
#include <vector>

#include "node/reports/steps/simulation.h"

namespace sanquan::steps {

// Objections and stops, then the grading and the certificate.
void take_certification(Simulation& simulation);

void take_reviews(Simulation& simulation, const std::vector<std::string>& purposes);

// The review of a series' oldest waiting edition, if no other is on sale.
void take_first_edition(Simulation& simulation);

void take_approval(Simulation& simulation, const wire::ListingRecord& listing);

}  // namespace sanquan::steps
