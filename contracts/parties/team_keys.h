// The keys of employees: limited keys (delivery_keys.h) with a label, powers and daily sums.
//
// Their tables are empty before rules version 4, so their readers need no test of the version. Pure.
#pragma once

#include "contracts/core/contract.h"
#include "contracts/parties/powers.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {

// Null when the key is no team key. A revoked one keeps its record.
Shared<wire::TeamKeyRecord> find_team_key(const ReadView& view, ByteView key_id);

// A key of any kind, live or not.
struct KeyWithPowers {
    Shared<wire::KeyRecord> record;    // null when the key is unknown
    Shared<wire::TeamKeyRecord> team;  // null unless it is a team key
    Powers powers = 0;

    [[nodiscard]] bool has(Powers any_of) const { return (powers & any_of) != 0; }
    // Whether it stands for its organisation's whole threshold. The administrators agreed to that when they limited it.
    [[nodiscard]] bool signs_alone() const { return !has(power::kAdminister); }
};
KeyWithPowers find_key(const ReadView& view, ByteView key_id);

// Null unless the key is live and has one of the powers.
Shared<wire::KeyRecord> find_key_with(const ReadView& view, ByteView key_id, Powers any_of,
                                      TimeMs time);

// Whether the team key that opened the meter may spend no longer. Its holder still has the meter's own key.
bool is_opener_removed(const ReadView& view, ByteView meter_id, TimeMs time);

// The keys that were remembered with the draft or meter `id`, and those that sign for the sender now.
std::vector<Bytes> team_signers_of(ByteView id, const Context& context, const ReadView& view);

using Sums = google::protobuf::RepeatedPtrField<wire::Money>;

// What the key has taken from its organisation's balances on the day of `time`.
Sums spent_today(const wire::TeamKeyRecord& key, TimeMs time);

// The shape of a label, powers and daily sums: kTeamKeyTerms, and the codes of texts and of money.
Verdict check_team_terms(const std::string& label,
                         const google::protobuf::RepeatedField<int>& powers, const Sums& daily,
                         const Context& context);
// kCurrencyUnknown.
Verdict require_currencies(const ReadView& view, const Sums& daily);

// `terms` is an AddTeamKey or a ChangeTeamKey. Returns the facts for its receipt.
template <typename Terms>
std::vector<Fact> set_team_terms(const Terms& terms, wire::TeamKeyRecord& key) {
    key.set_label(terms.label());
    *key.mutable_powers() = terms.powers();
    *key.mutable_daily() = terms.daily();
    return {{"label", key.label()}, {"powers", power_words(powers_of(key), ", ")}};
}

}  // namespace sanquan::contracts
