#include "contracts/rights/grants/grants.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/rules.h"
#include "contracts/core/wire_versions.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/exclusive_scan.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/offers.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/pledges.h"
#include "contracts/rights/grants/reservation.h"
#include "contracts/rights/grants/rights_table.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/revision.h"
#include "contracts/rights/sources.h"
#include "contracts/tenders/franchises.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/asset_code.h"

namespace sanquan::contracts {

namespace {

constexpr std::string_view kGrantPrefix = "G";

bool includes(const google::protobuf::RepeatedField<int>& actions, int action) {
    return std::find(actions.begin(), actions.end(), action) != actions.end();
}

Verdict check_actions(const wire::GrantRight& terms, const Context& context) {
    if (terms.actions().empty()) {
        return refuse(Code::kMissingField, {fact("field", "actions")});
    }
    int previous = 0;
    for (const int number : terms.actions()) {
        if (number <= previous) {
            return refuse(Code::kNotCanonical, {fact("field", "actions")},
                          {fact("actions", "strictly ascending")});
        }
        previous = number;
        if (!is_known(context.rules, static_cast<wire::Action>(number)) ||
            !rights::is_action_of(terms.right(), static_cast<wire::Action>(number))) {
            return refuse(Code::kActionNotOfRight,
                          {fact("right", name_of(terms.right())),
                           fact("action", static_cast<std::uint64_t>(number))});
        }
    }
    return kPass;
}

Verdict check_term(const wire::GrantRight& terms, TimeMs now) {
    if (terms.valid_from_ms() < terms.valid_until_ms() && terms.valid_until_ms() > now.value) {
        return kPass;
    }
    return refuse(Code::kGrantTermInvalid,
                  {fact("from", TimeMs{terms.valid_from_ms()}),
                   fact("until", TimeMs{terms.valid_until_ms()}), fact("now", now)});
}

// Actions of the child within the parent's. Granting usage under an operation right needs
// SUBLICENSE in it: the holder licences others, it does not use.
Verdict check_scope(const wire::GrantRight& terms, const wire::GrantRecord& parent) {
    const auto facts = [&] {
        return std::vector{fact("parent_grant", terms.parent()),
                           fact("parent_right", name_of(parent.right())),
                           fact("right", name_of(terms.right()))};
    };
    const bool licence =
        parent.right() == wire::OPERATION_MANAGEMENT && terms.right() == wire::USAGE;
    if (licence || (parent.right() == wire::USAGE && terms.right() == wire::USAGE)) {
        if (!includes(parent.actions(), wire::SUBLICENSE)) {
            return refuse(Code::kGrantorMayNot, facts(),
                          {fact("action_of_parent", name_of(wire::SUBLICENSE))});
        }
    }
    if (licence) {
        return kPass;
    }
    if (terms.right() != parent.right()) {
        return refuse(Code::kDelegationWidened, facts());
    }
    for (const int action : terms.actions()) {
        if (!includes(parent.actions(), action)) {
            return refuse(Code::kDelegationWidened,
                          {fact("parent_grant", terms.parent()),
                           fact("action", name_of(static_cast<wire::Action>(action)))});
        }
    }
    return kPass;
}

Verdict check_depth(const wire::GrantRight& terms, const wire::GrantRecord& parent) {
    const bool licence = parent.right() != terms.right();
    const bool deep_enough = licence ? terms.delegation_depth() <= parent.delegation_depth()
                                     : terms.delegation_depth() < parent.delegation_depth();
    if (deep_enough) {
        return kPass;
    }
    return refuse(Code::kDelegationDepth,
                  {fact("parent_grant", terms.parent()),
                   fact("parent_depth", std::uint64_t{parent.delegation_depth()}),
                   fact("depth", std::uint64_t{terms.delegation_depth()})});
}

Verdict check_within_parent(const wire::GrantRight& terms, const wire::GrantRecord& parent) {
    SANQUAN_TRY_PASS(check_scope(terms, parent));
    SANQUAN_TRY_PASS(check_depth(terms, parent));
    // One right beside others would else shut them all out, and the owner.
    if (terms.exclusive() && !parent.exclusive()) {
        return refuse(Code::kNotExclusive, {fact("parent_grant", terms.parent())});
    }
    if (terms.valid_from_ms() < parent.valid_from_ms() ||
        terms.valid_until_ms() > parent.valid_until_ms()) {
        return refuse(Code::kTermWidened,
                      {fact("from", TimeMs{terms.valid_from_ms()}),
                       fact("until", TimeMs{terms.valid_until_ms()})},
                      {fact("not_before", TimeMs{parent.valid_from_ms()}),
                       fact("not_after", TimeMs{parent.valid_until_ms()})});
    }
    if (within(terms.constraints(), parent.constraints()) == Truth::kTrue) {
        return kPass;
    }
    std::vector<Fact> needed;
    for (const wire::Constraint& constraint : parent.constraints()) {
        needed.push_back(fact("within", to_text(constraint)));
    }
    return refuse(Code::kConstraintWidened, {fact("parent_grant", terms.parent())},
                  std::move(needed));
}

Verdict check_delegate(const GrantRequest& request, const Context& context, const ReadView& view) {
    const wire::GrantRight& terms = request.terms;
    SANQUAN_TRY_PASS(require_grant(view, terms.parent()));
    const auto record = peek_existing<tables::Grant>(view, terms.parent());
    const wire::GrantRecord& parent = *record;
    if (parent.asset() != terms.asset() && may_learn_asset(context, parent, request.grantor)) {
        return refuse(Code::kGrantOtherAsset,
                      {fact("parent_grant", terms.parent()), fact("asset", parent.asset())});
    }
    if (parent.holder() != request.grantor) {
        return refuse(Code::kNotGrantHolder, {fact("organisation", request.grantor)},
                      {fact("organisation", "the parent grant's holder")});
    }
    SANQUAN_TRY_PASS(grant_live(view, context, terms.parent()));
    SANQUAN_TRY_PASS(check_within_parent(terms, parent));
    if (!request.order.empty()) {
        SANQUAN_TRY_PASS(require_uses_left(terms, view));
    } else {  // the market asks for itself: tradable()
        SANQUAN_TRY_PASS(sources_granted(view, context, terms.asset()));
    }
    // An order was judged before its delivery, which a level that rose since does not undo.
    return terms.right() == wire::USAGE && request.order.empty()
               ? may_act_under(view, context, terms.parent(), request.grantor, terms.asset(),
                               wire::SUBLICENSE)
               : kPass;
}

// Nothing made from an input outlasts the grant that the input was used under.
Verdict check_source_terms(const wire::GrantRight& terms, const Inputs& inputs,
                           const Context& context, const ReadView& view) {
    SANQUAN_TRY_PASS(sources_granted(view, context, inputs));
    const auto sources = sources_of(view, inputs);
    for (const wire::AggregationInput& source : *sources) {
        const std::uint64_t until = chain_end_ms(source_chain(view, source.grant()));
        if (terms.valid_until_ms() > until) {
            return refuse(Code::kTermWidened,
                          {fact("input", source.asset()), fact("grant", source.grant()),
                           fact("until", TimeMs{terms.valid_until_ms()})},
                          {fact("not_after", TimeMs{until})});
        }
    }
    return kPass;
}

// The licence of a derived asset binds its owner too: it lies within that of every source.
Verdict check_sources(const wire::GrantRight& terms, const Context& context, const ReadView& view) {
    const auto derivation = peek<tables::Derivation>(view, terms.asset());
    if (!derivation) {
        return kPass;
    }
    SANQUAN_TRY_PASS(check_source_terms(terms, derivation->inputs(), context, view));
    if (within(terms.constraints(), derivation->constraints()) == Truth::kTrue) {
        return kPass;
    }
    std::vector<Fact> needed;
    for (const wire::Constraint& constraint : derivation->constraints()) {
        needed.push_back(fact("within", to_text(constraint)));
    }
    return refuse(Code::kOutputLicenceWidened, {fact("asset", terms.asset())}, std::move(needed));
}

Verdict check_owner(const GrantRequest& request, const Context& context, const ReadView& view) {
    SANQUAN_TRY_PASS(
        owner_may(view, context, request.grantor, request.terms.asset(), wire::AUTHORISE));
    SANQUAN_TRY_PASS(
        require_owner_signatures(view, context, load_asset(view, request.terms.asset())));
    if (request.terms.delegation_depth() > limits::kDelegationDepthMax) {
        return refuse(Code::kDelegationDepth,
                      {fact("depth", std::uint64_t{request.terms.delegation_depth()})},
                      {fact("at_most", std::uint64_t{limits::kDelegationDepthMax})});
    }
    return check_sources(request.terms, context, view);
}

// In a franchised sector the owner's operation grants go to the platform company and end with its
// franchise.
Verdict check_franchise(const wire::GrantRight& terms, const Context& context,
                        const ReadView& view) {
    if (terms.right() != wire::OPERATION_MANAGEMENT || !terms.parent().empty()) {
        return kPass;
    }
    const auto franchise = exclusive_franchise(view, context, sector_of(terms.asset()));
    if (!franchise) {
        return kPass;
    }
    if (franchise->record.platform() != terms.holder()) {
        return refuse(Code::kFranchiseRequired,
                      {fact("holder", terms.holder()), fact("sector", sector_of(terms.asset())),
                       fact("franchise", franchise->id)},
                      {fact("holder", franchise->record.platform())});
    }
    if (terms.valid_until_ms() > franchise->record.valid_until_ms()) {
        return refuse(Code::kFranchiseOutlived, {fact("until", TimeMs{terms.valid_until_ms()})},
                      {fact("not_after", TimeMs{franchise->record.valid_until_ms()})});
    }
    return kPass;
}

// A licence that asks for money sells the use: as in the market, the asset is reviewed, its level
// allows it, and nobody sells in the sector of an exclusive franchise but who holds that.
// From rules version 4 on, the gate asks this.
Verdict check_paid_usage(const GrantRequest& request, const Context& context,
                         const ReadView& view) {
    const wire::GrantRight& terms = request.terms;
    if (context.has(Change::kGateDecidesGiving) || terms.right() != wire::USAGE ||
        !has_operand(terms.constraints(), "payAmount")) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_franchise(view, context, sector_of(terms.asset()), request.grantor));
    SANQUAN_TRY_PASS(require_no_judge(view, context, terms.asset(), request.grantor));
    return tradable(view, context, terms.asset(), named_purposes(terms.constraints()));
}

// What was delivered is as good as granted: a licence. A buyer could else keep a delivery from being settled, by a right
// that it gives to a friend or buys beside it.
Verdict check_deliveries(const wire::GrantRight& terms, const ReadView& view) {
    const auto index = peek<tables::Grants>(view, terms.asset());
    if (terms.right() != wire::USAGE || !index) {
        return kPass;
    }
    const std::uint64_t in_the_way =
        terms.exclusive() ? index->open_deliveries() : index->open_exclusive_deliveries();
    return in_the_way == 0 ? kPass
                           : refuse(Code::kExclusiveClash, {fact("open_deliveries", in_the_way)},
                                    {fact("open_deliveries", std::uint64_t{0})});
}

// Nothing that ended can come back, so it need not stand in the lists that are read.
bool is_over(const ReadView& view, const Context& context, const std::string& id) {
    return effective_term(view, id).until <= context.time.value &&
           running_term(view, context, id).until <= context.time.value;
}

// A licence from an order is always used by citing it, so no rule needs it in the holder's list.
bool needs_no_place(const ReadView& view, const Context& context, const std::string& id) {
    return context.has(Change::kLicencesUnlimited) && !peek_term(view, id)->order().empty();
}

// Holders are not asked, so those who pass rights on leave room for what an owner grants, and an owner for what a buyer pays
// for: nobody is kept from the latter by a heap of the former.
Verdict check_holder_room(const GrantRequest& request, const Context& context,
                          const ReadView& view) {
    const wire::GrantRight& terms = request.terms;
    if (!request.order.empty() && context.has(Change::kLicencesUnlimited)) {
        return kPass;
    }
    const int quarters = !request.order.empty() ? 4 : terms.parent().empty() ? 3 : 2;
    const int most = static_cast<int>(limits::kHolderGrantsMax) * quarters / 4;
    const auto held = peek<tables::Right>(view, terms.asset(), terms.holder());
    if (!held || held->grants_size() < most) {
        return kPass;
    }
    const auto live =
        std::count_if(held->grants().begin(), held->grants().end(), [&](const auto& id) {
            return !needs_no_place(view, context, id) && !is_over(view, context, id);
        });
    return live < most ? kPass
                       : refuse(Code::kHolderGrantLimit, {fact("holder", terms.holder())},
                                {fact("live_grants_below", static_cast<std::uint64_t>(most))});
}

void remove_over(google::protobuf::RepeatedPtrField<std::string>& ids, const Context& context,
                 const ReadView& view) {
    ids.erase(std::remove_if(ids.begin(), ids.end(),
                             [&](const auto& id) { return is_over(view, context, id); }),
              ids.end());
}

void add_to_holder(const wire::GrantRight& terms, const std::string& id, const Context& context,
                   Overlay& overlay) {
    const Bytes key = keys::right(terms.asset(), terms.holder());
    auto held = take<wire::HolderRecord>(overlay, key);
    if (held.grants_size() >= static_cast<int>(limits::kHolderGrantsMax)) {
        remove_over(*held.mutable_grants(), context, overlay);
    }
    if (held.grants_size() >= static_cast<int>(limits::kHolderGrantsMax)) {
        const auto oldest = std::find_if(
            held.grants().begin(), held.grants().end(),
            [&](const std::string& one) { return needs_no_place(overlay, context, one); });
        if (oldest != held.grants().end()) {
            held.mutable_grants()->erase(oldest);
        }
    }
    // A buyer that filled its list between a delivery and the settlement finds the licence in the order and among the
    // asset's grants: else it would keep the seller from the money.
    if (held.grants_size() < static_cast<int>(limits::kHolderGrantsMax)) {
        held.add_grants(id);
    }
    store(overlay, key, held);
}

// Lies within a grant of its own right that is not exclusive: whatever clashes with it clashes with that one.
bool is_covered(const wire::GrantRight& terms, const ReadView& view) {
    if (terms.parent().empty()) {
        return false;
    }
    const auto parent = peek_term(view, terms.parent());
    return parent->right() == terms.right() && !parent->exclusive();
}

void add_to_index(const GrantRequest& request, const std::string& id, const Context& context,
                  Overlay& overlay) {
    const wire::GrantRight& terms = request.terms;
    const Bytes key = keys::grants(terms.asset());
    auto index = take<wire::GrantIndexRecord>(overlay, key);
    if (index.grants_size() >= static_cast<int>(limits::kGrantsPerPage)) {
        wire::GrantIndexRecord page;
        page.mutable_grants()->Swap(index.mutable_grants());
        page.set_page_operation_until_ms(index.page_operation_until_ms());
        page.set_page_usage_until_ms(index.page_usage_until_ms());
        page.set_operation_page(index.operation_page());
        page.set_usage_page(index.usage_page());
        index.clear_page_operation_until_ms();
        index.clear_page_usage_until_ms();
        index.set_full_pages(index.full_pages() + 1);
        if (page.page_operation_until_ms() > 0) {
            index.set_operation_page(index.full_pages());
        }
        if (page.page_usage_until_ms() > 0) {
            index.set_usage_page(index.full_pages());
        }
        store(overlay, keys::grants(terms.asset(), index.full_pages()), page);
    }
    index.add_grants(id);
    const std::uint64_t until = is_covered(terms, overlay) ? 0 : terms.valid_until_ms();
    if (terms.right() == wire::OPERATION_MANAGEMENT) {
        index.set_operation_until_ms(std::max(index.operation_until_ms(), until));
        index.set_page_operation_until_ms(std::max(index.page_operation_until_ms(), until));
    } else {
        index.set_usage_until_ms(std::max(index.usage_until_ms(), until));
        index.set_page_usage_until_ms(std::max(index.page_usage_until_ms(), until));
    }
    // What was given away binds no owner.
    if (!request.order.empty() &&
        is_paid(overlay, context, *peek_existing<tables::Order>(overlay, request.order))) {
        index.set_sold_until_ms(std::max(index.sold_until_ms(), terms.valid_until_ms()));
    }
    if (terms.exclusive()) {
        remove_over(*index.mutable_exclusive(), context, overlay);
        index.add_exclusive(id);
    }
    store_shared(overlay, key, std::move(index));
}

std::string franchise_of(const GrantRequest& request, const Context& context,
                         const ReadView& view) {
    if (request.terms.right() != wire::OPERATION_MANAGEMENT) {
        return {};
    }
    const auto franchise = exclusive_franchise(view, context, sector_of(request.terms.asset()));
    return franchise ? franchise->id : std::string();
}

// Without the constraints, which decide nothing about a grant's place among the others.
wire::GrantRight place_of(const wire::GrantRecord& grant) {
    wire::GrantRight terms;
    terms.set_asset(grant.asset());
    terms.set_holder(grant.holder());
    terms.set_right(grant.right());
    *terms.mutable_actions() = grant.actions();
    terms.set_exclusive(grant.exclusive());
    terms.set_valid_until_ms(grant.valid_until_ms());
    terms.set_parent(grant.parent());
    return terms;
}

}  // namespace

