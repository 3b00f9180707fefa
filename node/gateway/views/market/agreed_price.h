// The prices that a buyer and a seller have agreed on, by a negotiation or a private offer.
#pragma once

#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <string>

#include "node/gateway/http/api_types.h"
#include "node/index/subject_index.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// Adds `offer_until_ms`, if the negotiation is a private offer.
void add_offer_end(const ReadView& view, const std::string& negotiation,
                   boost::json::object& shown);

// The lowest agreed price at which the buyer can still order the listing, or null. Fails as HiddenWork does.
// Call it on the ListThreads.
Result<boost::json::value> find_agreed_price(const LedgerService& ledger, SubjectIndex& index,
                                             const Call& call, const std::string& listing,
                                             const std::string& buyer);

}  // namespace sanquan::node
