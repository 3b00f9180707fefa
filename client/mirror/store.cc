#include "client/mirror/store.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <utility>

#include "client/mirror/postgres.h"
#include "ledger/base/number.h"

namespace sanquan::mirror {
namespace {

// The wait lets the session of a mirror that was just killed end. The key is "sanquan" in ASCII.
// A routine keeps the plan that it made while its tables were small, so no plan may read a whole table that has an index.
constexpr const char* kLockWriter = R"(
    SET search_path = sanquan, sanquan_store; SET synchronous_commit = on; SET jit = off; SET enable_seqscan = off;
    SET default_transaction_isolation = 'read committed';
    SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 5;
    DO $$ BEGIN
        SET LOCAL lock_timeout = '2s';
        PERFORM pg_advisory_lock(x'73616e7175616e'::bigint);
    EXCEPTION WHEN lock_not_available THEN
        RAISE lock_not_available USING MESSAGE =
            'another `sanquan mirror` is writing to this database, or the command names it twice';
    END $$)";

// Leaves a transaction open, so that a database that is then refused stays untouched.
Result<Postgres> open_server(const std::string& uri, std::string label) {
    SANQUAN_TRY_ASSIGN(Postgres server, Postgres::connect(uri, std::move(label)));
    SANQUAN_TRY(server.run(kLockWriter));
    SANQUAN_TRY(server.run("BEGIN"));
    SANQUAN_TRY(migrate(server));
    return server;
}

// Returns the member whose rows the database holds, or nothing for a copy of everything. All who see everything get
// the same rows, so they count as one reader.
Result<std::string> settle_member(const Session& session, Postgres& main,
                                  const StoreOptions& options) {
    SANQUAN_TRY_ASSIGN(const auto found,
                       main.run("SELECT reader, height < 0 AND generation = 0 FROM mirror"));
    const std::string& member = found.at(0).at(0);
    if (member.empty() ? options.sees_everything : member == options.reader) {
        return member;
    }
    if (member.empty() && found.at(0).at(1) == "t") {
        SANQUAN_TRY(main.run("CALL keep_to_member($1)", {options.reader}));
        return options.reader;
    }
    return fail(
        Code::kForbidden,
        session.say("this database holds the rows of {0}; for {1}, create another with `createdb`",
                    "此数据库存放的是 {0} 的数据；请用 `createdb` 为 {1} 另建数据库",
                    member.empty() ? session.say("all members", "全体成员") : member,
                    options.reader));
}

std::string options_json(const Postgres& server) {
    boost::json::object options;
    for (const auto& [name, value] : server.options()) {
        options[name] = value;
    }
    return boost::json::serialize(options);
}

Status fetch_due_deals(Postgres& main, const Feed& feed,
                       const std::function<void(std::uint64_t)>& advanced) {
    // BOUND: so many ids fit into a request's target. A join with the blocks would read them all for each request.
    constexpr const char* kDueDeals = R"(
        SELECT steps, height, (SELECT header_digest FROM sanquan_store.blocks WHERE blocks.height = mirror.height)
        FROM mirror, LATERAL (
            SELECT string_agg(step, ',') AS steps
            FROM (SELECT step FROM deal_fetches WHERE due <= mirror.time ORDER BY due LIMIT 150) wanted) batch
        WHERE steps IS NOT NULL)";
    while (true) {
        SANQUAN_TRY_ASSIGN(const auto due, main.run(kDueDeals));
        if (due.empty()) {
            return {};
        }
        const std::string& steps = due.at(0).at(0);
        SANQUAN_TRY_ASSIGN(const auto height, parse_number(due.at(0).at(1)));
        SANQUAN_TRY_ASSIGN(const auto page, feed.read_deals(steps, height, due.at(0).at(2)));
        SANQUAN_TRY(main.run("CALL put_deals($1, $2)", {steps, page}));
        advanced(static_cast<std::uint64_t>(std::ranges::count(steps, ',')) + 1);
    }
}

}  // namespace

