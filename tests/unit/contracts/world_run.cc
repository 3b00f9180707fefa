// World::run, the only part of a world that needs Catch2. tests/game links the rest without it.
#include "contracts/core/rules.h"
#include "contracts/core/wire_versions.h"
#include "contracts/invariants/invariant.h"
#include "contracts/quotas/daily_quota.h"
#include "contracts/registry.h"
#include "ledger/base/text.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/fact_names.h"
#include "ledger/model/state_record.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/journal_check.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {

namespace {

// A rule that writes a later table or field would change the roots of old ledgers.
void check_written(RulesVersion rules, const Bytes& key, const ReadView& state) {
    const Bytes value = state.get(key).value_or("");
    const auto record = decode_record(key, value);
    if (!has_table(rules, key) ||
        (record && !wire_versions().check_fields(rules, value, *record->GetDescriptor()))) {
        FAIL_CHECK("rules version " << rules << " does not know what was written at " << key);
    }
}

// Every refusal that a table provokes can be read in 中文.
void check_names(const std::vector<Fact>& facts) {
    for (const Fact& fact : facts) {
        CHECK(check_utf8(fact.value).has_value());  // a receipt with others does not parse
        const std::string chinese = chinese_fact_name(fact.name);
        if (chinese == fact.name ||
            (chinese.starts_with("规则参数 ") && !find_parameter(fact.name, kNewestRules))) {
            FAIL_CHECK("ledger/display/words/facts.tsv has no Chinese name for " << fact.name);
        }
    }
}

}  // namespace

Ran World::run(const std::string& sender, const std::set<std::string>& signers,
               const wire::Operation& operation, const std::vector<Bytes>& team_keys) {
    const TransactionId id = numbered_transaction(++transactions_);
    std::set<std::string> all = signers;
    all.insert(sender);
    Context context{chain_, height_, time_, id, 0, sender, all, rules(), is_restart_};
    context.team_keys = team_keys;
    context.party_book = &party_book_;
    TradeLog trade_log(overlay_);
    context.trade_log = context.has(Change::kTradesProvable) ? &trade_log : nullptr;
    if (const Status known = wire_versions().check_fields(context.rules, encode(operation),
                                                          *wire::Operation::descriptor());
        !known) {
        return {known.error().code, {}, {}, {}};
    }

    overlay_.begin();
    const Execution execution = execute(operation, context, overlay_);
    if (const auto* refusal = std::get_if<Refusal>(&execution.result)) {
        overlay_.rollback();
        check_names(refusal->facts);
        check_names(refusal->would_pass);
        return {refusal->code, {}, refusal->facts, refusal->would_pass};
    }
    const Changes changes = overlay_.changes();
    for (const KeyChange& change : changes) {
        check_written(context.rules, Bytes(change.key), overlay_);
    }
    if (const auto breach = find_breach(changes, overlay_, context.rules)) {
        overlay_.rollback();
        return {Code::kInvariantBreach, {}, {{"breach", *breach}}, {}};
    }
    DailyQuota quota(context, overlay_);
    if (const Verdict spent = is_free_of_quota(operation) ? kPass : quota.spend(changes);
        spent.refused()) {
        overlay_.rollback();
        return {spent.refusal().code, {}, spent.refusal().facts, spent.refusal().would_pass};
    }
    quota.save();
    const auto& outcome = std::get<Outcome>(execution.result);
    check_journal(operation, context, outcome.subject, overlay_);
    overlay_.commit();
    return {Code::kOk, outcome.subject, outcome.facts, {}};
}

}  // namespace sanquan::contracts::testing
