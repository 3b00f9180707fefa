// The ledger as one trading member sees it. The steps of a trade reach it through nothing else. One thread at a time.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include "client/lib/bulk_submitter.h"
#include "client/support/session.h"
#include "client/trade/voucher.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/model/chain.h"

namespace sanquan::trade {

struct Member {
    Chain chain;
    std::string id;
    const SigningKey* key = nullptr;  // signs its requests
};

struct Submission {
    std::vector<wire::Operation> operations;
    wire::Mode mode = wire::INDEPENDENT;
    std::vector<std::string> cosigners = {};  // their keys must be in the profile too
    client::Stage wait = client::Stage::kFinal;
};

// What the ledger did with a transaction.
struct Sent {
    boost::json::object answer;  // with `id` and `receipt`
    Code refusal = Code::kOk;    // of the first operation that was refused
    std::string subject;         // of the first operation
};

class Ledger {
  public:
    virtual ~Ledger() = default;

    [[nodiscard]] virtual const Member& member() const = 0;
    // This machine's clock, or block time if that is later. Only the ledger's answer shows that a deadline has passed.
    virtual TimeMs time() = 0;

    // The answer is never older than the last transaction that was sent here.
    virtual Result<boost::json::object> get(const std::string& target) = 0;
    virtual Result<boost::json::object> post(const std::string& target,
                                             const boost::json::object& body) = 0;
    // A refusal by a rule is a success here. An error of the group kOperating leaves the outcome open.
    virtual Result<Sent> send(const Submission& submission) = 0;
    virtual Result<ProvenTrade> prove_trade(const std::string& id) = 0;
};

// Over the profile's nodes, as the organisation `as`. Once a node has answered, each request sits out `patience` of silence.
Result<std::unique_ptr<Ledger>> connect_ledger(Session& session, const std::string& as,
                                               std::chrono::milliseconds patience);
// As above, but `key` alone signs. A server's delivery key is not among the profile's keys.
Result<std::unique_ptr<Ledger>> connect_ledger(Session& session, const std::string& as,
                                               std::chrono::milliseconds patience, SigningKey key);

// For a visitor, whose member has neither id nor key.
Result<std::unique_ptr<Ledger>> visit_ledger(Session& session, std::chrono::milliseconds patience);

}  // namespace sanquan::trade