Result<Store> Store::open(const Session& session, const StoreOptions& options) {
    Store store;
    SANQUAN_TRY(store.add_main(session, options));
    for (std::size_t number = 1; number < options.uris.size(); ++number) {
        SANQUAN_TRY(store.add_shard(options.uris[number], options.chain));
    }
    return store;
}

Status Store::add_main(const Session& session, const StoreOptions& options) {
    SANQUAN_TRY_ASSIGN(Postgres server, open_server(options.uris.front(), "--postgres"));
    SANQUAN_TRY(server.run("SELECT open_main($1, $2, $3)",
                           {options.chain, std::to_string(session.zone.minutes_east),
                            std::to_string(options.uris.size() - 1)}));
    SANQUAN_TRY_ASSIGN(member_, settle_member(session, server, options));
    if (options.rebuild) {
        SANQUAN_TRY(server.run("CALL start_again()"));
    }
    SANQUAN_TRY_ASSIGN(const auto mirror,
                       server.run("SELECT id, height, zone_minutes, generation FROM mirror"));
    SANQUAN_TRY(server.run("COMMIT"));
    SANQUAN_TRY_ASSIGN(const auto height, parse_number(mirror.at(0).at(1)));
    SANQUAN_TRY_ASSIGN(const auto minutes, parse_number(mirror.at(0).at(2)));
    id_ = mirror.at(0).at(0);
    generation_ = mirror.at(0).at(3);
    zone_ = Zone{static_cast<std::int32_t>(minutes)};
    next_ = height + 1;
    servers_.push_back({std::move(server), height});
    return {};
}

Status Store::add_shard(const std::string& uri, const std::string& chain) {
    const std::string number = std::to_string(servers_.size());
    Postgres& main = servers_.front().connection;
    SANQUAN_TRY_ASSIGN(Postgres shard, open_server(uri, "--shard " + number));
    SANQUAN_TRY_ASSIGN(
        const auto known,
        main.run("SELECT coalesce(max(height), -1) FROM shards WHERE number = $1", {number}));
    const std::string& expected = known.at(0).at(0);
    SANQUAN_TRY(shard.run("SELECT open_shard($1, $2, $3, $4)", {id_, chain, number, expected}));
    SANQUAN_TRY_ASSIGN(const auto held, shard.run("SELECT join_generation($1)", {generation_}));
    SANQUAN_TRY(shard.run("COMMIT"));
    SANQUAN_TRY_ASSIGN(const auto linked,
                       main.run("SELECT link_shard($1, $2)", {number, options_json(shard)}));
    SANQUAN_TRY(main.run("CALL default_to_one_snapshot()"));
    SANQUAN_TRY_ASSIGN(const auto height, parse_number(held.at(0).at(0)));
    SANQUAN_TRY_ASSIGN(const auto first_height, parse_number(linked.at(0).at(0)));
    if (held.at(0).at(0) != expected) {
        next_ = std::min(next_, std::max(height + 1, first_height));
    }
    servers_.push_back({std::move(shard), height, first_height});
    return {};
}

// The digest spreads blocks evenly. Their heights would not, since full and empty blocks often alternate.
std::size_t Store::home_of(const BlockCopy& block) const {
    const auto shards =
        std::count_if(servers_.begin() + 1, servers_.end(),
                      [&](const Server& shard) { return shard.first_height <= block.height; });
    const std::size_t draw =
        parse_whole<std::size_t>(block.header_digest.substr(0, 8), 16).value_or(0);
    return shards == 0 || block.rows == 0 ? 0 : 1 + draw % static_cast<std::size_t>(shards);
}

Status Store::begin(Server& server, const BlockCopy& block, bool with_rows) {
    SANQUAN_TRY(server.connection.run("BEGIN"));
    if (std::exchange(server.day, block.day) != block.day) {
        SANQUAN_TRY(server.connection.run("CALL add_month($1)", {block.day}));
    }
    return with_rows ? server.connection.copy(copy_statement(), block.lines) : Status();
}

