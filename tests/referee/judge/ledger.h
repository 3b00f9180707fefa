// All that the referee can see of a ledger, and do with it. It reads no record.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>

#include "ledger/base/bytes.h"
#include "ledger/base/error.h"
#include "ledger/codec/transaction.pb.h"

namespace sanquan::referee {

// One signed operation.
struct Act {
    std::string sender;
    std::set<std::string> signers;  // including the sender
    wire::Operation operation;
    Bytes key = {};  // the id of the team key that signs for the sender; empty: its own keys sign
};

struct Receipt {
    Code code = Code::kOk;
    std::string subject = {};
    std::map<std::string, std::string> facts = {};

    explicit operator bool() const { return code == Code::kOk; }
};

// A question to /v1/access.
struct Request {
    std::string server;  // who asks whether it may send the bytes
    std::string asset = {};
    std::string order = {};
    std::string meter = {};
    std::uint32_t edition = 0;
    bool is_sample = false;
    bool is_for_calls = false;
    bool is_sealed = false;
};

struct Answer {
    Code code = Code::kOk;
    Bytes fingerprint = {};
    std::uint32_t edition = 0;
    std::uint64_t until_ms = 0;  // the end of the licence, which downloads may outlast
};

// What an order's page tells its buyer. The question of dates asks whether it is fair.
struct Dates {
    std::uint32_t edition = 0;   // to be delivered
    std::int64_t from = 0;       // when a subscription's term begins
    std::int64_t owed_from = 0;  // the first date that it is owed
};

class Ledger {
  public:
    Ledger() = default;
    Ledger(const Ledger&) = delete;
    Ledger& operator=(const Ledger&) = delete;
    virtual ~Ledger() = default;

    // A refused act leaves no trace. That includes one which the rules in force do not know.
    virtual Receipt send(const Act& act) = 0;
    virtual void wait(std::uint64_t wait_ms) = 0;
    [[nodiscard]] virtual std::uint64_t now_ms() const = 0;
    [[nodiscard]] virtual std::uint64_t balance(const std::string& party) const = 0;  // in fen
    [[nodiscard]] virtual Answer access(const Request& request) const = 0;
    [[nodiscard]] virtual Dates dates(const std::string& order) const = 0;

    // `rewind` takes back everything since the latest open `fork`, time and ids too. Forks nest.
    virtual void fork() = 0;
    virtual void rewind() = 0;
};

}  // namespace sanquan::referee
