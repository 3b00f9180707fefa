#include "contracts/team/team_guard.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/team_keys.h"
#include "contracts/team/commitment_kinds.h"
#include "contracts/team/effects.h"
#include "contracts/team/needed_powers.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a key pays in more than its own few currencies only if an administrator keeps changing them within a day.
constexpr int kCurrenciesSpentMax = 64;

Verdict require_key_power(const KeyWithPowers& key, const wire::Operation& operation,
                          const std::string& sender, const Context& context, const ReadView& view) {
    return require_power(
        key, needed_powers(operation, key.record->organisation(), sender, view, context.height));
}

// SECURITY: any employee may be the one who notices that the company is being taken over.
bool objects_to_recovery(const wire::Operation& operation, const Context& context,
                         const ReadView& view) {
    const auto draft = operation.has_cancel_draft()
                           ? peek<tables::Draft>(view, operation.cancel_draft().draft())
                           : nullptr;
    return draft && recovered_by(view, context, *draft).contains(context.sender);
}

Verdict require_drafted_powers(const KeyWithPowers& key, const wire::Operation& operation,
                               const Context& context, const ReadView& view) {
    wire::SubmitDraft terms = operation.submit_draft();
    std::string submitter = context.sender;
    if (operation.has_sign_draft() || operation.has_cancel_draft()) {
        const std::string& id = operation.has_sign_draft() ? operation.sign_draft().draft()
                                                           : operation.cancel_draft().draft();
        if (const auto draft = peek<tables::Draft>(view, id)) {
            terms = terms_of(*draft);
            submitter = draft->submitter();
        }
    }
    // BOUND: the contract refuses a longer draft.
    for (int i = 0; i < std::min(terms.operations_size(), kDraftOperationsMax); ++i) {
        SANQUAN_TRY_PASS(require_key_power(key, terms.operations(i), submitter, context, view));
    }
    return kPass;
}

Amount sum_in_currency(const Sums& sums, const std::string& currency) {
    const auto found = std::ranges::find(sums, currency, &wire::Money::currency);
    return found == sums.end() ? Amount() : amount_of(*found);
}

Verdict charge_team_key(ByteView key_id, const std::string& currency, Amount taken,
                        const Context& context, Overlay& overlay) {
    wire::TeamKeyRecord key = *find_team_key(overlay, key_id);
    Sums spent = spent_today(key, context.time);
    const Amount before = sum_in_currency(spent, currency);
    const Amount daily = sum_in_currency(key.daily(), currency);
    const Amount left = daily.minus(before).value_or(Amount());
    if (taken > left || spent.size() >= kCurrenciesSpentMax) {
        const auto sum = [&](std::string_view name, Amount amount) {
            return fact(name, currency + " " + amount.to_string());
        };
        // SECURITY: another organisation could learn what this one has spent today by trying its signature out.
        if (context.signers.size() > 1) {
            return refuse(Code::kDailySumExceeded,
                          {fact("payer", key.organisation()), fact("label", key.label()),
                           sum("amount", taken)});
        }
        return refuse(Code::kDailySumExceeded,
                      {fact("label", key.label()), sum("amount", taken), sum("daily_sum", daily)},
                      {sum("left_today", left)});
    }
    const auto found = std::ranges::find(spent, currency, &wire::Money::currency);
    (found == spent.end() ? *spent.Add() : *found) = make_money(currency, *before.plus(taken));
    key.set_day(calendar_day(context.time));
    key.mutable_spent()->Swap(&spent);
    store(overlay, keys::team_key(key_id), key);
    return kPass;
}

Verdict limit_team_key(WriteSet& writes, Overlay::Position start, const Bytes& id) {
    const KeyWithPowers key = find_key(writes.overlay, id);
    if (key.has(power::kAdminister)) {
        return kPass;
    }
    if (writes.context.has(Change::kKeysLimitedByEffects)) {
        SANQUAN_TRY_PASS(check_effect_powers(writes, key));
    }
    for (const auto& [currency, cost] :
         costs_of_key(writes, start, key.record->organisation(), id)) {
        SANQUAN_TRY_PASS(charge_team_key(id, currency, cost, writes.context, writes.overlay));
    }
    return kPass;
}

// A draft or a meter takes effect after this transaction, and must then still be within the powers of the sender's keys.
void note_team_signers(const wire::Operation& operation, const Outcome& outcome,
                       const Context& context, Overlay& overlay) {
    if (!operation.has_submit_draft() && !operation.has_sign_draft() &&
        !operation.has_open_meter()) {
        return;
    }
    wire::DeliveryKeysRecord list;
    for (const Bytes& id : team_signers_of(outcome.subject, context, overlay)) {
        list.add_keys(id);
    }
    if (!list.keys().empty()) {
        store(overlay, keys::team_signers(outcome.subject), list);
    }
}

}  // namespace

bool gives_up_key(const wire::Operation& operation, ByteView key_id) {
    return operation.revoke_key().key_id() == key_id;
}

Verdict check_team_powers(const wire::Operation& operation, const Context& context,
                          const ReadView& view) {
    for (const Bytes& id : context.team_keys) {
        const KeyWithPowers key = find_key(view, id);
        if (!is_live(*key.record, context.time)) {
            return refuse(Code::kKeyRevoked,
                          {fact("organisation", key.record->organisation()), hex_fact("key", id)});
        }
        if (!key.has(power::kAdminister) && !gives_up_key(operation, id) &&
            !objects_to_recovery(operation, context, view)) {
            SANQUAN_TRY_PASS(require_drafted_powers(key, operation, context, view));
            SANQUAN_TRY_PASS(require_key_power(key, operation, context.sender, context, view));
        }
    }
    return kPass;
}

Verdict pass_team_guard(WriteSet& writes, Overlay::Position start) {
    const Context& context = writes.context;
    if (context.has(Change::kCommitmentsEndWithKeys)) {
        SANQUAN_TRY_PASS(track_commitments(writes));
    }
    if (context.team_keys.empty()) {
        return kPass;
    }
    note_team_signers(writes.operation, writes.outcome, context, writes.overlay);
    // A new write set also sees what the postconditions wrote, such as the permit for a copy.
    WriteSet whole(writes.operation, context, writes.overlay, start, writes.outcome);
    for (const Bytes& id : context.team_keys) {
        SANQUAN_TRY_PASS(limit_team_key(whole, start, id));
    }
    return kPass;
}

}  // namespace sanquan::contracts
