#include "client/mirror/postgres.h"

#include <libpq-fe.h>

#include <algorithm>
#include <array>
#include <utility>

#include "client/support/wait_notice.h"

namespace sanquan::mirror {
namespace {

constexpr std::size_t kCopyPieceBytes = 1U << 20U;

using Options = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>;

std::string first_line(std::string_view text) {
    return std::string(text.substr(0, text.find('\n')));
}

// Locks are the usual cause, since a migration waits for the readers' open transactions.
Wait wait_for_database(const std::string& label) {
    return {"waiting for the database of " + label + "; pg_stat_activity shows why",
            "正在等待 " + label + " 的数据库；原因见 pg_stat_activity"};
}

// The SQLSTATE classes of lost connections, deadlocks, full disks, locks, shutdowns and I/O errors.
bool may_pass(const char* state) {
    return state == nullptr ||
           std::ranges::any_of(
               std::array{"08", "40", "53", "55P03", "57", "58"},
               [&](const char* prefix) { return std::string_view(state).starts_with(prefix); });
}

}  // namespace

Postgres::Postgres(pg_conn* connection, std::string label)
    : connection_(connection, PQfinish), label_(std::move(label)) {}

Result<Postgres> Postgres::connect(const std::string& uri, std::string label) {
    // SECURITY: libpq's own message about a malformed URI quotes it, password included.
    if (uri.empty() || !Options(PQconninfoParse(uri.c_str(), nullptr), PQconninfoFree)) {
        return fail(Code::kBadRequest,
                    label + " is not a connection URI; write postgresql://USER@HOST:PORT/DATABASE");
    }
    const Wait wait = wait_for_database(label);
    // The URI overrides the options before it.
    const auto names =
        std::to_array<const char*>({"application_name", "connect_timeout", "keepalives_idle",
                                    "tcp_user_timeout", "dbname", "client_encoding", nullptr});
    const auto values = std::to_array<const char*>(
        {"sanquan mirror", "10", "30", "60000", uri.c_str(), "UTF8", nullptr});
    Postgres server(PQconnectdbParams(names.data(), values.data(), 1), std::move(label));
    pg_conn* connection = server.connection_.get();
    if (PQstatus(connection) != CONNECTION_OK) {
        return fail(Code::kIo, server.label_ + ": " + first_line(PQerrorMessage(connection)) +
                                   "; try the URI with `psql`");
    }
    PQsetNoticeProcessor(connection, [](void*, const char*) {}, nullptr);
    const char* encoding = PQparameterStatus(connection, "server_encoding");
    if (encoding == nullptr || std::string_view(encoding) != "UTF8") {
        return fail(Code::kBadConfig, server.label_ +
                                          ": the database must use UTF-8; create one with "
                                          "`createdb -E UTF8 -T template0 NAME`");
    }
    return server;
}

Result<Postgres::Rows> Postgres::take(pg_result* result) {
    const std::unique_ptr<pg_result, decltype(&PQclear)> owner(result, PQclear);
    const auto status = PQresultStatus(result);
    if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK && status != PGRES_COPY_IN) {
        const char* message = PQresultErrorField(result, PG_DIAG_MESSAGE_PRIMARY);
        const char* hint = PQresultErrorField(result, PG_DIAG_MESSAGE_HINT);
        const bool is_lost = PQstatus(connection_.get()) != CONNECTION_OK;
        return fail(
            is_lost || may_pass(PQresultErrorField(result, PG_DIAG_SQLSTATE)) ? Code::kIo
                                                                              : Code::kBadConfig,
            label_ + ": " +
                first_line(message != nullptr ? message : PQerrorMessage(connection_.get())) +
                (hint != nullptr ? ". " + first_line(hint) : ""));
    }
    Rows rows;
    for (int row = 0; row < PQntuples(result); ++row) {
        rows.emplace_back();
        for (int column = 0; column < PQnfields(result); ++column) {
            rows.back().emplace_back(PQgetvalue(result, row, column));
        }
    }
    return rows;
}

Result<Postgres::Rows> Postgres::run(const std::string& sql,
                                     const std::vector<std::string>& values) {
    const Wait wait = wait_for_database(label_);
    if (values.empty()) {
        return take(PQexec(connection_.get(), sql.c_str()));
    }
    std::vector<const char*> texts(values.size());
    std::ranges::transform(values, texts.begin(),
                           [](const std::string& value) { return value.c_str(); });
    return take(PQexecParams(connection_.get(), sql.c_str(), static_cast<int>(texts.size()),
                             nullptr, texts.data(), nullptr, nullptr, 0));
}

Status Postgres::copy(const std::string& sql, std::string_view lines) {
    SANQUAN_TRY(run(sql));
    const Wait wait = wait_for_database(label_);
    bool is_sent = true;
    while (is_sent && !lines.empty()) {
        const std::string_view piece = lines.substr(0, kCopyPieceBytes);
        is_sent =
            PQputCopyData(connection_.get(), piece.data(), static_cast<int>(piece.size())) == 1;
        lines.remove_prefix(piece.size());
    }
    is_sent = is_sent && PQputCopyEnd(connection_.get(), nullptr) == 1;
    SANQUAN_TRY(take(is_sent ? PQgetResult(connection_.get()) : nullptr));
    return {};
}

std::map<std::string, std::string> Postgres::options() const {
    std::map<std::string, std::string> found{{"host", PQhost(connection_.get())},
                                             {"port", PQport(connection_.get())},
                                             {"password", PQpass(connection_.get())}};
    const Options all(PQconninfo(connection_.get()), PQconninfoFree);
    for (const auto* one = all.get(); one != nullptr && one->keyword != nullptr; ++one) {
        found.emplace(one->keyword, one->val != nullptr ? one->val : "");
    }
    std::erase_if(found, [](const auto& option) { return option.second.empty(); });
    return found;
}

}  // namespace sanquan::mirror
