// Booked lines as reports show them, joined with what the private folder knows.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <string>

#include "client/bank/clerk.h"
#include "client/bank/private_folder.h"

namespace sanquan::bank {

const char* word_of_line_kind(wire::LineKind kind);
boost::json::object line_report(const wire::BookLine& line, const LineNote& note,
                                const Language& language);

// By line, the causes (causes.h) that a person must know before moving its money. It sees the newest corrections and payouts.
Result<std::map<std::uint64_t, std::string>> load_cautions(const Clerk& clerk,
                                                           const std::string& currency);

// As load_waiting, for all lines from `day` on; 0 stands for the last day that has lines.
Result<boost::json::object> load_booked(const Clerk& clerk, std::uint32_t day);

}  // namespace sanquan::bank
