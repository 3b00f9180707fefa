#include "node/reports/commitments.h"

#include "contracts/core/records.h"
#include "contracts/parties/commitments.h"
#include "ledger/codec/team.pb.h"
#include "ledger/model/bank_keys.h"
#include "ledger/model/team_keys.h"

namespace sanquan::reports {

std::vector<Bytes> commitment_prefixes(const ReadView& state, const std::string& party) {
    std::vector<Bytes> prefixes{keys::commitment(party, "")};
    // What ordinary keys began before the first recovery has no record of its keys.
    if (const auto recovery = contracts::peek<wire::RecoveryRecord>(state, keys::recovery(party));
        recovery && recovery->recoveries() > 0) {
        prefixes.insert(prefixes.end(),
                        {keys::bank_account(party, ""), keys::listing(""), keys::negotiation("")});
    }
    return prefixes;
}

std::string commitment_named_by(const ReadView& state, TimeMs now, const std::string& party,
                                const Bytes& key) {
    if (const Bytes noted = keys::commitment(party, ""); key.starts_with(noted)) {
        return key.substr(noted.size());
    }
    std::string name = key;
    if (const Bytes own = keys::bank_account(party, ""); key.starts_with(own)) {
        const std::string currency = key.substr(own.size());
        const auto accounts =
            contracts::accounts_of(state, now, party, currency).value_or(wire::BankAccountRecord());
        name = contracts::account_commitment(party, currency,
                                             account_in_force(accounts, now).account());
    }
    return contracts::exists(state, keys::commitment(party, name)) ? std::string() : name;
}

}  // namespace sanquan::reports
