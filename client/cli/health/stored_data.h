// What the nodes' background checks say of their stored data, for `status` and `doctor`.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/cli/health/survey.h"

namespace sanquan::cli {

// One symptom for each damaged file, and a note if no pass has ended for a long time.
void add_stored_data(const NodeState& state, std::vector<Symptom>& symptoms);

// A line with the oldest of the nodes' last passes; empty if no node checks its data.
std::string last_pass_line(const Context& context, const std::vector<NodeState>& states);

boost::json::object data_check_json(const NodeState& state);

}  // namespace sanquan::cli
