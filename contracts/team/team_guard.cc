#include "contracts/team/team_guard.h"

#include <algorithm>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/drafts/drafts.h"
#include "contracts/money/balances.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/team_keys.h"
#include "contracts/team/needed_powers.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a key pays in more than its own few currencies only if an administrator keeps changing them within a day.
constexpr int kCurrenciesSpentMax = 64;

Verdict require_key_power(const KeyWithPowers& key, const wire::Operation& operation,
                          const std::string& sender, const Context& context, const ReadView& view) {
    const Powers needed =
        needed_powers(operation, key.record->organisation(), sender, view, context.height);
    if (key.has(needed)) {
        return kPass;
    }
    return refuse(Code::kKeyLacksPower,
                  {fact("label", key.team->label()), fact("powers", power_words(key.powers, ", "))},
                  {fact("power", power_words(needed, " or "))});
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
        if (!key.has(power::kAdminister) && !gives_up_key(operation, id)) {
            SANQUAN_TRY_PASS(require_drafted_powers(key, operation, context, view));
            SANQUAN_TRY_PASS(require_key_power(key, operation, context.sender, context, view));
        }
    }
    return kPass;
}

Verdict charge_team_keys(const Context& context, Overlay& overlay, Overlay::Position start) {
    // The steps of a draft are checked off, because each was charged by itself. So income from one pays for no other.
    std::set<Bytes> written;
    for (const RecordKey& key : overlay.unchecked_keys(start)) {
        written.insert(key.joined());
    }
    for (const Bytes& id : context.team_keys) {
        const KeyWithPowers key = find_key(overlay, id);
        const Bytes prefix = keys::balance(key.record->organisation(), "");
        for (const Bytes& balance : written) {
            if (key.has(power::kAdminister) || !balance.starts_with(prefix)) {
                continue;
            }
            const auto taken = balance_in(overlay.value_at(start, split_key(balance)))
                                   .minus(balance_in(overlay.share(balance)));
            if (taken && !taken->is_zero()) {
                SANQUAN_TRY_PASS(
                    charge_team_key(id, balance.substr(prefix.size()), *taken, context, overlay));
            }
        }
    }
    return kPass;
}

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

}  // namespace sanquan::contracts
