#include "contracts/policy/stop_cases.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/parties/group_quorum.h"
#include "contracts/policy/actors.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

bool supervises_statement(const ReadView& view, const Context& context,
                          const wire::StatementRecord& statement, std::string_view organisation) {
    const auto holds = [&](wire::Role role) {
        return holds_role(view, context, organisation, role);
    };
    return holds(wire::INFORMATISATION_AUTHORITY) || holds(wire::CYBER_SECURITY_AUTHORITY) ||
           holds(wire::SECRECY_AUTHORITY) || holds(wire::LEADING_GROUP) ||
           (!statement.sector().empty() &&
            holds_role(view, context, organisation, wire::SECTOR_AUTHORITY, statement.sector()));
}

}  // namespace

Bytes stop_case_key(const wire::StatementRecord& statement) {
    return keys::stop_case(statement.terms().subject(), statement.terms().form(),
                           statement.signer());
}

wire::StopCaseRecord load_stop_case(const ReadView& view, ByteView key) {
    return load<wire::StopCaseRecord>(view, key).value_or(wire::StopCaseRecord());
}

std::uint64_t lapse_of(const wire::StopCaseRecord& stop_case, std::uint64_t made_ms) {
    const bool is_upheld = made_ms <= stop_case.upheld_ms();
    // A decision does not revive what had lapsed before it, and a later lapse spares what it upheld.
    if (made_ms < stop_case.lapsed_ms() &&
        (!is_upheld || stop_case.lapsed_ms() <= stop_case.upheld_ms())) {
        return stop_case.lapsed_ms();
    }
    if (is_upheld) {
        return stop_case.upheld_until_ms();
    }
    return stop_case.ends_ms() == 0 ? kNoStopEnd : stop_case.ends_ms();
}

void close_term(wire::StopCaseRecord& stop_case, TimeMs now) {
    if (stop_case.ends_ms() != 0 && now.value >= stop_case.ends_ms()) {
        stop_case.set_lapsed_ms(stop_case.ends_ms());
    }
    stop_case.clear_since_ms();
    stop_case.clear_ends_ms();
    stop_case.clear_appeal();
}

void note_stop_decision(Overlay& overlay, const Context& context, ByteView key,
                        std::string_view reason, std::uint64_t upheld_until_ms) {
    wire::StopCaseRecord stop_case = load_stop_case(overlay, key);
    const std::uint64_t now = context.time.value;
    if (upheld_until_ms != 0) {
        close_term(stop_case, context.time);
        stop_case.set_upheld_ms(now);
        stop_case.set_upheld_until_ms(upheld_until_ms);
    } else {
        // The term goes on for the signer's other statements.
        stop_case.clear_appeal();
        stop_case.set_pause_until_ms(now + parameter(overlay, context, Parameter::kStopPauseMs));
    }
    wire::StopDecision& decision = *stop_case.mutable_decision();
    decision.set_by(context.sender);
    decision.set_upheld(upheld_until_ms != 0);
    decision.set_reason(std::string(reason));
    decision.set_time_ms(now);
    store(overlay, key, stop_case);
}

bool has_group_signed(const ReadView& view, const Context& context) {
    const auto governance = peek_existing<wire::GovernanceRecord>(view, keys::governance());
    const auto signed_members =
        std::count_if(governance->members().begin(), governance->members().end(),
                      [&](const std::string& member) { return context.signers.contains(member); });
    return static_cast<std::uint64_t>(signed_members) >=
           governance_quorum(view, context.block(), *governance);
}

bool is_impartial_office(const ReadView& view, const Context& context,
                         const wire::StatementRecord& statement, std::string_view organisation) {
    return supervises_statement(view, context, statement, organisation) &&
           require_active(view, context, organisation).passed() &&
           !has_interest(view, context, statement, organisation);
}

bool is_made_by_office(const ReadView& view, const Context& context,
                       const wire::StatementRecord& statement) {
    return supervises_statement(view, context, statement, statement.signer());
}

bool may_overrule(const ReadView& view, const Context& context,
                  const wire::StatementRecord& statement) {
    if (has_group_signed(view, context)) {
        return true;
    }
    if (is_made_by_office(view, context, statement)) {
        return false;
    }
    // BOUND: an interest may cost a walk over an organisation's grants, so only one cosigning office is examined.
    const auto cosigner = std::ranges::find_if(context.signers, [&](const std::string& signer) {
        return signer != context.sender && supervises_statement(view, context, statement, signer);
    });
    return is_impartial_office(view, context, statement, context.sender) ||
           (cosigner != context.signers.end() &&
            is_impartial_office(view, context, statement, *cosigner));
}

Fact deciders_fact(bool is_by_office) {
    return fact("signature_of", is_by_office ? "the quorum of the leading group"
                                             : "an authority without an interest in the subject");
}

}  // namespace sanquan::contracts
