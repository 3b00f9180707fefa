// The shape of every rule contract: three gates that cannot be skipped, verdicts as data (D5).
//
//   preflight(operation, context)            no state: shape, limits, references to itself
//   check(Preflighted<Operation>, ReadView)  reads only: rights, existence, deadlines, balances
//   apply(Checked<Operation>, Overlay&)      writes; cannot fail for a business reason
//
// Preflighted and Checked can be made by `Gate` alone (contracts/core/gate.h), which runs the three in
// order, so no caller can hand a forged stage to apply. Single-threaded; called by the registry on
// the execution strand and in dry runs.
#pragma once

#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "contracts/core/block_context.h"
#include "contracts/core/verdict.h"
#include "ledger/base/error.h"
#include "ledger/base/ids.h"
#include "ledger/model/chain.h"
#include "ledger/state/overlay.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

class PartyBook;
class RuleBook;
class TradeLog;

// What an accepted operation did.
struct Outcome {
    std::string subject;      // id of what was created or changed
    std::vector<Fact> facts;  // figures that a reader of the receipt wants
};

// The digest behind the ids that an operation makes, with all that it depends on besides the chain.
struct IdDigest {
    TransactionId transaction;
    std::uint32_t operation_index = 0;
    std::uint32_t ordinal = 0;
    Digest digest;
};

// Everything besides the state that a rule may depend on; the same on every node.
struct Context {
    const Chain& chain;
    Height height;
    TimeMs time;  // of the block
    TransactionId transaction;
    std::uint32_t operation_index = 0;
    const std::string& sender;  // organisation id
    const std::set<std::string>&
        signers;  // organisations whose threshold the signatures meet; holds sender
    RulesVersion rules;
    bool is_restart = false;  // of the block: block_context.h
    // These two bound how long ago the signers may have signed.
    TimeMs valid_until = {};  // of the transaction; 0 in a draft, or when there is no transaction
    TimeMs drafted = {};      // when the draft was submitted; 0 outside a draft
    // What this block has read so far. The books save time and affect no result.
    RuleBook* rule_book = nullptr;
    PartyBook* party_book = nullptr;
    TradeLog* trade_log = nullptr;          // none outside a block, and before rules version 3
    std::span<const Bytes> team_keys = {};  // ids of those that signed: contracts/team/team_guard.h
    mutable std::optional<IdDigest> last_id =
        {};  // make_id() is asked the same in check() and in apply()

    [[nodiscard]] BlockContext block() const { return {chain, height, time, rules, is_restart}; }
    [[nodiscard, gnu::always_inline]] bool has(Change change) const {
        return contracts::has(rules, change);
    }
};

// Name and version of a rule, as receipts show them ("money.issue", 1).
struct Rule {
    std::string_view name;
    std::uint32_t version = 1;
};

template <typename Operation>
class Preflighted {
  public:
    const Operation& operation;
    const Context& context;

  private:
    friend struct Gate;
    Preflighted(const Operation& op, const Context& ctx) : operation(op), context(ctx) {}
};

template <typename Operation>
class Checked {
  public:
    const Operation& operation;
    const Context& context;

  private:
    friend struct Gate;
    explicit Checked(const Preflighted<Operation>& from)
        : operation(from.operation), context(from.context) {}
};

}  // namespace sanquan::contracts
