// The referee's ledger: the real contracts and invariants on a strict production chain, without nodes or signatures.
#pragma once

#include <vector>

#include "tests/referee/judge/referee.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::referee::players {

// The parties of the contract tables, with HEIR, HOST and BANK2.
const Cast& whole_cast();

class WorldLedger final : public Ledger {
  public:
    explicit WorldLedger(RulesVersion rules);

    Receipt send(const Act& act) override;
    void wait(std::uint64_t wait_ms) override { moment_.now_ms += wait_ms; }
    [[nodiscard]] std::uint64_t now_ms() const override { return moment_.now_ms; }
    [[nodiscard]] std::uint64_t balance(const std::string& party) const override;
    [[nodiscard]] Answer access(const Request& request) const override;
    [[nodiscard]] Dates dates(const std::string& order) const override;
    void fork() override;
    void rewind() override;

    // Players may read records, as the clients do.
    [[nodiscard]] const ReadView& state() const { return world_.state(); }
    [[nodiscard]] const Chain& chain() const { return world_.chain(); }
    [[nodiscard]] Height height() const;
    [[nodiscard]] const Overlay& written() const { return world_.state(); }
    [[nodiscard]] RulesVersion rules() const { return rules_; }
    // From now on, the acts of the endings are written down there.
    void log_endings(std::vector<std::string>* log) { log_ = log; }
    // The latest invariant that a rule broke, in a fork too, or nothing.
    [[nodiscard]] const std::string& breach() const { return breach_; }

  private:
    struct Moment {
        std::uint64_t now_ms = contracts::testing::kStart;
        std::uint64_t transactions = 0;
    };

    [[nodiscard]] Code admit(const Act& act) const;

    RulesVersion rules_;
    contracts::testing::World world_;
    Moment moment_;
    std::vector<Moment> forks_;
    std::string breach_;
    std::vector<std::string>* log_ = nullptr;
};

}  // namespace sanquan::referee::players
