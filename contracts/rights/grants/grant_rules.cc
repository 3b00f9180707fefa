// Whether a grant is in force and what it allows: the lazy cascade of revocation.
#include <algorithm>
#include <memory>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/rights_table.h"
#include "contracts/rights/stops/clock.h"
#include "contracts/rights/stops/revocations.h"
#include "contracts/rights/stops/standing.h"
#include "contracts/tenders/franchises.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/wire_form.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

// The grant by itself: revocation and term.
Verdict own_term(const ReadView& view, const Context& context, std::string_view id,
                 const wire::GrantRecord& grant) {
    if (grant.revoked_ms() != 0) {
        return refuse(Code::kGrantRevoked,
                      {fact("grant", id), fact("revoked_by", grant.revoked_by()),
                       fact("revoked_at", TimeMs{grant.revoked_ms()})});
    }
    if (context.time.value < grant.valid_from_ms()) {
        return refuse(Code::kGrantNotYetValid, {fact("grant", id), fact("now", context.time)},
                      {fact("from", TimeMs{grant.valid_from_ms()})});
    }
    if (context.time.value < grant.valid_until_ms()) {
        return kPass;
    }
    if (const TimeMs end{paid_until(view, context, id, grant)}; context.time >= end) {
        return refuse(Code::kGrantExpired, {fact("grant", id), fact("now", context.time)},
                      {fact("before", end)});
    }
    return kPass;
}

// An operation right ends with the franchise that it rests on, and yields to a franchise that began
// after it. `running`: the exclusive one of the asset's sector now, or empty.
Verdict in_force(const ReadView& view, const Context& context, const GrantLink& link,
                 const std::string& running) {
    SANQUAN_TRY_PASS(own_term(view, context, link.id, *link.record));
    if (link.record->right() != wire::OPERATION_MANAGEMENT || link.record->franchise() == running) {
        return kPass;
    }
    if (running.empty() && context.has(Change::kEntrusting)) {
        const auto own = peek_existing<tables::Franchise>(view, link.record->franchise());
        if (!own->exclusive() && context.time.value < own->valid_until_ms()) {
            return kPass;
        }
    }
    return refuse(Code::kFranchiseRequired,
                  {fact("grant", link.id), fact("rests_on", link.record->franchise()),
                   fact("franchise_now", running.empty() ? "none" : running)});
}

bool outlasts_operator(const ReadView& view, const Context& context,
                       const wire::GrantRecord& licence) {
    return parameter(view, context, Parameter::kUsageEndsWithOperation) == 0 ||
           (context.has(Change::kPaidLicenceOutlastsSeller) && !licence.order().empty() &&
            is_paid(view, context, *peek_existing<tables::Order>(view, licence.order())));
}

bool allows(const wire::GrantRecord& grant, wire::Action action) {
    return std::find(grant.actions().begin(), grant.actions().end(), action) !=
           grant.actions().end();
}

rights::AssetState state_of(const ReadView& view, const Context& context, std::string_view code,
                            const wire::AssetRecord& asset) {
    if (has_ended(asset.status())) {
        return rights::AssetState::kEnded;
    }
    if (asset.status() == wire::ASSET_SUSPENDED || asset.status() == wire::ASSET_OBJECTED) {
        return rights::AssetState::kHalted;
    }
    if (!is_certified(asset.status())) {
        return rights::AssetState::kNotCertified;
    }
    if (certified(view, context, code).refused()) {
        return rights::AssetState::kHalted;
    }
    const bool franchised = exclusive_franchise(view, context, sector_of(code)).has_value();
    if (asset.level() >= wire::CORE) {
        return franchised ? rights::AssetState::kCoreFranchised : rights::AssetState::kCore;
    }
    return franchised ? rights::AssetState::kFranchised : rights::AssetState::kOpen;
}

