// FrequentSigners: checks signatures, and keeps a table for each Ed25519 key that signs often (D15).
//
// It counts valid signatures in periods. A key earns its table with kSignaturesPerTable of them in
// one period, and loses it after a period with fewer. That bounds both the number of tables and
// the time spent building them, whatever keys the senders choose. Thread-safe.
//
// The library has the last word on every signature that a table refuses.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>

#include "ledger/crypto/signature.h"
#include "ledger/crypto/table_alarm.h"

namespace sanquan {

class Ed25519Table;

// Tests replace it, to see what a wrong table does.
using TableMaker = std::shared_ptr<const Ed25519Table> (*)(ByteView key);
std::shared_ptr<const Ed25519Table> make_table(ByteView key);

class FrequentSigners {
  public:
    static constexpr std::size_t kSignaturesPerTable = 64;

    // Holds at most 2 * `period_signatures` / kSignaturesPerTable tables: 43 MiB by default.
    explicit FrequentSigners(TableAlarm& alarm, std::size_t period_signatures = 8'192,
                             TableMaker maker = make_table)
        : alarm_(alarm), period_signatures_(period_signatures), maker_(maker) {}

    // Answers exactly as verify() of signature.h does. Raises the alarm if a table does not, and
    // uses no table once it is raised.
    Status verify(const PublicKey& key, ByteView message, ByteView signature);

    // The table that checks this Ed25519 key's signatures now, if it has one.
    [[nodiscard]] std::shared_ptr<const Ed25519Table> table_of(const Bytes& key) const;

  private:
    struct Signer {
        std::size_t signatures = 0;  // in this period
        std::shared_ptr<const Ed25519Table> table;
    };

    // Counts a valid signature, and returns whether it earns the key a table.
    bool count(const Bytes& key);
    void build_table(const Bytes& key);

    TableAlarm& alarm_;
    const std::size_t period_signatures_;
    const TableMaker maker_;
    mutable std::mutex mutex_;         // guards all below
    std::size_t signatures_ = 0;       // in this period
    std::map<Bytes, Signer> signers_;  // ordered, because senders choose the keys
};

}  // namespace sanquan
