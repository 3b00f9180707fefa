// What `sanquan bench` trades with: parties, money, certified assets and mandates, made through the
// public API on the network that is measured (profile demo: the notice period must end in seconds).
//
// Assets go to and fro between the two parties of a pair, so that every sale is one that the rules
// accept, for as long as the run lasts.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "client/cli/bench/bench_load.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/lib/profile.h"
#include "client/lib/transaction_builder.h"
#include "ledger/crypto/signing_key.h"

namespace sanquan::cli {

struct BenchSizes {
    std::size_t pairs = 16;           // parties are twice as many
    std::size_t assets = 10'000;      // traded singly and in batches under mandates
    std::size_t batch = 100;          // operations of one batch
    std::size_t signed_groups = 128;  // groups of `batch` assets, traded in batches that both sign
    std::size_t licences = 0;         // licence trades, for which further assets are listed
    bool market = false;              // every party has an asset on offer
    bool scattered = false;           // sales take the assets in random order
};

struct MarketTrades {
    std::uint64_t licences = 0;
    std::uint64_t sales = 0;
};

// Appends the subjects of a receipt's operations; the first refusal is an error.
Status collect_subjects(const client::HttpResponse& response, std::vector<std::string>& subjects);

class BenchWorld {
  public:
    // Registers and certifies everything; what the ledger refuses, kTimeout when the notice period
    // does not end.
    static Result<std::unique_ptr<BenchWorld>> make(Context& context, const BenchSizes& sizes,
                                                    Progress& progress);

    // Sales of `operations` assets, signed by the exchange alone under both parties' mandates.
    Result<client::SignedTransaction> under_mandates(std::size_t operations);
    // One sale, or one batch of sales between the same two, with both parties' own signatures.
    Result<client::SignedTransaction> signed_by_both(std::size_t operations);

    // Orders, delivers, accepts and settles every licence, in four waves of single transactions. `accepted` counts whole trades.
    Result<LoadResult> trade_licences(const std::vector<client::NodeAddress>& all_nodes,
                                      std::size_t connections);

    // Starts `watch`, begins trades for `seconds`, and finishes them. One trade in kTradesPerSale is a sale.
    Result<MarketTrades> trade_market(Stopwatch& watch, std::size_t connections,
                                      std::size_t seconds);
    static constexpr std::size_t kTradesPerSale = 5;

    // After so many transactions of `operations` singly traded assets the same assets come again.
    [[nodiscard]] std::size_t single_period(std::size_t operations) const {
        return singles_.size() / operations;
    }

  private:
    class Market;
    struct Asset {
        std::string code;
        std::size_t owner = 0;  // index into parties_
    };
    struct Sender {
        std::string id;
        std::vector<const SigningKey*> keys;
    };
    using MakeNumbered = std::function<Result<client::SignedTransaction>(std::size_t)>;
    // Fills in the operation of that number and says who sends it.
    using Step = std::function<Sender(std::size_t, wire::Operation&)>;
    static constexpr std::size_t kLicencesPerListing = 8;
    static constexpr std::size_t kStepsInFlight = 256;  // small transactions of the preparation
    static constexpr const char* kListedPrefix = "listed-";

    BenchWorld(const client::Profile& profile, const BenchSizes& sizes, Progress& progress);

    Status prepare(Context& context);
    void announce(std::string stage);
    Status register_parties();
    Status grant_mandates(bool with_limits);
    void add_limits(std::size_t party, wire::GrantMandate& mandate) const;
    Status register_assets(std::vector<Asset>& assets, const std::string& prefix);
    Status certify(const std::vector<Asset>& assets);
    Result<std::vector<std::string>> appoint_operators(const Sender& secrecy_authority);
    Status create_listings(Context& context);
    // Signs each transaction when its turn comes, so that none expires. The first refusal is an error. `subjects` may be null.
    Status send_all(std::size_t count, std::size_t connections, const MakeNumbered& make,
                    std::vector<std::string>* subjects);
    // Sends `count` single operations and returns their subjects.
    Result<std::vector<std::string>> repeat(std::size_t count, const Step& step);
    [[nodiscard]] Result<client::SignedTransaction> sign_step(const Step& step,
                                                              std::size_t number) const;
    [[nodiscard]] Result<client::SignedTransaction> sign_as(
        const Sender& sender, std::vector<wire::Operation> operations) const;
    // The steps of the licence trade with that number. Each fills in the operation and says who sends it.
    Sender place_order(std::size_t licence, wire::Operation& operation) const;
    Sender deliver(std::size_t licence, const std::string& order, wire::Operation& operation) const;
    Sender accept(std::size_t licence, const std::string& order, wire::Operation& operation) const;
    [[nodiscard]] Sender buyer_of(std::size_t licence) const;
    // Sales of `operations` neighbours from `first` on, which one party owns, signed by it and its partner.
    Result<client::SignedTransaction> sign_sales(Asset* first, std::size_t operations);
    [[nodiscard]] Sender as_party(std::size_t index) const;
    [[nodiscard]] Sender as_exchange() const;
    [[nodiscard]] Bytes content_of(const std::string& prefix, std::size_t index) const;
    Status accepted(std::vector<client::SignedTransaction> all, std::size_t connections);
    Result<client::SignedTransaction> sign(client::TransactionBuilder& builder,
                                           const std::vector<const SigningKey*>& keys) const;
    wire::Operation sale(Asset& asset);
    // The next `operations` neighbours among the singly traded ones; begins at a multiple of them.
    Asset* next_singles(std::size_t operations);
    [[nodiscard]] std::string party(std::size_t index) const;

    const client::Profile& profile_;
    BenchSizes sizes_;
    Progress& progress_;
    std::string stage_;
    TimeMs ledger_time_;
    std::string run_;
    std::string region_;  // of the exchange, which registers
    std::vector<client::NodeAddress> nodes_;
    std::vector<SigningKey> parties_;
    std::vector<const SigningKey*> exchange_keys_;
    std::vector<const SigningKey*> bank_keys_;
    std::vector<const SigningKey*> authority_keys_;
    std::vector<Asset> singles_;
    std::vector<Asset> grouped_;  // sizes_.batch neighbours belong to one pair
    std::vector<Asset> listed_;
    std::vector<std::string> listings_;  // one for each of listed_
    std::size_t next_single_ = 0;
    std::size_t next_group_ = 0;
    std::size_t next_licence_ = 0;
    std::uint64_t next_reference_ = 0;
};

}  // namespace sanquan::cli