Verdict preflight_grant(const wire::GrantRight& terms, const Context& context) {
    if (terms.right() == wire::OWNERSHIP) {
        return refuse(Code::kRightNotGrantable, {fact("right", name_of(terms.right()))});
    }
    if (terms.right() != wire::OPERATION_MANAGEMENT && terms.right() != wire::USAGE) {
        return refuse(Code::kBadChoice, {fact("field", "right")});
    }
    SANQUAN_TRY_PASS(check_actions(terms, context));
    SANQUAN_TRY_PASS(check_term(terms, context.time));
    return check_constraints(terms.constraints());
}

Verdict check_grant(const GrantRequest& request, const Context& context, const ReadView& view) {
    const wire::GrantRight& terms = request.terms;
    SANQUAN_TRY_PASS(certified(view, context, terms.asset()));
    SANQUAN_TRY_PASS(require_registered(view, terms.holder()));
    const auto term_max = parameter(view, context, Parameter::kGrantTermMsMax);
    if (terms.valid_from_ms() >= terms.valid_until_ms() ||
        terms.valid_until_ms() - terms.valid_from_ms() > term_max) {
        return refuse(Code::kGrantTermInvalid, {fact("until", TimeMs{terms.valid_until_ms()})},
                      {parameter_fact(view, context, Parameter::kGrantTermMsMax)});
    }
    if (!terms.parent().empty() && terms.holder() == request.grantor) {
        return refuse(Code::kHolderIsGrantor, {fact("holder", terms.holder())});
    }
    SANQUAN_TRY_PASS(terms.parent().empty() ? check_owner(request, context, view)
                                            : check_delegate(request, context, view));
    SANQUAN_TRY_PASS(check_channel_of_grant(view, context, terms, request.grantor));
    if (request.order.empty()) {
        SANQUAN_TRY_PASS(check_paid_usage(request, context, view));
        SANQUAN_TRY_PASS(check_revenue_terms(terms, context, view));
        if (terms.right() == wire::USAGE) {
            SANQUAN_TRY_PASS(may_reach(view, context, terms.asset(), terms.holder()));
        }
    }
    SANQUAN_TRY_PASS(check_franchise(terms, context, view));
    SANQUAN_TRY_PASS(check_holder_room(request, context, view));
    SANQUAN_TRY_PASS(check_deliveries(terms, view));
    const TimeMs begins = request.order.empty()
                              ? std::max(context.time, TimeMs{terms.valid_from_ms()})
                              : std::max(context.time, request.not_before);
    SANQUAN_TRY_PASS(check_exclusive_clash(terms, begins, context, view));
    return require_new_grant(context, view, request.ordinal);
}

