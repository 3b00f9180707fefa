#include "node/gateway/access/bank_access.h"

#include <string>

#include "contracts/bank/custody.h"
#include "contracts/core/records.h"
#include "contracts/core/versions.h"
#include "ledger/model/bank_keys.h"

namespace sanquan::node {

bool is_inherited_record(const StateSnapshot& state, const KeyShape& shape, const Viewer& viewer) {
    const ReadView& view = *state.view;
    std::string bank;
    if (shape.type == "correction") {
        bank = contracts::or_blank(
                   contracts::peek<wire::CorrectionRecord>(view, keys::correction(shape.id)))
                   ->bank();
    } else if (shape.type == "payout") {
        bank =
            contracts::or_blank(contracts::peek<wire::PayoutRecord>(view, keys::payout(shape.id)))
                ->bank();
    } else if ((shape.type == "bank-line" || shape.type == "bank-waiting" ||
                shape.type == "bank-amendment" || shape.type == "credit" ||
                shape.type == "payout-open") &&
               !shape.parties.empty()) {
        bank = shape.parties.front();
    }
    return !bank.empty() && contracts::succeeds_bank(view, state.time, viewer.organisation, bank) &&
           contracts::has(contracts::rules_at(view, state.height.next()),
                          contracts::Change::kDismissedBanksLinesOwed);
}

}  // namespace sanquan::node
