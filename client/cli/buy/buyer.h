// The ledger as one buyer sees it: its reads never fall behind its writes, and it sits out a node's restart.
// Main thread only.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <cstdint>
#include <string>
#include <vector>

#include "client/cli/buy/download.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "ledger/codec/sealed.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::cli::buy {

struct Order {
    wire::OrderRecord record;
    Bytes content;  // the fingerprint that was registered when it was placed
    TimeMs complaint_deadline;
    wire::SealedOrderRecord seal;  // empty unless the order is sealed
    TimeMs time;                   // of the block that all this was read from

    [[nodiscard]] bool is_sealed() const { return !seal.content().empty(); }
    [[nodiscard]] bool is_confirmed() const { return !seal.root().empty(); }
};

// Takes the money back from a seller that is late.
wire::Operation cancellation(const Order& order);

// What the ledger did with a transaction.
struct Sent {
    boost::json::object answer;
    Code refusal = Code::kOk;  // of the first operation that was refused
    std::string subject;       // of the first operation
};

class Buyer {
  public:
    static Result<Buyer> open(Context& context, const std::string& as,
                              std::chrono::milliseconds patience);

    [[nodiscard]] Context& context() const { return *context_; }
    [[nodiscard]] const std::string& id() const { return id_; }
    [[nodiscard]] const Chain& chain() const { return chain_; }
    [[nodiscard]] const ChainId& chain_id() const { return chain_.id; }
    [[nodiscard]] std::chrono::milliseconds patience() const { return patience_; }
    client::LedgerClient& ledger() { return ledger_; }

    Result<boost::json::object> get(const std::string& target);
    Result<Order> load_order(const std::string& id);
    // The id of the order with this reference; empty if there is none.
    Result<std::string> find_order(const std::string& reference) {
        return find_by_reference("order", reference);
    }
    Result<std::string> find_by_reference(const std::string& kind, const std::string& reference);
    // A plan for the service that `what.seller` has published; kNoService.
    Result<DownloadPlan> plan_download(const client::Download& what);

    // After a failure it sends the same bytes again, which the ledger executes once.
    Result<Sent> send(const std::vector<wire::Operation>& operations,
                      wire::Mode mode = wire::INDEPENDENT);
    // Shows why the ledger refused, and returns that as an error.
    [[nodiscard]] Error refusal_of(const Sent& sent) const;

  private:
    Buyer(Context& context, client::LedgerClient ledger)
        : context_(&context), ledger_(std::move(ledger)) {}

    template <typename Ask>
    auto ask_until_answered(const Ask& ask);

    Context* context_;
    client::LedgerClient ledger_;
    Chain chain_;
    std::string id_;
    const SigningKey* key_ = nullptr;
    std::chrono::milliseconds patience_{};
    bool has_answered_ = false;
    std::uint64_t height_ = 0;  // of its last transaction
};

}  // namespace sanquan::cli::buy
