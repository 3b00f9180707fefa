// ClaimOrganisation: the informatisation authority gives an organisation its keys, on evidence: one that was registered
// without any, or one whose keys were lost or stolen. They replace all that it had: a thief who added a key and revoked the
// owner's would hold the organisation for ever otherwise. Where keys are replaced a member of the leading group signs too:
// one authority alone takes nobody over.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/core/wire_versions.h"
#include "contracts/parties/delivery_keys.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/recovery.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kClaimedAnew = "claimed anew";

Verdict check_second_signature(const wire::ClaimOrganisation& operation, const Context& context,
                               const ReadView& view) {
    const auto organisation =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(operation.id()));
    const bool is_signed =
        std::any_of(context.signers.begin(), context.signers.end(), [&](const std::string& signer) {
            return signer != context.sender && signer != operation.id() &&
                   holds_role(view, context, signer, wire::LEADING_GROUP);
        });
    const bool is_needed = organisation.threshold() != 0 ||
                           (context.has(Change::kFirstClaimCosigned) &&
                            parameter(view, context, Parameter::kFirstClaimCosigned) != 0);
    return !is_needed || is_signed
               ? kPass
               : refuse(Code::kSignatureRequired, {fact("organisation", operation.id())},
                        {fact("signature_of", keys::word(wire::LEADING_GROUP))});
}

// A claim may fill in an unknown kind. An entry with a name cannot become a person's.
Verdict check_claimed_kind(const wire::ClaimOrganisation& operation, const Context& context,
                           const ReadView& view) {
    const wire::OrganisationKind kind = operation.kind();
    if (kind == wire::ORGANISATION_KIND_UNSPECIFIED) {
        return kPass;
    }
    const wire::OrganisationKind known =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(operation.id())).kind();
    const bool fills_in = known == wire::ORGANISATION_KIND_UNSPECIFIED &&
                          is_known(context.rules, kind) && kind != wire::INDIVIDUAL;
    return fills_in || kind == known ? kPass : refuse(Code::kBadChoice, {fact("field", "kind")});
}

}  // namespace

Verdict ClaimOrganisationContract::preflight(const Operation& operation,
                                             const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_digest("evidence", operation.evidence()));
    if (operation.threshold() == 0 ||
        operation.threshold() > static_cast<std::uint32_t>(operation.keys_size())) {
        return refuse(Code::kBadThreshold,
                      {fact("threshold", operation.threshold()),
                       fact("keys", static_cast<std::uint64_t>(operation.keys_size()))});
    }
    return check_registrations(operation.keys());
}

Verdict ClaimOrganisationContract::check(const Preflighted<Operation>& preflighted,
                                         const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(require_role(view, context, wire::INFORMATISATION_AUTHORITY));
    SANQUAN_TRY_PASS(require_registered(view, operation.id()));
    // SECURITY: who gives out keys must not take votes of the leading group with them. The group itself revokes the member's
    // role first, and grants it again after the claim.
    if (holds_role(view, context, operation.id(), wire::LEADING_GROUP)) {
        return refuse(
            Code::kAlreadyClaimed,
            {fact("organisation", operation.id()), fact("role", keys::word(wire::LEADING_GROUP))},
            {fact("first", "a proposal that revokes the role")});
    }
    SANQUAN_TRY_PASS(check_claimed_kind(operation, context, view));
    SANQUAN_TRY_PASS(check_second_signature(operation, context, view));
    SANQUAN_TRY_PASS(check_recovery(view, context, operation.id()));
    return check_new_keys(operation.keys(), operation.id(), {}, view, context);
}

Outcome ClaimOrganisationContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::organisation(operation.id());
    auto organisation = load_existing<wire::OrganisationRecord>(overlay, key);
    const auto replaced = static_cast<std::uint64_t>(organisation.keys_size());
    for (const Bytes& old : organisation.keys()) {
        mark_revoked(keys::key(old), kClaimedAnew, context, overlay);
    }
    // SECURITY: the thief may have added delivery keys and team keys, and sent buyers to a server of its own.
    end_keys_and_services(operation.id(), kClaimedAnew, context, overlay);
    if (replaced > 0 && context.has(Change::kCommitmentsEndWithKeys)) {
        note_recovery(overlay, context, operation.id());
    }
    if (operation.kind() != wire::ORGANISATION_KIND_UNSPECIFIED) {
        organisation.set_kind(operation.kind());
    }
    organisation.clear_keys();
    organisation.set_threshold(operation.threshold());
    organisation.set_claim_evidence(operation.evidence());
    organisation.set_claimed_ms(context.time.value);
    add_keys(operation.keys(), operation.id(), organisation, overlay);
    store(overlay, key, organisation);
    if (context.has(Change::kEntriesConfirmed) &&
        exists<tables::Unconfirmed>(overlay, operation.id())) {
        overlay.erase(keys::unconfirmed(operation.id()));
    }
    return {operation.id(),
            {hex_fact("evidence", operation.evidence()), fact("keys_replaced", replaced)}};
}

}  // namespace sanquan::contracts