Result<std::uint64_t> Store::write(const BlockCopy& block) {
    const std::string height = std::to_string(block.height);
    const std::size_t home = home_of(block);
    const std::uint64_t rows = block.height > servers_[home].height ? block.rows : 0;
    if (Server& shard = servers_[home]; home > 0 && rows > 0) {
        SANQUAN_TRY(begin(shard, block, true));
        SANQUAN_TRY(shard.connection.run("UPDATE mirror SET height = " + height + "; COMMIT"));
        shard.height = block.height;
    }
    if (Server& main = servers_.front(); block.height > main.height) {
        SANQUAN_TRY(begin(main, block, home == 0 && rows > 0));
        SANQUAN_TRY(main.connection.run(
            "CALL add_block(($1, $2, $3, $4, $5, $6, $7), $8)",
            {height, block.time, block.day, block.state_root, block.header_digest,
             std::to_string(block.rows), std::to_string(home), block.changes}));
        // A crash may undo the last blocks, but only together with their cursor.
        SANQUAN_TRY(main.connection.run("SET LOCAL synchronous_commit = off; COMMIT"));
        main.height = block.height;
        is_durable_ = false;
    }
    next_ = block.height + 1;
    return rows;
}

Result<client::LedgerPosition> Store::load_position(std::int64_t height) {
    SANQUAN_TRY_ASSIGN(const auto found, servers_.front().connection.run(
                                             "SELECT concat_ws('-', height, (extract(epoch FROM "
                                             "time) * 1000)::bigint, header_digest) "
                                             "FROM sanquan_store.blocks WHERE height = $1",
                                             {std::to_string(height)}));
    auto position = client::parse_position(found.empty() ? "" : found.at(0).at(0));
    if (!position) {
        return fail(Code::kBadConfig, "--postgres: block " + std::to_string(height) +
                                          " was removed; add --rebuild --once");
    }
    return *std::move(position);
}

Status Store::mark_lost_from(std::optional<std::int64_t> height) {
    const std::string value = height ? std::to_string(*height) : "NULL";
    SANQUAN_TRY(servers_.front().connection.run("UPDATE mirror SET lost_from = " + value +
                                                " WHERE lost_from IS DISTINCT FROM " + value));
    return {};
}

Status Store::add_steps(const Feed& feed, const std::function<void(std::uint64_t)>& advanced) {
    // BOUND: an interruption repeats the steps of at most so many blocks.
    constexpr const char* kNextBlocks = R"(
        SELECT deals_height + 1, height, header_digest
        FROM (SELECT deals_height FROM mirror WHERE deals_height < height) behind, sanquan_store.blocks
        WHERE height = (SELECT least(height, deals_height + 1000) FROM mirror))";
    Postgres& main = servers_.front().connection;
    const auto take = [&](const std::string& page) -> Status {
        SANQUAN_TRY(main.run("CALL add_steps($1)", {page}));
        advanced(0);
        return {};
    };
    while (true) {
        SANQUAN_TRY_ASSIGN(const auto next, main.run(kNextBlocks));
        if (next.empty()) {
            return {};
        }
        SANQUAN_TRY_ASSIGN(const auto from, parse_number(next.at(0).at(0)));
        SANQUAN_TRY_ASSIGN(const auto to, parse_number(next.at(0).at(1)));
        SANQUAN_TRY(feed.read_steps(from, to, next.at(0).at(2), take));
        SANQUAN_TRY(fetch_due_deals(main, feed, advanced));
        SANQUAN_TRY(main.run("UPDATE mirror SET deals_height = $1", {std::to_string(to)}));
    }
}

Status Store::keep_report(const std::string& name, const boost::json::value& answer) {
    SANQUAN_TRY(
        servers_.front().connection.run("CALL keep_report($1, $2)", {name, jsonb_text(answer)}));
    return {};
}

Status Store::flush() {
    if (!std::exchange(is_durable_, true)) {
        SANQUAN_TRY(servers_.front().connection.run("UPDATE mirror SET height = height"));
    }
    for (Server& server : servers_) {
        SANQUAN_TRY(server.connection.run("SELECT"));
    }
    return {};
}

}  // namespace sanquan::mirror
