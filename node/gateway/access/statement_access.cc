#include "node/gateway/access/statement_access.h"

#include "contracts/core/records.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/statement_stops.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/grants/rights_query.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

// Whoever may end a stop must be able to read it.
bool decides_on_statement(const StateSnapshot& state, const contracts::Context& context,
                          const wire::StatementRecord& statement, const std::string& reader) {
    const ReadView& view = *state.view;
    return context.has(contracts::Change::kStopsEnd) &&
           (has_role(state, reader, wire::LEADING_GROUP) ||
            (contracts::is_impartial_office(view, context, statement, reader) &&
             !contracts::is_made_by_office(view, context, statement))) &&
           (contracts::stop_effect(view, context, statement) != contracts::StopEffect::kNone ||
            contracts::withdrawal_stands(view, statement));
}

}  // namespace

contracts::Context next_block_context(const StateSnapshot& state) {
    static const Chain demo{.id = {}, .profile = ChainProfile::kDemo};
    static const Chain production{.id = {}, .profile = ChainProfile::kProduction};
    const auto network = contracts::load<wire::NetworkRecord>(*state.view, keys::network());
    const Chain& chain = network && network->profile() == wire::DEMO ? demo : production;
    return contracts::question_context(
        contracts::block_on(*state.view, chain, state.height.next(), state.time));
}

contracts::Context asked_by(const contracts::Context& now, const Viewer& viewer) {
    return {now.chain, now.height,          now.time,    now.transaction,
            0,         viewer.organisation, now.signers, now.rules};
}

bool sees_statement(const StateSnapshot& state, const wire::StatementRecord& statement,
                    const MaybeViewer& viewer) {
    // A sector's authority sees its assets in full, and must read what its own requirements ask for.
    const bool supervises =
        viewer &&
        (viewer->sees_everything ||
         (!statement.asset().empty() &&
          has_role(state, viewer->organisation, wire::SECTOR_AUTHORITY, statement.sector())));
    if (supervises) {
        return true;
    }
    const contracts::Context context = next_block_context(state);
    return contracts::may_read_statement(*state.view, context, statement,
                                         viewer ? viewer->organisation : std::string()) ||
           (viewer && decides_on_statement(state, context, statement, viewer->organisation));
}

}  // namespace sanquan::node