// What the truth table says to an action under a grant that is in force.
Verdict table_allows(const ReadView& view, const Context& context, const GrantLink& link,
                     wire::Action action) {
    const std::string& code = link.record->asset();
    auto asset = peek_asset(view, code);
    if (has_lapsed(view, context.time, code, *asset)) {
        asset = std::make_shared<const wire::AssetRecord>(load_asset_now(view, context, code));
    }
    const auto holder = link.record->franchise().empty() ? rights::Holder::kGrantHolder
                                                         : rights::Holder::kFranchiseGrantHolder;
    const Code answer =
        rights::decide(link.record->right(), action, holder, state_of(view, context, code, *asset));
    return answer == Code::kOk
               ? kPass
               : refuse(answer, {fact("grant", link.id), fact("action", name_of(action)),
                                 fact("asset", code), fact("level", name_of(asset->level()))});
}

// Far beyond the depth of delegation. Only a forged snapshot has grants that rest on each other.
constexpr std::size_t kChainLinksMax = 1'024;
// Parsing a grant of this size whole costs no more than cutting its constraints out.
constexpr std::size_t kSmallGrantBytes = 512;

template <typename Load>
std::vector<GrantLink> chain_of(std::string_view grant, const Load& load) {
    std::vector<GrantLink> chain;
    for (std::string_view id = grant; !id.empty(); id = chain.back().record->parent()) {
        SANQUAN_ASSERT(chain.size() < kChainLinksMax);
        chain.push_back({std::string(id), load(id)});
    }
    return chain;
}

rights::Holder owner_kind(const ReadView& view, const wire::AssetRecord& asset,
                          std::string_view organisation) {
    if (share_of(asset, organisation) == 0) {
        return rights::Holder::kStranger;
    }
    const auto record = find_organisation(view, organisation);
    return record && record->threshold() > 0 ? rights::Holder::kOwner
                                             : rights::Holder::kUnclaimedOwner;
}

}  // namespace

Shared<wire::GrantRecord> peek_term(const ReadView& view, std::string_view grant) {
    const SharedValue value = stored_at<tables::Grant>(view, grant);
    SANQUAN_ASSERT(value != nullptr);
    return value->part<wire::GrantRecord>([&] {
        // Most grants have no constraints, and those share the record that the other rules read.
        if (value->bytes().size() <= kSmallGrantBytes) {
            if (auto whole = parsed_in<wire::GrantRecord>(*value); whole->constraints().empty()) {
                return whole;
            }
        }
        const StateValue term(
            without_field(value->bytes(), wire::GrantRecord::kConstraintsFieldNumber));
        return parsed_in<wire::GrantRecord>(term);
    });
}

std::vector<GrantLink> grant_chain(const ReadView& view, std::string_view grant) {
    return chain_of(grant,
                    [&](std::string_view id) { return peek_existing<tables::Grant>(view, id); });
}

std::vector<GrantLink> term_chain(const ReadView& view, std::string_view grant) {
    return chain_of(grant, [&](std::string_view id) { return peek_term(view, id); });
}

std::optional<GrantLink> derivation_limit(const ReadView& view, const std::string& asset) {
    const auto derivation = peek<tables::Derivation>(view, asset);
    if (!derivation || !has_operand(derivation->constraints(), "count")) {
        return std::nullopt;
    }
    const auto record = std::make_shared<wire::GrantRecord>();
    record->set_asset(asset);
    *record->mutable_constraints() = derivation->constraints();
    return GrantLink{asset, record};
}

Verdict chain_in_force(const ReadView& view, const Context& context,
                       const std::vector<GrantLink>& chain) {
    const auto franchise =
        exclusive_franchise(view, context, sector_of(chain.front().record->asset()));
    return chain_in_force(view, context, chain, franchise ? franchise->id : std::string());
}

Verdict chain_in_force(const ReadView& view, const Context& context,
                       const std::vector<GrantLink>& chain, const std::string& running) {
    SANQUAN_TRY_PASS(in_force(view, context, chain.front(), running));
    for (std::size_t i = 1; i < chain.size(); ++i) {
        if (chain[i - 1].record->right() == wire::USAGE &&
            chain[i].record->right() == wire::OPERATION_MANAGEMENT &&
            outlasts_operator(view, context, *chain[i - 1].record)) {
            return kPass;
        }
        if (const Verdict dead = in_force(view, context, chain[i], running); dead.refused()) {
            return refuse(Code::kParentGrantEnded,
                          {fact("grant", chain.front().id), fact("parent_grant", chain[i].id),
                           fact("because", text(dead.refusal().code))});
        }
    }
    return kPass;
}