Verdict require_new_grant(const Context& context, const ReadView& view, std::uint32_t ordinal) {
    return require_new(view, keys::grant(make_id(kGrantPrefix, context, ordinal)));
}

std::string write_grant(const GrantRequest& request, const Context& context, Overlay& overlay) {
    const wire::GrantRight& terms = request.terms;
    std::string id = make_id(kGrantPrefix, context, request.ordinal);
    note_grant(overlay, context, terms);
    wire::GrantRecord grant;
    grant.set_asset(terms.asset());
    grant.set_grantor(request.grantor);
    grant.set_holder(terms.holder());
    grant.set_right(terms.right());
    *grant.mutable_actions() = terms.actions();
    grant.set_exclusive(terms.exclusive());
    grant.set_valid_from_ms(terms.valid_from_ms());
    grant.set_valid_until_ms(terms.valid_until_ms());
    grant.set_parent(terms.parent());
    grant.set_delegation_depth(terms.delegation_depth());
    *grant.mutable_constraints() = terms.constraints();
    grant.set_franchise(franchise_of(request, context, overlay));
    grant.set_granted_ms(context.time.value);
    grant.set_order(std::string(request.order));
    store_shared(overlay, keys::grant(id), std::move(grant));
    write_revenue_terms(terms, id, context, overlay);
    if (terms.right() == wire::USAGE && has_operand(terms.constraints(), "payAmount")) {
        note_offer(overlay, context, terms.asset(), request.grantor,
                   TimeMs{terms.valid_until_ms()});
    }
    add_to_holder(terms, id, context, overlay);
    add_to_index(request, id, context, overlay);
    return id;
}

