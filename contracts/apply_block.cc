#include "contracts/apply_block.h"

#include <algorithm>
#include <utility>

#include "contracts/admission.h"
#include "contracts/block_trace.h"
#include "contracts/core/explain.h"
#include "contracts/core/party_records.h"
#include "contracts/invariants/invariant.h"
#include "contracts/parties/team_keys.h"
#include "contracts/policy/rule_book.h"
#include "contracts/quotas/daily_quota.h"
#include "contracts/registry.h"
#include "contracts/trade_log.h"
#include "ledger/base/assert.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/state/read_cache.h"

namespace sanquan::contracts {
namespace {

constexpr Rule kSignersRule{"ledger.signers", 1};
constexpr Rule kInvariantRule{"ledger.invariants", 1};
constexpr Rule kQuotaRule{"ledger.quota", 1};

// BOUND: bytes of the facts of one result; receipts cost their sender nothing, so they stay small.
constexpr std::size_t kFactsBytesMax = 1'024;

// Adds facts while there is room; fact() cuts each, whoever wrote it.
void set_facts(google::protobuf::RepeatedPtrField<wire::Fact>& to, const std::vector<Fact>& from,
               std::size_t& room) {
    for (const Fact& whole : from) {
        std::optional<Fact> cut;
        const Fact& fact = whole.value.size() <= kFactBytesMax
                               ? whole
                               : cut.emplace(contracts::fact(whole.name, whole.value));
        const std::size_t bytes = fact.name.size() + fact.value.size();
        if (bytes > room) {
            return;
        }
        room -= bytes;
        auto& added = *to.Add();
        added.set_name(fact.name);
        added.set_value(fact.value);
    }
}

void set_rule(wire::OperationResult& result, const Rule& rule) {
    result.mutable_rule()->assign(rule.name);
    result.set_rule_version(rule.version);
}

void set_refusal(wire::OperationResult& result, const Rule& rule, const Refusal& refusal) {
    result.Clear();
    result.set_code(static_cast<std::uint32_t>(refusal.code));
    set_rule(result, rule);
    std::size_t room = kFactsBytesMax;
    set_facts(*result.mutable_facts(), refusal.facts, room);
    set_facts(*result.mutable_would_pass(), refusal.would_pass, room);
}

// What the transactions of a block share.
struct Workspace {
    Workspace(const ReadView& parent, const BlockAids& aids)
        : before(parent, aids.records), trace(aids.trace) {}

    const ReadCache before;
    BlockTrace* trace;
    Overlay overlay{before};
    RuleBook rule_book;
    PartyBook party_book{overlay};
    TradeLog trade_log{overlay};
    wire::Receipt receipt;  // reused, which saves allocating its results again
    std::vector<std::string> alarms;
};

class TransactionRun {
  public:
    // `unsigned_now` refuses every operation.
    TransactionRun(const BlockContext& block, const TransactionId& id,
                   const wire::TransactionBody& body, std::set<std::string> signers,
                   std::span<const Bytes> team_keys, Verdict unsigned_now, Workspace& workspace)
        : signers_(std::move(signers)),
          unsigned_now_(std::move(unsigned_now)),
          context_{block.chain, block.height, block.time,      id, 0, body.sender(),
                   signers_,    block.rules,  block.is_restart},
          body_(body),
          overlay_(workspace.overlay),
          trade_log_(workspace.trade_log),
          trace_(workspace.trace),
          alarms_(workspace.alarms) {
        context_.valid_until = TimeMs{body.valid_until_ms()};
        context_.team_keys = team_keys;
        context_.rule_book = &workspace.rule_book;
        context_.party_book = &workspace.party_book;
        context_.trade_log = block.has(Change::kTradesProvable) ? &trade_log_ : nullptr;
    }

    // Returns the encoded receipt.
    Bytes run(std::uint32_t index, wire::Receipt& receipt) {
        index_ = index;
        receipt.Clear();
        receipt.set_transaction_id(context_.transaction.bytes());
        receipt.set_height(context_.height.value);
        receipt.set_index(index);
        trade_log_.begin_transaction(index, body_.nonce());
        if (body_.mode() == wire::ATOMIC) {
            run_atomic(receipt);
        } else {
            run_independent(receipt);
        }
        quota_.save();
        return encode(receipt);
    }

  private:
    void run_independent(wire::Receipt& receipt) {
        for (int i = 0; i < body_.operations_size(); ++i) {
            overlay_.begin();
            const std::size_t trades = trade_log_.size();
            wire::OperationResult& result = *receipt.add_results();
            if (run_operation(i, result) &&
                may_stay(traced_changes(), is_free_of_quota(body_.operations(i)), result)) {
                overlay_.commit();
            } else {
                overlay_.rollback();
                trade_log_.rollback(trades);
            }
        }
    }

    void run_atomic(wire::Receipt& receipt) {
        overlay_.begin();
        const std::size_t trades = trade_log_.size();
        bool accepted = true;
        for (int i = 0; accepted && i < body_.operations_size(); ++i) {
            overlay_.begin();
            accepted = run_operation(i, *receipt.add_results());
            if (accepted && trace_ != nullptr) {
                traced_changes();
            }
            overlay_.commit();
        }
        wire::OperationResult& last = *receipt.mutable_results(receipt.results_size() - 1);
        const bool is_free =
            std::all_of(body_.operations().begin(), body_.operations().end(), is_free_of_quota);
        if (accepted && may_stay(overlay_.changes(), is_free, last)) {
            overlay_.commit();
        } else {
            receipt.set_code(last.code());
            overlay_.rollback();
            trade_log_.rollback(trades);
        }
    }

