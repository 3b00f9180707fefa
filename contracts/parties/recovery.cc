#include "contracts/parties/recovery.h"

#include <algorithm>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/parties/group_quorum.h"
#include "ledger/codec/team.pb.h"
#include "ledger/model/team_keys.h"

namespace sanquan::contracts {
namespace {

wire::RecoveryRecord recovery_of(const ReadView& view, ByteView organisation) {
    return *or_blank(peek<tables::Recovery>(view, organisation));
}

std::uint64_t recovery_quorum(const ReadView& view, const Context& context) {
    return governance_quorum(view, context.block(),
                             *peek_existing<wire::GovernanceRecord>(view, keys::governance()));
}

}  // namespace

bool overrules_objection(const ReadView& view, const Context& context, ByteView organisation,
                         const std::set<std::string>& signers) {
    const auto members = std::ranges::count_if(signers, [&](const std::string& signer) {
        return holds_role(view, context, signer, wire::LEADING_GROUP);
    });
    return recovery_of(view, organisation).objected_ms() != 0 &&
           std::cmp_greater_equal(members, recovery_quorum(view, context));
}

Verdict check_recovery(const ReadView& view, const Context& context,
                       const std::string& organisation) {
    if (!context.has(Change::kRecoveriesContested) || context.signers.contains(organisation) ||
        find_organisation(view, organisation)->threshold() == 0) {
        return kPass;
    }
    const Fact whose = fact("organisation", organisation);
    if (const TimeMs objected{recovery_of(view, organisation).objected_ms()};
        objected.value != 0 && !overrules_objection(view, context, organisation, context.signers)) {
        return refuse(Code::kRecoveryContested, {whose, fact("objected", objected)},
                      {fact("signature_of", keys::word(wire::LEADING_GROUP)),
                       fact("signatures_needed", recovery_quorum(view, context))});
    }
    const std::uint64_t periods = parameter(view, context, Parameter::kRecoveryNoticePeriods);
    if (periods == 0) {
        return kPass;
    }
    if (context.drafted.value == 0) {
        return refuse(Code::kRecoveryNotice, {whose}, {fact("operation", "submit_draft")});
    }
    const TimeMs earliest = add_periods(view, context.chain.profile, context.drafted, periods);
    return context.time >= earliest
               ? kPass
               : refuse(Code::kRecoveryNotice, {whose}, {fact("not_before", earliest)});
}

void note_recovery_objection(Overlay& overlay, const Context& context) {
    wire::RecoveryRecord record = recovery_of(overlay, context.sender);
    record.set_objected_ms(context.time.value);
    store(overlay, keys::recovery(context.sender), record);
}

void note_recovery(Overlay& overlay, const Context& context, ByteView organisation) {
    wire::RecoveryRecord record;
    record.set_recoveries(recovery_of(overlay, organisation).recoveries() + 1);
    record.set_recovered_ms(context.time.value);
    store(overlay, keys::recovery(organisation), record);
}

}  // namespace sanquan::contracts
