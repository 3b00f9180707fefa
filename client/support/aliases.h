// Which organisation an alias stands for. Commands call it, on the session's thread, for each party that the user names.
//
// The ledger stores no aliases. One that the profile lacks is compared with the ids and names in the public register.
#pragma once

#include <string>

#include "client/api/answers.h"
#include "client/support/session.h"

namespace sanquan::inline support {

// "lake-weather" for "Lake Weather"; empty if the name gives no usable alias.
std::string alias_for_name(const std::string& name);

// The id of an applicant that has no credit code: "X-LAKE-WEATHER" for "lake-weather".
std::string id_for_alias(const std::string& alias);

// Whether the id or a name in this entry of the register belongs to `alias`.
bool answers_to_alias(const api::OrganisationEntry& entry, const std::string& alias);

// The id for an alias; any other text stays, for the ledger to judge. Ids and the profile's aliases need no node.
// kBadRequest if several organisations fit, kBadAnswer if too few validators confirm the one that does.
Result<std::string> organisation_named(Session& session, const std::string& text);

}  // namespace sanquan::inline support
