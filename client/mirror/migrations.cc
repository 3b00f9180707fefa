// Brings a database to this program's schema, by running the numbered files in sql/ that it has not seen.

#include <string>

#include "client/mirror/postgres.h"

namespace sanquan::mirror {

Status migrate(Postgres& server) {
    SANQUAN_TRY_ASSIGN(const auto applied, server.run(R"(
        CREATE SCHEMA IF NOT EXISTS sanquan_store;
        CREATE TABLE IF NOT EXISTS sanquan_store.migrations (
            version integer PRIMARY KEY, applied timestamptz NOT NULL DEFAULT now());
        SELECT version FROM sanquan_store.migrations)"));
    const auto known = migrations();
    if (applied.size() > known.size()) {
        return fail(Code::kBadConfig,
                    server.label() + ": the schema has version " + std::to_string(applied.size()) +
                        ", and this program knows only " + std::to_string(known.size()) +
                        "; install a newer release");
    }
    for (std::size_t index = applied.size(); index < known.size(); ++index) {
        SANQUAN_TRY(server.run(std::string(known[index])));
        SANQUAN_TRY(server.run("INSERT INTO sanquan_store.migrations VALUES ($1)",
                               {std::to_string(index + 1)}));
    }
    return {};
}

}  // namespace sanquan::mirror
