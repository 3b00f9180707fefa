// Lets JSON documents name organisations by their aliases, in every field whose flag takes one.
#pragma once

#include <boost/json/value.hpp>
#include <functional>
#include <string>

#include "client/support/session.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

// The id for an alias; any other text stays.
using IdOfAlias = std::function<Result<std::string>(const std::string& text)>;

// It looks each alias up once. The session must outlive it.
IdOfAlias aliases_of(Session& session);

// Rewrites one operation, and those inside a draft. What has the wrong shape stays, for the strict decoder to name.
Status replace_aliases(boost::json::value& operation, const IdOfAlias& id_of);

// "organisation/X-LAKE-FERRY" for "organisation/lake-ferry"; any other subject stays.
Result<std::string> subject_with_id(const std::string& subject, const IdOfAlias& id_of);

}  // namespace sanquan::cli
