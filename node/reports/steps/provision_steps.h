// The steps that only a provision has.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/reports/steps/simulation.h"

namespace sanquan::steps {

// Makes the statement that the reader has in mind, unless the owners have made one. A refusal is the only step.
std::optional<Step> state_intent(const Question& question, Overlay& scratch);

// A consent and a licence for each named office.
void take_sharing(Simulation& simulation, const contracts::Provision& provision,
                  const std::vector<std::string>& owners);

// The consent, the grant and the stage by which data is entrusted.
void take_entrusting(Simulation& simulation, const contracts::Provision& provision,
                     const std::vector<std::string>& owners);

// The authority's approval.
void take_channel(Simulation& simulation, const contracts::Provision& provision);

// Whatever still keeps the file back, and the service that delivers it.
void take_delivery(Simulation& simulation, const contracts::Provision& provision);

// Puts a withdrawal in the place of the obstacles to a sale that the owner has not asked about.
void note_ended_provision(Simulation& simulation);

}  // namespace sanquan::steps