Verdict check_place_still_free(const std::string& id, const Context& context,
                               const ReadView& view) {
    const wire::GrantRecord grant = *peek_term(view, id);
    // A new exclusive grant drops those that are over from the list, so the list no longer shows every clash.
    const auto index = peek_existing<tables::Grants>(view, grant.asset());
    for (const std::string& other : index->exclusive()) {
        if (other != id && peek_term(view, other)->granted_ms() >= grant.revoked_ms()) {
            return refuse(Code::kExclusiveClash, {fact("grant", other), fact("exclusive", "yes")},
                          {fact("operation", "grant_right")});
        }
    }
    SANQUAN_TRY_PASS(check_deliveries(place_of(grant), view));
    const TimeMs since{std::max(grant.revoked_ms(), grant.valid_from_ms())};
    return check_exclusive_clash(place_of(grant), since, context, view);
}

void restore_grant(const std::string& id, const Context& context, Overlay& overlay) {
    auto grant = load_existing<wire::GrantRecord>(overlay, keys::grant(id));
    note_grant(overlay, context, place_of(grant));
    grant.clear_revoked_ms();
    grant.clear_revoked_by();
    store(overlay, keys::grant(id), grant);
    const auto held = or_blank(peek<tables::Right>(overlay, grant.asset(), grant.holder()));
    if (std::ranges::count(held->grants(), id) == 0) {
        add_to_holder(place_of(grant), id, context, overlay);
    }
}

}  // namespace sanquan::contracts
