// The mirror's databases: a main one, and any number of shards that hold journal rows for it.
//
// No transaction spans two servers. A block's rows become durable on their shard first, and the main database then moves
// the cursor at which all views end. After any error, drop the store and open it again.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/lib/ledger_client.h"
#include "client/lib/ledger_position.h"
#include "client/mirror/block_copy.h"
#include "client/mirror/feed.h"
#include "client/mirror/postgres.h"
#include "client/support/session.h"

namespace sanquan::mirror {

struct StoreOptions {
    std::vector<std::string> uris;  // the main database first
    std::string chain;
    std::string reader;
    bool sees_everything = false;
    bool rebuild = false;  // empty the databases first
};

class Store {
  public:
    // Locks, migrates and reconciles the databases. The session's zone applies only to a new mirror.
    // kForbidden when the databases hold another reader's rows.
    static Result<Store> open(const Session& session, const StoreOptions& options);

    // The first block that some database lacks. It is at or below the cursor when a shard has lost rows.
    [[nodiscard]] std::int64_t next() const { return next_; }
    [[nodiscard]] std::int64_t cursor() const { return servers_.front().height; }
    [[nodiscard]] Zone zone() const { return zone_; }
    // The organisation whose own rows these are; empty in a copy of everything.
    [[nodiscard]] const std::string& member() const { return member_; }
    Result<client::LedgerPosition> load_position(std::int64_t height);
    // Tells the readers, in the view `cursor`, from which block on the ledger differs.
    Status mark_lost_from(std::optional<std::int64_t> height);
    // Writes block next() wherever it is missing, and returns the number of journal rows that it wrote.
    Result<std::uint64_t> write(const BlockCopy& block);
    // Brings the deals and their steps up to the cursor; the errors of the feed. `advanced` gets the number of deals that each page wrote.
    Status add_steps(const Feed& feed, const std::function<void(std::uint64_t)>& advanced);
    // Replaces the stored answer of /v1/reports/NAME.
    Status keep_report(const std::string& name, const boost::json::value& answer);
    // Makes the cursor durable. It fails when any server has gone away, which an idle mirror must notice.
    Status flush();

  private:
    struct Server {
        Postgres connection;
        std::int64_t height = -1;       // of the last block written here
        std::int64_t first_height = 0;  // it takes rows from this block on
        std::string day = {};           // known to have its partitions
    };

    Status add_main(const Session& session, const StoreOptions& options);
    Status add_shard(const std::string& uri, const std::string& chain);
    [[nodiscard]] std::size_t home_of(const BlockCopy& block) const;
    static Status begin(Server& server, const BlockCopy& block, bool with_rows);

    std::vector<Server> servers_;
    std::string id_;
    std::string generation_;
    std::string member_;
    Zone zone_;
    std::int64_t next_ = 0;
    bool is_durable_ = true;
};

// Checks the blocks that both the mirror and a node at height `head` have. If the ledger has lost some, it marks the
// first in the database, and fails with kHistoryChanged and the remedy.
Status check_for_lost_blocks(const Session& session, client::LedgerClient& ledger, Store& store,
                             std::int64_t head);

}  // namespace sanquan::mirror
