#include "contracts/parties/commitments.h"

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/team_keys.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {

std::optional<TimeMs> commitment_end(const ReadView& view, ByteView party, ByteView name) {
    std::optional<TimeMs> end;
    const auto ends_at = [&](std::uint64_t time_ms) {
        if (time_ms != 0 && (!end || time_ms < end->value)) {
            end = TimeMs{time_ms};
        }
    };
    const auto begun = or_blank(peek<tables::Commitment>(view, party, name));
    if (const auto recovery = peek<tables::Recovery>(view, party);
        recovery && recovery->recoveries() != begun->recoveries()) {
        ends_at(recovery->recovered_ms());
    }
    for (const Bytes& id : begun->keys()) {
        const auto key = find_limited_key(view, id);
        ends_at(key->revoked_ms());
        ends_at(key->valid_until_ms());
    }
    return end;
}

Verdict require_commitment(const ReadView& view, TimeMs time, ByteView party, ByteView name) {
    const auto end = commitment_end(view, party, name);
    return !end || time < *end
               ? kPass
               : refuse(Code::kEndedWithKey, {fact("organisation", party), fact("commitment", name),
                                              fact("ended", *end)});
}

void note_commitment(Overlay& overlay, const Context& context, const std::string& party,
                     ByteView name) {
    wire::CommitmentRecord begun;
    begun.set_recoveries(or_blank(peek<tables::Recovery>(overlay, party))->recoveries());
    for (const Bytes& id : context.team_keys) {
        if (find_team_key(overlay, id)->organisation() == party) {
            begun.add_keys(id);
        }
    }
    if (begun.recoveries() != 0 || !begun.keys().empty()) {
        store(overlay, keys::commitment(party, name), begun);
    } else if (exists<tables::Commitment>(overlay, party, name)) {
        overlay.erase(keys::commitment(party, name));
    }
}

Bytes account_commitment(ByteView member, ByteView currency, ByteView account) {
    return keys::join({keys::bank_account(member, currency), to_hex(account)});
}

ByteView currency_of_account(ByteView name) {
    const ByteView key = name.substr(0, name.rfind('/'));
    return key.substr(key.rfind('/') + 1);
}

std::optional<wire::BankAccountRecord> accounts_of(const ReadView& view, TimeMs time,
                                                   ByteView member, ByteView currency) {
    auto accounts = load<wire::BankAccountRecord>(view, keys::bank_account(member, currency));
    if (accounts && accounts->has_next()) {
        const wire::RegisteredAccount& next = accounts->next();
        const auto end =
            commitment_end(view, member, account_commitment(member, currency, next.account()));
        if (end && *end <= time && end->value < next.from_ms()) {
            accounts->clear_next();
        }
    }
    return accounts;
}

Verdict require_payout_account(const ReadView& view, TimeMs time,
                               const wire::PayoutRecord& payout) {
    const std::string& member = payout.member();
    return member.empty() ? kPass
                          : require_commitment(view, time, member,
                                               account_commitment(member, payout.money().currency(),
                                                                  payout.account()));
}

}  // namespace sanquan::contracts
