// One buyer's charged calls on disk: the answers for its retries, and the counts for the seller's claims.
//
// An answer and the count that charges it are one record, so no crash can keep one without the other. Records are appended
// to numbered files. A new file begins with the counts so far and the answers that may not have arrived, and replaces the oldest file.
//
// grammar: record = number(length of rest) checksum(8) time answered total status id request
//                   text(meter) text(signature) text(content type) text(body) { text(header name) text(value) }
//          number = 8 bytes, little-endian; text = number(length) bytes; status 0 has no answer; total 0 drops the meter
// One thread at a time.
#pragma once

#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>

#include "client/support/http/async_handler.h"
#include "client/support/open_file.h"
#include "ledger/base/ids.h"

namespace sanquan::seller {

// What a claim needs.
struct MeterCount {
    std::uint64_t answered = 0;
    std::uint64_t total = 0;  // the highest that the buyer has signed
    Bytes signature = {};
};

struct ChargedCall {
    Digest id = {};
    Digest request = {};
    std::string meter = {};
    OriginAnswer answer = {};
};

class CallLog {
  public:
    static constexpr std::uint64_t kKeptMs = 86'400'000;
    static constexpr std::size_t kFilesMax = 4;
    static constexpr std::size_t kAnswersPerFile = 65'536;

    // Reads what is there, and drops a record that a crash has torn. It creates nothing. kStoreUnavailable.
    static Result<CallLog> open(std::filesystem::path folder,
                                std::size_t answers_per_file = kAnswersPerFile);

    [[nodiscard]] MeterCount count(const std::string& meter) const;
    [[nodiscard]] Result<std::optional<ChargedCall>> find(const Digest& id) const;
    // Whether the answer to a call that began `age_ms` ago may have been dropped.
    [[nodiscard]] bool may_have_dropped(std::uint64_t age_ms, TimeMs now) const;

    // The record outlives the process at once, and the machine after the next sync. kStoreUnavailable.
    Status append(const ChargedCall& call, const MeterCount& count, TimeMs now);
    // An answer may not have arrived until its connection asks for the next one. It then outlasts its file, for a day.
    void note_sending(std::uint64_t connection, const Digest& id, TimeMs now);
    // Drops the count of a meter that is closed. Its answers stay.
    Status forget(const std::string& meter, TimeMs now);

    // Answers since the log was opened.
    [[nodiscard]] std::uint64_t appended() const { return appended_; }
    // A job for any thread, which makes everything so far durable. kStoreUnavailable.
    [[nodiscard]] std::function<Status()> sync_job() const;

  private:
    struct File {
        std::uint64_t number = 0;
        std::shared_ptr<OpenFile> handle;
        std::uint64_t began_ms = 0;
        std::uint64_t size = 0;
        // Offset and length of each answer, by the first bytes of its id.
        std::unordered_map<std::uint64_t, std::pair<std::uint32_t, std::uint32_t>> answers = {};
    };
    // The sync jobs' own memory of which files they have finished with.
    using SyncedNumber = std::shared_ptr<std::uint64_t>;

    CallLog(std::filesystem::path folder, std::size_t answers_per_file)
        : folder_(std::move(folder)), answers_per_file_(answers_per_file) {}

    Status load(std::uint64_t number);
    Status begin_file(TimeMs now);
    Status carry_unconfirmed(TimeMs now);
    Status write(const ChargedCall& call, const MeterCount& count, TimeMs now);
    void note(const ChargedCall& call, const MeterCount& count, std::size_t length);

    std::filesystem::path folder_;
    std::size_t answers_per_file_;
    std::deque<File> files_;
    std::map<std::string, MeterCount> counts_;
    std::map<std::uint64_t, std::pair<Digest, TimeMs>> unconfirmed_;  // by connection
    std::uint64_t appended_ = 0;
    SyncedNumber synced_number_ = std::make_shared<std::uint64_t>(0);
};

}  // namespace sanquan::seller
