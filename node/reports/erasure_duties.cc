// The holders that have yet to confirm a deletion, and the owners who wait for them.
#include <map>
#include <string>

#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"
#include "node/reports/erasure.h"

namespace sanquan::reports {

Status add_erasure_duties(Agenda& agenda) {
    const std::string& party = agenda.party_in_question();
    const auto owns = [&](const std::string& code) {
        return contracts::share_of(*contracts::peek_asset(agenda.state, code), party) > 0;
    };
    const auto is_wanted = [&](const std::string& code, const std::string& holder) {
        return agenda.asks_about(holder) || owns(code);
    };
    SANQUAN_TRY_ASSIGN(const auto deletions, owed_deletions(agenda.source, is_wanted));
    std::map<std::string, Item> awaited;
    for (const OwedDeletion& one : deletions) {
        if (one.confirmed_ms == 0) {
            const Item item{one.basis, one.asset, one.asset, one.due_ms, one.basis};
            agenda.add(Duty::kDeleteCopy, one.holder, item);
            awaited.emplace(one.asset, Item{keys::asset(one.asset), one.asset, one.asset});
        }
    }
    // SECURITY: the asset's record is public, but that it has such holders is not.
    for (const auto& [code, item] : awaited) {
        if (party == agenda.source.reader.organisation && owns(code)) {
            agenda.add(Duty::kDeletionsAwaited, party, item);
        }
    }
    return {};
}

}  // namespace sanquan::reports
