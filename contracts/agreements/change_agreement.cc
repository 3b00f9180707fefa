// ChangeAgreement: the life of an agreement. No party alone takes away a licence that the other bought with money.
#include <algorithm>
#include <array>
#include <cstdint>
#include <string>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

enum class Decider : std::uint8_t { kEither, kBoth, kAuthority, kAuthorityOrLoser };

struct AgreementEdge {
    wire::AgreementChange change;
    Decider decider;
    wire::AgreementStatus from;
    wire::AgreementStatus or_from;
    wire::AgreementStatus to;
};

constexpr auto kRunning = wire::AGREEMENT_IN_FORCE;
constexpr auto kOnHold = wire::AGREEMENT_SUSPENDED;
constexpr auto kNoStatus = wire::AGREEMENT_STATUS_UNSPECIFIED;

// What is not here is refused. An edge to kNoStatus keeps the status.
constexpr auto kAgreementEdges = std::to_array<AgreementEdge>({
    {wire::WITHDRAW_AGREEMENT, Decider::kEither, wire::AGREEMENT_PROPOSED, kNoStatus,
     wire::AGREEMENT_WITHDRAWN},
    {wire::SUSPEND_AGREEMENT, Decider::kBoth, kRunning, kNoStatus, kOnHold},
    {wire::RESUME_AGREEMENT, Decider::kEither, kOnHold, kNoStatus, kRunning},
    {wire::COMPLETE_AGREEMENT, Decider::kBoth, kRunning, kOnHold, wire::AGREEMENT_COMPLETED},
    {wire::RETIRE_AGREEMENT, Decider::kBoth, kRunning, kOnHold, wire::AGREEMENT_RETIRED},
    {wire::GIVE_NOTICE, Decider::kEither, kRunning, kOnHold, kNoStatus},
    {wire::CLAIM_BREACH, Decider::kEither, kRunning, kOnHold, kNoStatus},
    {wire::UPHOLD_BREACH, Decider::kAuthorityOrLoser, kRunning, kOnHold,
     wire::AGREEMENT_TERMINATED_FOR_BREACH},
    {wire::DISMISS_BREACH, Decider::kAuthorityOrLoser, kRunning, kOnHold, kNoStatus},
    {wire::REVOKE_AGREEMENT, Decider::kAuthority, kRunning, kOnHold, wire::AGREEMENT_REVOKED},
});

const AgreementEdge* agreement_edge(wire::AgreementChange change) {
    return std::ranges::find(kAgreementEdges, change, &AgreementEdge::change);
}

// An office that could revoke every one of the licences by itself, and has no stake in them.
bool judges_agreement(const ReadView& view, const Context& context,
                      const wire::AgreementRecord& agreement) {
    const auto holds = [&](wire::Role role, ByteView scope = {}) {
        return holds_role(view, context, context.sender, role, scope);
    };
    const bool oversees_all = holds(wire::INFORMATISATION_AUTHORITY) ||
                              holds(wire::SECRECY_AUTHORITY) ||
                              holds(wire::CYBER_SECURITY_AUTHORITY);
    const auto judges = [&](const wire::AgreedLicence& licence) {
        return (oversees_all || holds(wire::SECTOR_AUTHORITY, sector_of(licence.asset()))) &&
               !owners_with_sources(view, licence.asset()).contains(context.sender);
    };
    return !is_party_to(agreement, context.sender) &&
           std::all_of(agreement.licences().begin(), agreement.licences().end(), judges);
}

Verdict check_decider(const wire::ChangeAgreement& operation,
                      const wire::AgreementRecord& agreement, const Context& context,
                      const ReadView& view) {
    const Decider decider = agreement_edge(operation.change())->decider;
    const bool is_party = is_party_to(agreement, context.sender);
    if (decider == Decider::kEither || decider == Decider::kBoth) {
        SANQUAN_TRY_PASS(require_agreement_actor(context, is_party, "a party to the agreement"));
        return decider == Decider::kEither
                   ? kPass
                   : require_signer(view, context, other_party(agreement, context.sender));
    }
    const bool gives_in =
        decider == Decider::kAuthorityOrLoser && is_party &&
        (operation.change() == wire::UPHOLD_BREACH) == (context.sender == operation.accused());
    return require_agreement_actor(context, gives_in || judges_agreement(view, context, agreement),
                                   "a competent authority with no stake in the agreement");
}

Verdict require_breach_claim(const wire::AgreementRecord& agreement, const std::string& accused,
                             bool wanted) {
    const bool is_open =
        std::any_of(agreement.breaches().begin(), agreement.breaches().end(),
                    [&](const wire::BreachClaim& claim) { return claim.accused() == accused; });
    return is_open == wanted ? kPass : refuse(Code::kBreachClaim, {fact("accused", accused)});
}

