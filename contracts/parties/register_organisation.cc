// RegisterOrganisation: the informatisation authority enters any organisation, an exchange its own
// members.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/core/rules.h"
#include "contracts/core/wire_versions.h"
#include "contracts/parties/key_records.h"
#include "contracts/parties/roles.h"
#include "ledger/model/organisation_id.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

using Operation = wire::RegisterOrganisation;

Verdict check_names(const Operation& operation) {
    const auto& name = operation.name();
    if (operation.kind() == wire::INDIVIDUAL) {
        // A person is a pseudonym: nothing of them may enter the ledger, which forgets nothing.
        const bool is_pseudonym = name.zh().empty() && name.en().empty() &&
                                  operation.source().empty() && operation.id().starts_with("X-");
        return is_pseudonym ? kPass : refuse(Code::kNameOfIndividual);
    }
    if (name.zh().empty() && name.en().empty()) {
        return refuse(Code::kMissingField, {fact("field", "name")});
    }
    SANQUAN_TRY_PASS(check_optional_name("name.zh", name.zh(), limits::kNameBytesMax));
    return check_optional_name("name.en", name.en(), limits::kNameBytesMax);
}

// No rule can tell whether a digest was salted. This shape keeps out names, and telephone and identity-card numbers.
bool has_digest_shape(std::string_view id) {
    constexpr std::string_view kPrefix = "X-P";
    constexpr std::size_t kDigitsMin = 20;
    return id.starts_with(kPrefix) && id.size() >= kPrefix.size() + kDigitsMin &&
           id.find_first_not_of("0123456789ABCDEF", kPrefix.size()) == std::string_view::npos;
}

bool may_be_member(wire::OrganisationKind kind) {
    return kind == wire::ASSOCIATION || kind == wire::ENTERPRISE || kind == wire::INSTITUTION ||
           kind == wire::INDIVIDUAL;
}

bool is_informatisation_authority(const ReadView& view, const Context& context) {
    return holds_role(view, context, context.sender, wire::INFORMATISATION_AUTHORITY);
}

}  // namespace

Verdict RegisterOrganisationContract::preflight(const Operation& operation,
                                                const Context& context) {
    SANQUAN_TRY_PASS(pass_or_refuse(check_organisation_id(operation.id()), "id"));
    const bool may_be_unknown = context.has(Change::kKindMayBeUnknown) && operation.keys().empty();
    if ((operation.kind() == wire::ORGANISATION_KIND_UNSPECIFIED && !may_be_unknown) ||
        !is_known(context.rules, operation.kind())) {
        return refuse(Code::kMissingField, {fact("field", "kind")});
    }
    SANQUAN_TRY_PASS(check_names(operation));
    SANQUAN_TRY_PASS(check_optional_name("source", operation.source(), limits::kNameBytesMax));
    if (operation.keys().empty() && operation.source().empty() &&
        operation.kind() != wire::INDIVIDUAL) {
        return refuse(Code::kMissingField, {fact("field", "source")});
    }
    if (!operation.keys().empty() && is_unclaimed_id(operation.id())) {
        return refuse(Code::kBadOrganisationId, {fact("id", operation.id())},
                      {fact("operation", "claim_organisation")});
    }
    const auto keys_count = static_cast<std::uint32_t>(operation.keys_size());
    if (operation.threshold() > keys_count || (operation.threshold() == 0) != (keys_count == 0)) {
        return refuse(Code::kBadThreshold,
                      {fact("threshold", operation.threshold()), fact("keys", keys_count)});
    }
    return check_registrations(operation.keys());
}

Verdict RegisterOrganisationContract::check(const Preflighted<Operation>& preflighted,
                                            const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(
        require_any_role(view, context, {wire::INFORMATISATION_AUTHORITY, wire::EXCHANGE}));
    if (!is_informatisation_authority(view, context) &&
        (operation.keys().empty() || !may_be_member(operation.kind()))) {
        return refuse(Code::kKindNotAllowed,
                      {fact("kind", static_cast<std::uint64_t>(operation.kind())),
                       fact("keys", static_cast<std::uint64_t>(operation.keys_size()))});
    }
    if (!context.has(Change::kRuleRows) ||
        !default_rows(context.rules, kRegionTable).contains(operation.region())) {
        SANQUAN_TRY_PASS(require_region(view, operation.region()));
    }
    if (operation.kind() == wire::INDIVIDUAL && !has_digest_shape(operation.id()) &&
        policy_applies(view, context.height)) {
        return refuse(Code::kNotAPseudonym);
    }
    if (exists<tables::Organisation>(view, operation.id())) {
        std::vector<Fact> would_pass;
        if (context.has(Change::kEntriesConfirmed) &&
            exists<tables::Unconfirmed>(view, operation.id())) {
            would_pass.push_back(fact("operation", "claim_organisation"));
        }
        return refuse(Code::kOrganisationExists, {fact("organisation", operation.id())},
                      std::move(would_pass));
    }
    return check_new_keys(operation.keys(), operation.id(), {}, view, context);
}

Outcome RegisterOrganisationContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    wire::OrganisationRecord record;
    *record.mutable_name() = operation.name();
    record.set_kind(operation.kind());
    record.set_region(operation.region());
    record.set_threshold(operation.threshold());
    record.set_source(operation.source());
    record.set_registered_by(context.sender);
    record.set_registered_ms(context.time.value);
    add_keys(operation.keys(), operation.id(), record, overlay);
    store(overlay, keys::organisation(operation.id()), record);
    std::vector<Fact> facts = {fact("keys", static_cast<std::uint64_t>(operation.keys_size()))};
    if (!is_informatisation_authority(overlay, context)) {
        wire::RoleRecord member;
        member.set_granted_by(context.sender);
        member.set_granted_ms(context.time.value);
        store(overlay, keys::role(operation.id(), wire::EXCHANGE_MEMBER), member);
        // A pseudonym claims to be nobody, so it needs no confirmation.
        if (context.has(Change::kEntriesConfirmed) && operation.kind() != wire::INDIVIDUAL &&
            parameter(overlay, context, Parameter::kConfirmationRequired) != 0) {
            wire::UnconfirmedRecord unconfirmed;
            unconfirmed.set_entered_by(context.sender);
            store(overlay, keys::unconfirmed(operation.id()), unconfirmed);
            facts.push_back(fact("status", "unconfirmed"));
        }
    }
    return {operation.id(), std::move(facts)};
}

}  // namespace sanquan::contracts
