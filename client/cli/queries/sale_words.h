// What burdens an asset, in words for somebody who is about to buy it.
#pragma once

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// One sentence for each burden that `sale`, an answer of GET /v1/assets/{code}/sale, reports. An older node reports fewer.
std::vector<std::string> burden_sentences(const Context& context, const boost::json::object& sale);

// The whole answer: the terms to name, and then those sentences.
std::string sale_text(const Context& context, const boost::json::object& sale);

}  // namespace sanquan::cli
