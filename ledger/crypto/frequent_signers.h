// FrequentSigners: checks signatures, and keeps a table for Ed25519 and SM2 keys that sign often (D15).
//
// It counts valid signatures in periods. A key earns its table with kSignaturesPerTable of them in
// one period, and loses it after a period with fewer. That bounds both the number of tables and
// the time spent building them, whatever keys the senders choose. Thread-safe.
//
// An SM2 table repays itself much sooner, so there are also slots for recent SM2 keys. A key takes
// a free slot with kSignaturesPerSeat in one period, and leaves it after a period without any.
// Nobody is displaced, because a crowd that takes turns would otherwise build tables all the time.
//
// The library has the last word on every signature that a table refuses.
#pragma once

#include <cstddef>
#include <map>
#include <memory>
#include <mutex>

#include "ledger/crypto/signature.h"
#include "ledger/crypto/signature_table.h"
#include "ledger/crypto/table_alarm.h"

namespace sanquan {

// Tests replace it, to see what a wrong table does.
using TableMaker = std::shared_ptr<const SignatureTable> (*)(const PublicKey& key);
std::shared_ptr<const SignatureTable> make_table(const PublicKey& key);

class FrequentSigners {
  public:
    static constexpr std::size_t kSignaturesPerTable = 64;
    static constexpr std::size_t kSignaturesPerSeat = 4;

    // Holds at most 2 * `period_signatures` / kSignaturesPerTable tables: 43 MiB by default.
    // The slots add 40 MiB.
    explicit FrequentSigners(TableAlarm& alarm, std::size_t period_signatures = 8'192,
                             TableMaker maker = make_table, std::size_t slots = 512)
        : alarm_(alarm), period_signatures_(period_signatures), maker_(maker), free_slots_(slots) {}

    // Answers exactly as verify() of signature.h does. Raises the alarm if a table does not, and
    // uses no table once it is raised.
    Status verify(const PublicKey& key, ByteView message, ByteView signature);

    // The table that checks this key's signatures now, if it has one.
    [[nodiscard]] std::shared_ptr<const SignatureTable> table_of(const PublicKey& key) const;

  private:
    struct Signer {
        std::size_t signatures = 0;  // in this period
        std::shared_ptr<const SignatureTable> table;
        bool has_slot = false;
    };

    // Counts a valid signature, and returns whether it earns the key a table.
    bool count(const PublicKey& key);
    void begin_period();
    void build_table(const PublicKey& key);

    TableAlarm& alarm_;
    const std::size_t period_signatures_;
    const TableMaker maker_;
    mutable std::mutex mutex_;  // guards all below
    std::size_t free_slots_;
    std::size_t signatures_ = 0;           // in this period
    std::map<PublicKey, Signer> signers_;  // ordered, because senders choose the keys
};

}  // namespace sanquan