namespace {

// The grant ends at `until` by itself. `counts` says whether a grant's revocation does.
template <typename Counts>
EffectiveTerm term_within_parents(const ReadView& view, std::string_view id,
                                  const wire::GrantRecord& grant, std::uint64_t until,
                                  const Counts& counts) {
    EffectiveTerm term{std::max(grant.valid_from_ms(), grant.granted_ms()), until};
    std::vector<Shared<wire::GrantRecord>> parents;
    for (const wire::GrantRecord* link = &grant;;) {
        if (link->revoked_ms() != 0 && counts(id, *link)) {
            term.until = std::min(term.until, link->revoked_ms());
        }
        id = link->parent();
        link = id.empty() ? nullptr : parents.emplace_back(peek_term(view, id)).get();
        if (link == nullptr || link->right() != grant.right()) {
            return term;
        }
        SANQUAN_ASSERT(parents.size() < kChainLinksMax);
        term.until = std::min(term.until, link->valid_until_ms());
    }
}

}  // namespace

EffectiveTerm effective_term(const ReadView& view, std::string_view grant) {
    const auto record = peek_term(view, grant);
    return term_within_parents(view, grant, *record, record->valid_until_ms(),
                               [](std::string_view, const wire::GrantRecord&) { return true; });
}

EffectiveTerm running_term(const ReadView& view, const Context& context, std::string_view grant) {
    const auto counts = [&](std::string_view id, const wire::GrantRecord& link) {
        return !keeps_its_place(view, context, id, link);
    };
    auto record = peek_term(view, grant);
    if (keeps_its_place(view, context, grant, *record)) {
        auto running = std::make_shared<wire::GrantRecord>(*record);
        running->clear_revoked_ms();
        record = std::move(running);
    }
    return term_within_parents(view, grant, *record, paid_until(view, context, grant, *record),
                               counts);
}

bool same_scope(const wire::GrantRecord& a, const wire::GrantRecord& b) {
    return a.right() == b.right() &&
           std::any_of(a.actions().begin(), a.actions().end(),
                       [&](int action) { return allows(b, static_cast<wire::Action>(action)); });
}

Verdict require_grant(const ReadView& view, std::string_view grant) {
    const bool found = !grant.empty() && grant.size() <= limits::kIdentifierBytesMax &&
                       exists<tables::Grant>(view, grant);
    return found ? kPass : refuse(Code::kNoSuchGrant, {fact("grant", grant)});
}

Verdict grant_live(const ReadView& view, const Context& context, std::string_view grant) {
    SANQUAN_TRY_PASS(require_grant(view, grant));
    const auto chain = term_chain(view, grant);
    SANQUAN_TRY_PASS(chain_in_force(view, context, chain));
    const wire::GrantRecord& record = *chain.front().record;
    return record.right() == wire::USAGE
               ? certified(LicenseeView(view, context, *chain.front().record), context,
                           record.asset())
               : certified(view, context, record.asset());
}

