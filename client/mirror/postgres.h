// One blocking connection to PostgreSQL. Only this class uses libpq.
//
// A failure is kIo when a later attempt may succeed, and kBadConfig when somebody has to change something first.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "ledger/base/result.h"

struct pg_conn;
struct pg_result;

namespace sanquan::mirror {

class Postgres {
  public:
    using Rows = std::vector<std::vector<std::string>>;  // NULL is empty

    // Messages call the server `label` and never quote `uri`, which may hold a password.
    static Result<Postgres> connect(const std::string& uri, std::string label);

    // Returns the rows of the last statement. With `values` for $1, $2 …, `sql` is a single statement.
    Result<Rows> run(const std::string& sql, const std::vector<std::string>& values = {});
    // Runs a COPY … FROM STDIN.
    Status copy(const std::string& sql, std::string_view lines);

    // The connection options in use, from the URI, the environment and the password file.
    [[nodiscard]] std::map<std::string, std::string> options() const;
    [[nodiscard]] const std::string& label() const { return label_; }

  private:
    Postgres(pg_conn* connection, std::string label);
    Result<Rows> take(pg_result* result);

    std::unique_ptr<pg_conn, void (*)(pg_conn*)> connection_;
    std::string label_;
};

// The files in order. The build embeds them.
std::vector<std::string_view> migrations();

// Runs in the caller's transaction; kBadConfig when a newer program has migrated the database.
Status migrate(Postgres& server);

}  // namespace sanquan::mirror