void note_breach(const wire::ChangeAgreement& operation, const Context& context,
                 wire::AgreementRecord& agreement) {
    auto& claims = *agreement.mutable_breaches();
    if (operation.change() == wire::CLAIM_BREACH) {
        wire::BreachClaim& claim = *claims.Add();
        claim.set_accused(other_party(agreement, context.sender));
        claim.set_reason(operation.reason());
        claim.set_evidence(operation.evidence());
        claim.set_claimed_ms(context.time.value);
    } else if (!operation.accused().empty()) {
        const auto is_dropped = [&](const wire::BreachClaim& claim) {
            return (claim.accused() == operation.accused()) ==
                   (operation.change() == wire::DISMISS_BREACH);
        };
        claims.erase(std::remove_if(claims.begin(), claims.end(), is_dropped), claims.end());
    }
}

void end_licences(const wire::ChangeAgreement& operation, const wire::AgreementRecord& agreement,
                  const Context& context, Overlay& overlay) {
    const wire::AgreementChange change = operation.change();
    for (const wire::AgreedLicence& licence : agreement.licences()) {
        const bool ends_now =
            change == wire::RETIRE_AGREEMENT || change == wire::REVOKE_AGREEMENT ||
            (change == wire::UPHOLD_BREACH && licence.holder() == operation.accused());
        const bool ends_later = change == wire::GIVE_NOTICE &&
                                (!licence.has_price() || licence.holder() == context.sender);
        if (!ends_now && !ends_later) {
            continue;
        }
        auto grant = load_existing<wire::GrantRecord>(overlay, keys::grant(licence.grant()));
        if (ends_later) {
            grant.set_valid_until_ms(std::min(grant.valid_until_ms(), agreement.ends_ms()));
        } else if (grant.revoked_ms() == 0) {
            grant.set_revoked_ms(context.time.value);
            grant.set_revoked_by(context.sender);
        }
        store(overlay, keys::grant(licence.grant()), grant);
    }
}

}  // namespace

Verdict ChangeAgreementContract::preflight(const Operation& operation, const Context& /*context*/) {
    const AgreementEdge* edge = agreement_edge(operation.change());
    if (edge == kAgreementEdges.end()) {
        return refuse(Code::kBadChoice, {fact("field", "change")});
    }
    const bool decides_breach = edge->decider == Decider::kAuthorityOrLoser;
    if (decides_breach == operation.accused().empty()) {
        return refuse(decides_breach ? Code::kMissingField : Code::kBadChoice,
                      {fact("field", "accused")});
    }
    if (!operation.evidence().empty()) {
        SANQUAN_TRY_PASS(check_digest("evidence", operation.evidence()));
    } else if (edge->change == wire::CLAIM_BREACH || edge->change == wire::REVOKE_AGREEMENT) {
        return refuse(Code::kMissingField, {fact("field", "evidence")});
    }
    return check_reason(operation.reason());
}

Verdict ChangeAgreementContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    const auto [agreement, verdict] = find_agreement(view, operation.agreement());
    SANQUAN_TRY_PASS(verdict);
    SANQUAN_TRY_PASS(check_decider(operation, agreement, context, view));
    const AgreementEdge& edge = *agreement_edge(operation.change());
    SANQUAN_TRY_PASS(require_agreement_status(agreement, context.time, {edge.from, edge.or_from}));
    if (edge.change == wire::GIVE_NOTICE &&
        (agreement.notice_ms() == 0 ||
         agreement.notice_ms() >= agreement.ends_ms() - context.time.value)) {
        return refuse(Code::kNoticeNotPossible, {fact("notice_ms", agreement.notice_ms()),
                                                 fact("until", TimeMs{agreement.ends_ms()})});
    }
    if (edge.change == wire::CLAIM_BREACH) {
        return require_breach_claim(agreement, other_party(agreement, context.sender),
                                    /*wanted=*/false);
    }
    return operation.accused().empty()
               ? kPass
               : require_breach_claim(agreement, operation.accused(), /*wanted=*/true);
}

Outcome ChangeAgreementContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    auto agreement = find_agreement(overlay, operation.agreement()).record;
    if (const auto to = agreement_edge(operation.change())->to; to != kNoStatus) {
        agreement.set_status(to);
        agreement.set_reason(operation.reason());
        if (to != kRunning && to != kOnHold) {
            agreement.set_ends_ms(context.time.value);
        }
    } else if (operation.change() == wire::GIVE_NOTICE) {
        agreement.set_notice_by(context.sender);
        agreement.set_reason(operation.reason());
        agreement.set_ends_ms(context.time.value + agreement.notice_ms());
    }
    note_breach(operation, context, agreement);
    end_licences(operation, agreement, context, overlay);
    return store_agreement(overlay, agreement, context.time);
}

}  // namespace sanquan::contracts