Verdict may_act_under(const ReadView& view, const Context& context, std::string_view grant,
                      std::string_view organisation, std::string_view asset, wire::Action action,
                      Exclusivity exclusivity) {
    SANQUAN_TRY_PASS(require_grant(view, grant));
    const auto term = peek_term(view, grant);
    const wire::GrantRecord& record = *term;
    if (record.asset() != asset && may_learn_asset(context, record, organisation)) {
        return refuse(Code::kGrantOtherAsset, {fact("grant", grant), fact("asset", record.asset())},
                      {fact("asset", asset)});
    }
    if (record.holder() != organisation) {
        return refuse(Code::kNotGrantHolder,
                      {fact("grant", grant), fact("organisation", organisation)},
                      {fact("organisation", "the grant's holder")});
    }
    if (!allows(record, action)) {
        return refuse(Code::kActionNotOfRight,
                      {fact("grant", grant), fact("right", name_of(record.right())),
                       fact("action", name_of(action))});
    }
    if (exclusivity == Exclusivity::kExclusive && !record.exclusive()) {
        return refuse(Code::kNotExclusive, {fact("grant", grant)});
    }
    auto chain = term_chain(view, record.parent());
    chain.insert(chain.begin(), {std::string(grant), term});
    SANQUAN_TRY_PASS(chain_in_force(view, context, chain));
    const LicenseeView of_licensee(view, context, *chain.front().record);
    const ReadView& state = action == wire::USE ? of_licensee : view;
    SANQUAN_TRY_PASS(certified(state, context, asset));
    return table_allows(state, context, chain.front(), action);
}

std::vector<wire::Action> owner_actions(const ReadView& view, const Context& context,
                                        std::string_view organisation, std::string_view asset) {
    const wire::AssetRecord record = load_asset_now(view, context, asset);
    const auto state = state_of(view, context, asset, record);
    const auto holder = owner_kind(view, record, organisation);
    std::vector<wire::Action> actions;
    for (int number = wire::AUTHORISE; number <= wire::Action_MAX; ++number) {
        const auto action = static_cast<wire::Action>(number);
        if (rights::decide(wire::OWNERSHIP, action, holder, state) == Code::kOk) {
            actions.push_back(action);
        }
    }
    return actions;
}

Verdict owner_may(const ReadView& view, const Context& context, std::string_view organisation,
                  std::string_view asset, wire::Action action) {
    const wire::AssetRecord record = load_asset_now(view, context, asset);
    const Code answer =
        rights::decide(wire::OWNERSHIP, action, owner_kind(view, record, organisation),
                       state_of(view, context, asset, record));
    return answer == Code::kOk ? kPass
                               : refuse(answer,
                                        {fact("organisation", organisation), fact("asset", asset),
                                         fact("action", name_of(action))},
                                        {fact("organisation", record.owners(0).organisation())});
}

Code decide_by_grants(const ReadView& view, const Context& context, std::string_view organisation,
                      std::string_view asset, wire::Action action, Exclusivity exclusivity) {
    Code nearest = Code::kNoSuchGrant;
    const auto held = peek<tables::Right>(view, asset, organisation);
    for (int i = held ? held->grants_size() - 1 : -1; i >= 0; --i) {
        Verdict verdict =
            may_act_under(view, context, held->grants(i), organisation, asset, action, exclusivity);
        if (verdict.passed() && action == wire::USE) {
            verdict = verdicts_allow_use(view, context, *peek_term(view, held->grants(i)));
        }
        if (verdict.passed()) {
            return Code::kOk;
        }
        nearest = verdict.refusal().code;
    }
    return nearest;
}

Verdict holds_right(const ReadView& view, const Context& context, std::string_view organisation,
                    std::string_view asset, wire::Action action, Exclusivity exclusivity) {
    SANQUAN_TRY_PASS(require_asset(view, asset));
    const Verdict as_owner = owner_may(view, context, organisation, asset, action);
    if (as_owner.passed()) {
        return kPass;
    }
    const Code by_grants =
        decide_by_grants(view, context, organisation, asset, action, exclusivity);
    if (by_grants == Code::kOk) {
        return kPass;
    }
    const Code nearest = by_grants == Code::kNoSuchGrant ? as_owner.refusal().code : by_grants;
    // The precise reason why nobody may act on the asset now is worth more than "no right".
    if (nearest != Code::kActionForbidden) {
        SANQUAN_TRY_PASS(certified(view, context, asset));
    }
    const Code code = nearest == Code::kActionForbidden || nearest == Code::kFranchiseRequired
                          ? nearest
                          : Code::kNoRight;
    return refuse(code, {fact("organisation", organisation), fact("asset", asset),
                         fact("action", name_of(action)), fact("nearest", text(nearest))});
}

}  // namespace sanquan::contracts
