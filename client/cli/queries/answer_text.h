// Records and lists as people read them, with the states that the rules see instead of the stored ones.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// The state of an asset or a listing, with the code that blocks it: "LISTING_BLOCKED (GRANT_REVOKED)".
std::string status_text(const Context& context, const boost::json::object& item);

// The item's `stops`, a paragraph each.
std::string stops_text(const Context& context, const boost::json::object& item);

// One record. Whatever blocks an asset or a listing comes first.
std::string answer_text(const Context& context, boost::json::object answer);

// The records of the API's list `name`: a table where the list has columns, otherwise a paragraph each.
std::string list_text(const Context& context, std::string_view name,
                      const std::vector<boost::json::object>& items);

// An answer of /v1/rights.
std::string rights_text(const Context& context, boost::json::object answer);

// One sentence for each burden that `sale` reports. An older node reports fewer.
std::vector<std::string> burden_sentences(const Context& context, const api::SaleTerms& sale);

// Which income passes to the buyer, and which does not.
std::vector<std::string> income_sentences(const Context& context, const api::SaleTerms& sale);

// The whole answer: the terms to name, and then those sentences.
std::string sale_text(const Context& context, const api::SaleTerms& sale);

// An entry of /v1/records: who proposes what and why, the exact terms, and the votes so far.
std::string proposal_text(const Context& context, const api::RecordEntry& entry,
                          std::size_t indent);

// What the buyer of an immediate sale must know. `sale` is the preview, or empty if no node gave one.
std::string no_data_warning(const Context& context, const api::SaleTerms& sale);

}  // namespace sanquan::cli
