// Brings a database to this program's schema, by running the numbered files in sql/ that it has not seen.
#pragma once

#include <string_view>
#include <vector>

#include "client/cli/mirror/postgres.h"

namespace sanquan::cli::mirror {

// The files in order. The build embeds them.
std::vector<std::string_view> migrations();

// Runs in the caller's transaction; kBadConfig when a newer program has migrated the database.
Status migrate(Postgres& server);

}  // namespace sanquan::cli::mirror