    bool run_operation(int index, wire::OperationResult& result) {
        if (unsigned_now_.refused()) {
            set_refusal(result, kSignersRule, unsigned_now_.refusal());
            return false;
        }
        context_.operation_index = static_cast<std::uint32_t>(index);
        const Execution execution = execute(body_.operations(index), context_, overlay_);
        if (const auto* refusal = std::get_if<Refusal>(&execution.result)) {
            set_refusal(result, execution.rule, *refusal);
            return false;
        }
        const auto& outcome = std::get<Outcome>(execution.result);
        set_rule(result, execution.rule);
        result.set_subject(outcome.subject);
        std::size_t room = kFactsBytesMax;
        set_facts(*result.mutable_facts(), outcome.facts, room);
        return true;
    }

    // What the last operation wrote, which the innermost savepoint must hold alone.
    Changes traced_changes() {
        Changes changes = overlay_.changes();
        if (trace_ != nullptr) {
            trace_->add(index_, context_.operation_index, changes);
        }
        return changes;
    }

    bool may_stay(const Changes& changes, bool is_free, wire::OperationResult& result) {
        return holds(changes, result) && (is_free || spend_quota(changes, result));
    }

    // Whether the invariants hold after `changes`; else `result` becomes the breach and an alarm is
    // raised.
    bool holds(const Changes& changes, wire::OperationResult& result) {
        const auto breach = find_breach(changes, overlay_, context_.rules);
        if (!breach) {
            return true;
        }
        set_refusal(result, kInvariantRule,
                    refuse(Code::kInvariantBreach, {{"breach", *breach}}).refusal());
        alarms_.push_back(context_.transaction.hex() + ": " + *breach);
        return false;
    }

    // Whether the sender's quota covers `changes`; otherwise `result` becomes the refusal.
    bool spend_quota(const Changes& changes, wire::OperationResult& result) {
        const Verdict verdict = quota_.spend(changes);
        if (verdict.refused()) {
            set_refusal(result, kQuotaRule, verdict.refusal());
        }
        return verdict.passed();
    }

    const std::set<std::string> signers_;
    const Verdict unsigned_now_;
    Context context_;  // refers to signers_
    const wire::TransactionBody& body_;
    Overlay& overlay_;
    TradeLog& trade_log_;
    BlockTrace* trace_;
    std::uint32_t index_ = 0;  // in the block
    std::vector<std::string>& alarms_;
    DailyQuota quota_{context_, overlay_};
};

std::vector<Bytes> team_keys_among(const Transaction& transaction, const ReadView& parent) {
    std::vector<Bytes> ids;
    for (const wire::Signature& signature : transaction.signatures) {
        if (find_team_key(parent, signature.key_id())) {
            ids.push_back(signature.key_id());
        }
    }
    return ids;
}

// SECURITY: admission asked the parent's state. A key that this block has revoked since signs nothing more: whoever stole it
// would else answer the claim, or the revocation, with a fresh key of its own.
Verdict check_still_signed(const Transaction& transaction, bool has_team_key, TimeMs time,
                           const Overlay& overlay) {
    const bool may_differ = has_team_key || overlay.has_written(StateTable::kKey) ||
                            overlay.has_written(StateTable::kOrganisation) ||
                            overlay.has_written(StateTable::kDeliveryKey);
    if (!may_differ) {
        return kPass;  // the answer is admission's
    }
    const auto keys = signing_keys(transaction, time, overlay);
    return keys ? kPass : refuse(keys.error(), "signatures");
}

// The sum of what single transactions may do must be what the block may do; a difference is
// nobody's fault but ours.
bool block_holds(const Changes& changes, const Overlay& overlay, RulesVersion rules,
                 std::vector<std::string>& alarms) {
    const auto breach = find_breach(changes, overlay, rules);
    if (breach) {
        alarms.push_back("block: " + *breach);
    }
    return !breach;
}

}  // namespace

BlockResult apply_block(const BlockContext& context,
                        const std::vector<const Transaction*>& transactions, const ReadView& parent,
                        const BlockAids& aids) {
    BlockResult block;
    block.receipts.reserve(transactions.size());
    std::optional<Workspace> open(std::in_place, parent, aids);
    Workspace& workspace = *open;
    std::uint32_t index = 0;
    for (const Transaction* transaction : transactions) {
        const std::vector<Bytes> team_keys = team_keys_among(*transaction, workspace.before);
        TransactionRun run(
            context, transaction->id, transaction->body, signers_of(transaction->body), team_keys,
            check_still_signed(*transaction, !team_keys.empty(), context.time, workspace.overlay),
            workspace);
        block.receipts.push_back(run.run(index, workspace.receipt));
        ++index;
    }
    workspace.trade_log.save(context);
    Changes changes = workspace.overlay.changes();
    for (const KeyChange& change : changes) {
        block.writes.emplace_hint(block.writes.end(), change.key, bytes_in(change.after));
    }
    const std::function<void()> conclude = [&] {
        block.valid = block_holds(changes, workspace.overlay, context.rules, workspace.alarms);
        block.alarms = std::move(workspace.alarms);
        // ORDER: after the last read of the parent state, which these records answer for.
        if (aids.records != nullptr) {
            for (KeyChange& change : changes) {
                aids.records->update(change.record_key(), std::move(change.after));
            }
        }
        changes.clear();
        open.reset();
    };
    aids.meanwhile ? aids.meanwhile(block, conclude) : conclude();
    return block;
}

Bytes dry_run(const BlockContext& context, const TransactionId& id,
              const wire::TransactionBody& body, const std::set<std::string>& signers,
              const ReadView& view, std::span<const Bytes> team_keys) {
    Workspace workspace(view, {});
    return TransactionRun(context, id, body, signers, team_keys, kPass, workspace)
        .run(0, workspace.receipt);
}

}  // namespace sanquan::contracts
