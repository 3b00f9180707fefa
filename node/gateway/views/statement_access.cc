#include "node/gateway/views/statement_access.h"

#include "contracts/core/records.h"
#include "contracts/policy/actors.h"
#include "contracts/rights/rights_query.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {

contracts::Context next_block_context(const StateSnapshot& state) {
    static const Chain demo{.id = {}, .profile = ChainProfile::kDemo};
    static const Chain production{.id = {}, .profile = ChainProfile::kProduction};
    const auto network = contracts::load<wire::NetworkRecord>(*state.view, keys::network());
    const Chain& chain = network && network->profile() == wire::DEMO ? demo : production;
    return contracts::question_context(
        contracts::block_on(*state.view, chain, state.height.next(), state.time));
}

bool sees_statement(const StateSnapshot& state, const wire::StatementRecord& statement,
                    const MaybeViewer& viewer) {
    // A sector's authority sees its assets in full, and must read what its own requirements ask for.
    const bool supervises =
        viewer &&
        (viewer->sees_everything ||
         (!statement.asset().empty() &&
          has_role(state, viewer->organisation, wire::SECTOR_AUTHORITY, statement.sector())));
    return supervises ||
           contracts::may_read_statement(*state.view, next_block_context(state), statement,
                                         viewer ? viewer->organisation : std::string());
}

}  // namespace sanquan::node
