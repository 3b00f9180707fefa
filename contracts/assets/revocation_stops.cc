#include "contracts/assets/revocation_stops.h"

#include <algorithm>
#include <cstddef>

#include "contracts/bank/corrections.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/parties/roles.h"
#include "contracts/policy/stop_cases.h"
#include "contracts/policy/subjects.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/revocations.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/codec/agreement.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"
#include "ledger/model/stop_keys.h"

namespace sanquan::contracts {
namespace {

// Empty if the key has only one part.
std::string_view after_first_part(std::string_view key) {
    return key.substr(std::min(key.size(), kind_of_key(key).size() + 1));
}

wire::RevocationRecord revocation_of(const ReadView& view, const Stop& stop) {
    return load_existing<wire::RevocationRecord>(view, keys::revocation(stop.target));
}

// The key is role/ORGANISATION/ROLE, or role/ORGANISATION/ROLE/SCOPE.
wire::GrantRole revoked_role(const Stop& stop, const wire::RevocationRecord& revocation) {
    const std::string_view id = after_first_part(stop.target);
    const std::string_view word = kind_of_key(after_first_part(id));
    const std::string_view scope = after_first_part(after_first_part(id));
    wire::GrantRole grant;
    grant.set_organisation(std::string(kind_of_key(id)));
    grant.set_valid_until_ms(revocation.former_until_ms());
    grant.set_lead(revocation.lead());
    for (int number = wire::Role_MIN; number <= wire::Role_MAX; ++number) {
        if (const auto role = static_cast<wire::Role>(number); keys::word(role) == word) {
            grant.set_role(role);
        }
    }
    if (grant.role() != wire::SERVICE_PROVIDER) {
        grant.set_sector(std::string(scope));
        return grant;
    }
    for (int number = wire::ProviderKind_MIN; number <= wire::ProviderKind_MAX; ++number) {
        if (const auto kind = static_cast<wire::ProviderKind>(number); keys::word(kind) == scope) {
            grant.set_provider_kind(kind);
        }
    }
    return grant;
}

// Whether the grant was given under the revoked grant, or bought from the revoked listing.
bool rests_on_target(const ReadView& view, const Stop& stop, const std::string& id) {
    return std::ranges::any_of(term_chain(view, id), [&](const GrantLink& link) {
        const std::string& order = link.record->order();
        return keys::grant(link.id) == stop.target ||
               (!order.empty() &&
                keys::listing(peek_existing<tables::Order>(view, order)->listing()) == stop.target);
    });
}

// The buyer of an asset saw the grant as revoked, so one that nobody paid for does not return against its will.
Verdict require_new_owners_consent(const ReadView& view, const Context& context,
                                   const std::string& id) {
    const auto chain = term_chain(view, id);
    const wire::AssetRecord asset = load_asset(view, chain.front().record->asset());
    return is_paid(view, context, id, *chain.front().record) ||
                   share_of(asset, chain.back().record->grantor()) > 0
               ? kPass
               : require_owner_signatures(view, context, asset);
}

// The agreement gains the time that its licences gain, so that its duties last as long as they do.
void restore_agreement(Overlay& overlay, TimeMs now, const Stop& stop,
                       const wire::RevocationRecord& revocation) {
    auto agreement = load_existing<wire::AgreementRecord>(overlay, stop.target);
    if (agreement.status() == wire::AGREEMENT_TERMINATED_FOR_BREACH) {
        agreement.clear_breaches();
    }
    agreement.set_status(static_cast<wire::AgreementStatus>(revocation.former_status()));
    agreement.set_ends_ms(revocation.former_until_ms() + (now.value - revocation.time_ms()));
    agreement.clear_reason();
    store(overlay, stop.target, agreement);
}

}  // namespace

Bytes revocation_case_key(ByteView subject) { return keys::stop_case(subject, "revocation"); }

std::optional<Stop> find_revocation_stop(const ReadView& view, const Context& context,
                                         std::string_view name) {
    const std::string id(kind_of_key(after_first_part(name)));
    const std::string heir(kind_of_key(name) == "grant" ? after_first_part(after_first_part(name))
                                                        : std::string_view());
    const Bytes subject = heir.empty() ? Bytes(name) : keys::grant(id);
    const auto revocation = open_revocation(view, context.time, subject);
    if (!revocation || (!heir.empty() && !revoked_source_grants(view, heir).contains(id))) {
        return std::nullopt;
    }
    return Stop{.kind = StopKind::kRevocation,
                .target = subject,
                .case_key = revocation_case_key(subject),
                .by = revocation->by(),
                .reason = revocation->reason(),
                .evidence = revocation->evidence(),
                .since_ms = revocation->time_ms(),
                .until_ms = kNoStopEnd,
                .heir = heir};
}

std::set<std::string> revoked_source_grants(const ReadView& view, std::string_view product) {
    std::set<std::string> ids;
    for (const wire::AggregationInput& source : sources_of_asset(view, product)) {
        for (const GrantLink& link : term_chain(view, source.grant())) {
            if (link.record->revoked_ms() != 0) {
                ids.insert(link.id);
            }
        }
    }
    return ids;
}

bool is_party_to_revocation(const ReadView& view, const Stop& stop,
                            const std::string& organisation) {
    if (organisation.empty()) {
        return false;
    }
    if (kind_of_key(stop.target) == "correction") {
        return organisation == corrected_member(view, stop.target);
    }
    const auto subject = find_subject(view, stop.target);
    if (!subject) {  // a role
        return organisation == kind_of_key(after_first_part(stop.target));
    }
    const auto owns = [&](const std::string& code) {
        return !code.empty() && share_of(*peek_asset(view, code), organisation) > 0;
    };
    if (organisation == subject->seller || organisation == subject->buyer || owns(subject->asset) ||
        owns(stop.heir)) {
        return true;
    }
    const auto held = peek<tables::Right>(view, subject->asset, organisation);
    return held && std::ranges::any_of(held->grants(), [&](const std::string& id) {
               return rests_on_target(view, stop, id);
           });
}

void await_revocation_decision(Overlay& overlay, const Context& context, const Stop& stop) {
    wire::RevocationRecord revocation = revocation_of(overlay, stop);
    revocation.set_final_ms(revocation.appeal_ends_ms() +
                            parameter(overlay, context, Parameter::kStopUpheldMsMax));
    store(overlay, keys::revocation(stop.target), revocation);
}

void uphold_revocation(Overlay& overlay, const Stop& stop) {
    wire::RevocationRecord revocation = revocation_of(overlay, stop);
    revocation.set_final_ms(revocation.appeal_ends_ms());
    store(overlay, keys::revocation(stop.target), revocation);
}

Verdict check_reversal(const ReadView& view, const Context& context, const Stop& stop) {
    const wire::RevocationRecord revocation = revocation_of(view, stop);
    if (kind_of_key(stop.target) == "role") {
        return check_grant(revoked_role(stop, revocation), Authority::kLeadingGroup, view, context);
    }
    if (kind_of_key(stop.target) == "correction") {
        return check_overruled_correction(view, stop.target);
    }
    if (revocation.keeps_place() || revocation.grants().empty()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_new_owners_consent(view, context, revocation.grants(0)));
    return check_place_still_free(revocation.grants(0), context, view);
}

void reverse_revocation(Overlay& overlay, const Context& context, const Stop& stop) {
    wire::RevocationRecord revocation = revocation_of(overlay, stop);
    const std::string_view kind = kind_of_key(stop.target);
    if (kind == "grant" &&
        require_new_owners_consent(overlay, context, std::string(after_first_part(stop.target)))
            .refused()) {
        revocation.clear_grants();
    }
    for (const std::string& id : revocation.grants()) {
        restore_grant(id, context, overlay);
        note_revocation_stop(overlay, context, id, context.time.value);
        note_settlement(overlay, context, id);
    }
    overlay.erase(keys::revocation(stop.target));
    if (kind == "agreement") {
        restore_agreement(overlay, context.time, stop, revocation);
    } else if (kind == "listing") {
        auto listing = load_existing<wire::ListingRecord>(overlay, stop.target);
        listing.set_status(static_cast<wire::ListingStatus>(revocation.former_status()));
        store(overlay, stop.target, listing);
    } else if (kind == "correction") {
        overrule_correction(overlay, context, stop.target);
    } else if (kind == "role") {
        write_grant(revoked_role(stop, revocation), context.sender, context, overlay);
    } else if (revocation.grants().empty()) {  // the grant serves only the products that were sold
        const Bytes key = keys::pledge(after_first_part(stop.target));
        auto pledge = load_existing<wire::PledgeRecord>(overlay, key);
        pledge.set_spared(true);
        store(overlay, key, pledge);
    }
}

}  // namespace sanquan::contracts
