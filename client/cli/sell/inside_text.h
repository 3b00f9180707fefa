// What `sanquan sell` and `sanquan publish` say about the inside of a file.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/cli/sell/plan_text.h"
#include "client/trade/publish/publishing.h"

namespace sanquan::cli {

// The counts, the columns, the identifiers and the promise.
void add_inside_lines(const Context& context, const trade::SellingParty& party,
                      const trade::Sale& sale, PreviewLines& lines);
void add_inside_json(const trade::Sale& sale, boost::json::object& shown);

// Whole lines: why an edition is held back and what mends that, or what is odd about one that passes.
std::string edition_check_text(const Context& context, const trade::Publication& done);
void add_edition_check_json(const trade::EditionCheck& check, boost::json::object& shown);

}  // namespace sanquan::cli
