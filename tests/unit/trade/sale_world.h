// A seller's folder beside a ledger in memory. The real contracts judge what is signed, and the node's own code names the steps.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/support/time_source.h"
#include "client/trade/sell/sale_run.h"
#include "ledger/codec/state_market.pb.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/contracts/world.h"
#include "tests/unit/trade/typed_options.h"

namespace sanquan::trade {

using SignedSteps = std::vector<std::string>;

// The organisations are those of contracts::testing::World.
class SaleWorld : public Ledger, public SaleListener, public TimeSource {
  public:
    SaleWorld();

    // What a first sale needs: CNY 500.00 for 90 days, unless `choices` says otherwise.
    static SaleChoices first_terms(SaleChoices choices = {});
    [[nodiscard]] const Session& session() const { return context_; }
    std::string write_file(const std::string& name, const std::string& content) const;

    Result<SaleOutcome> try_sell(const SaleChoices& choices);
    // The sale of `files.front()`. A conflict has the command line's sentence.
    Sale sell(const SaleChoices& choices = {});
    // Sells, with the offices deciding in between, until the listing is open.
    Sale put_on_sale(const SaleChoices& choices = {});
    // Checks the code and a part of the sentence, and that nothing was signed.
    void check_refused(const SaleChoices& choices, Code code, const std::string& remedy);

    // Runs an operation in protobuf's text format, which must pass, and returns its subject.
    std::string act(const std::string& sender, const std::string& operation,
                    const std::set<std::string>& signers = {});
    // The offices take every step that is theirs.
    void decide();
    void sign_draft(const std::string& id);
    void delist(const std::string& id);
    // An approved listing for a year at CNY 2,000.00 beside the sale's own, made by hand.
    std::string add_plan(const Sale& sale,
                         const std::function<void(wire::CreateListing&)>& change = {});
    // OW2 buys a licence for the file.
    void buy(const Sale& sale);
    [[nodiscard]] wire::ListingRecord listing(const std::string& id) const;

    [[nodiscard]] const Member& member() const override { return member_; }
    TimeMs time() override { return world.time(); }
    Result<boost::json::object> get(const std::string& target) override;
    Result<boost::json::object> post(const std::string& target,
                                     const boost::json::object& body) override;
    Result<Sent> send(const Submission& submission) override;
    Result<ProvenTrade> prove_trade(const std::string& /*id*/) override {
        return fail(Code::kNotFound);
    }

    void on_file_moved(const Sale& /*sale*/) override { events.emplace_back("moved"); }
    void on_level_kept(const Sale& /*sale*/) override { events.emplace_back("level"); }
    void on_planned(const std::vector<Sale>& sales) override;
    bool agrees() override;
    void on_waiting(const std::vector<Sale>& sales, const Status& contact) override;

    [[nodiscard]] std::chrono::steady_clock::time_point steady() const override { return now_; }
    [[nodiscard]] TimeMs wall() const override { return world.time(); }
    void let_pass(std::chrono::steady_clock::duration pause) override { now_ += pause; }

    contracts::testing::World world;
    TemporaryFolder folder;
    SaleRequest request;                         // its party is OW1
    std::vector<std::string> files{"rain.csv"};  // without any, the choice "asset" names the sale
    bool says_yes = true;
    std::function<void()> while_asked;  // runs once
    std::function<void()> while_waiting = [this] { decide(); };
    std::optional<Code> next_read_fails;

    // Of the last run.
    std::vector<std::string> events;
    std::string preview;
    std::string report;

  private:
    Sent run_atomically(const Submission& submission, bool is_dry_run);

    cli::Context context_;
    Member member_;
    std::chrono::steady_clock::time_point now_;
};

}  // namespace sanquan::trade
