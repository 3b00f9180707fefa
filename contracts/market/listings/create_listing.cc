// CreateListing 挂牌: the holder of the rights to list and price offers usage rights on an asset, with the whole split of
// the revenue fixed beforehand. The listing waits for the exchange's compliance check.
#include <algorithm>
#include <map>
#include <set>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/listings/call_offer.h"
#include "contracts/market/listings/fair_split.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/listings/sealed_offer.h"
#include "contracts/market/market_gate.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/order_terms.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/api_routes.h"
#include "contracts/policy/provision.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/offers.h"
#include "contracts/rights/revenue/minimum_call_price.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "contracts/rights/sources.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr int kSharesMax = 32;
constexpr int kPurposesMax = 32;

// Waterfall order, each payee once per part, sum 10,000.
Verdict check_split(const wire::CreateListing& listing) {
    std::uint64_t sum = 0;
    int previous_part = wire::TAX;
    std::set<std::pair<int, std::string>> seen;
    for (const auto& share : listing.split()) {
        if (share.part() < previous_part || share.part() > wire::OWNER ||
            share.basis_points() == 0 ||
            !seen.insert({share.part(), share.organisation()}).second) {
            return refuse(Code::kSplitOrder, {{"payee", share.organisation()}});
        }
        previous_part = share.part();
        sum += share.basis_points();
    }
    if (sum != kBasisPointsWhole || listing.split_size() > kSharesMax) {
        return refuse(Code::kBadShares, {{"split.sum", std::to_string(sum)}},
                      {{"split.sum", "10000"}});
    }
    return kPass;
}

// A listing without a price has a split if it earns a share of revenue, and may have one if it charges for calls or uses.
bool splits_later_payments(const wire::CreateListing& listing, const Context& context) {
    if (listing.mode() == wire::COOPERATION_MODE) {
        return context.has(Change::kAgreements);
    }
    return context.has(Change::kFeesFollowListedSplit) && listing.mode() == wire::AUTHORISE_MODE &&
           !listing.split().empty() && charges_by_use(listing);
}

bool holds_provider_role(const ReadView& view, const Context& context, const std::string& payee) {
    for (int kind = wire::COLLECTION; kind <= wire::SECURITY; ++kind) {
        if (holds_role(view, context, payee, wire::SERVICE_PROVIDER,
                       keys::word(static_cast<wire::ProviderKind>(kind)))) {
            return true;
        }
    }
    return false;
}

bool payee_fits(const ReadView& view, const wire::SplitShare& share, const Context& context,
                const wire::CreateListing& listing,
                const std::map<std::string, std::uint64_t>& owners) {
    const auto& payee = share.organisation();
    switch (share.part()) {
        case wire::TAX: {
            const auto record = peek<tables::Organisation>(view, payee);
            return record && record->kind() == wire::GOVERNMENT_BODY;
        }
        case wire::EXCHANGE_FEE:
            return payee == listing.exchange();
        case wire::SERVICE_FEE:
            // A provider is no party to the deal (row 54).
            return payee != context.sender && !owners.contains(payee) &&
                   holds_provider_role(view, context, payee);
        case wire::OPERATOR:
            return payee == context.sender;
        case wire::OWNER:
            return owners.contains(payee);
        case wire::SPLIT_PART_UNSPECIFIED:
        case wire::SplitPart_INT_MIN_SENTINEL_DO_NOT_USE_:
        case wire::SplitPart_INT_MAX_SENTINEL_DO_NOT_USE_:
            break;
    }
    return false;
}

Verdict wrong_payee(const wire::SplitShare& share) {
    return refuse(Code::kSplitPayee,
                  {{"part", wire::SplitPart_Name(share.part())}, {"payee", share.organisation()}});
}

Verdict check_payees(const ReadView& view, const Context& context,
                     const wire::CreateListing& listing) {
    const auto owners = owners_with_sources(view, listing.asset());
    for (const auto& share : listing.split()) {
        if (!payee_fits(view, share, context, listing, owners)) {
            return wrong_payee(share);
        }
    }
    return check_owners_paid(view, context, listing, context.sender);
}

// An exchange pays the seller in data, which no split can divide, so the owners must agree to it.
Verdict check_owners_allow_exchange(const ReadView& view, const Context& context,
                                    const wire::CreateListing& listing) {
    if (listing.mode() == wire::EXCHANGE_MODE) {
        for (const RoyaltySource& source :
             royalty_sources_of(view, listing.asset(), listing.grant())) {
            SANQUAN_TRY_PASS(require_owner_signatures(view, context, *source.record));
        }
    }
    return kPass;
}

}  // namespace

Verdict check_owners_paid(const ReadView& view, const Context& context,
                          const wire::CreateListing& listing, const std::string& seller) {
    const auto owners = owners_with_sources(view, listing.asset());
    std::set<std::string> paid;
    std::uint64_t to_others = 0;
    for (const auto& share : listing.split()) {
        if (share.part() != wire::OWNER) {
            continue;
        }
        if (!owners.contains(share.organisation())) {
            return wrong_payee(share);
        }
        paid.insert(share.organisation());
        to_others += share.organisation() == seller ? 0 : share.basis_points();
    }
    for (const auto& [owner, basis_points] : owners) {
        // An owner who sells itself is paid as the operator.
        if (!paid.contains(owner) && owner != seller) {
            return refuse(Code::kNoOwnerShare, {{"owner", owner}},
                          {{"split", "a share for " + owner}});
        }
    }
    // Whoever operates writes the split, so the rule says what it must leave to the others who own the
    // data; what it takes itself is not theirs, whatever it is called.
    const bool has_others = owners.size() > owners.count(seller);
    return !has_others || to_others >= parameter(view, context, Parameter::kOwnersShareMin)
               ? kPass
               : refuse(Code::kNoOwnerShare, {fact("basis_points_of_other_owners", to_others)},
                        {parameter_fact(view, context, Parameter::kOwnersShareMin)});
}

Verdict CreateListingContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    const bool trade = operation.mode() == wire::TRADE_MODE;
    if (operation.mode() == wire::AGREEMENT_MODE_UNSPECIFIED || trade != operation.has_price()) {
        return refuse(Code::kModePrice, {{"mode", wire::AgreementMode_Name(operation.mode())}});
    }
    if (trade) {
        SANQUAN_TRY_PASS(check_price(operation.price()));
        SANQUAN_TRY_PASS(check_split(operation));
    } else if (splits_later_payments(operation, context)) {
        SANQUAN_TRY_PASS(check_split(operation));
    } else if (operation.mode() != wire::AUTHORISE_MODE &&
               (!context.has(Change::kAgreements) || operation.mode() != wire::EXCHANGE_MODE)) {
        return refuse(Code::kUnsupported,
                      {fact("mode", static_cast<std::uint64_t>(operation.mode()))},
                      {fact("mode", "AUTHORISE_MODE or TRADE_MODE")});
    } else if (operation.split_size() != 0) {
        return refuse(Code::kModePrice, {{"split", "only a trade has one"}});
    }
    // A licence from the market is for use: its buyer passes nothing on (usage_terms).
    const bool actions_ok = operation.actions_size() == 1 && operation.actions(0) == wire::USE;
    if (!actions_ok || operation.purposes_size() > kPurposesMax ||
        operation.licence_term_ms() == 0 || operation.valid_until_ms() <= context.time.value) {
        return refuse(Code::kListingTerms, {{"block_time_ms", std::to_string(context.time.value)}},
                      {{"actions", "USE"},
                       {"licence_term_ms", "above 0"},
                       {"valid_until_ms", "ahead of the block time"}});
    }
    for (const auto& purpose : operation.purposes()) {
        SANQUAN_TRY_PASS(check_reference(purpose));
    }
    SANQUAN_TRY_PASS(check_constraints(operation.constraints()));
    SANQUAN_TRY_PASS(check_sealed_only(operation, context));
    SANQUAN_TRY_PASS(preflight_plan(operation));
    return check_call_offer(operation);
}

Verdict CreateListingContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& operation = stage.operation;
    const auto& context = stage.context;
    SANQUAN_TRY_PASS(require_unused_reference(view, context, "listing", operation.reference()));
    SANQUAN_TRY_PASS(may_list(view, context, operation));
    const auto asset = peek<tables::Asset>(view, operation.asset());
    if (!holds_role(view, context, operation.exchange(), wire::EXCHANGE)) {
        return refuse(Code::kNotTheExchange, {fact("exchange", operation.exchange())},
                      {fact("exchange", "an organisation with the role exchange")});
    }
    SANQUAN_TRY_PASS(require_impartial_exchange(view, operation, context.sender));
    if (asset->access() == wire::NON_PUBLIC && operation.mode() == wire::AUTHORISE_MODE) {
        return refuse(Code::kRestrictedPublication, {{"asset.access", "NON_PUBLIC"}});
    }
    if (operation.split_size() != 0) {
        SANQUAN_TRY_PASS(check_payees(view, context, operation));
    }
    if (asset->derived() && context.has(Change::kEntrusting)) {
        for (const wire::AggregationInput& source : sources_of_asset(view, operation.asset())) {
            SANQUAN_TRY_PASS(require_present_entrusting(view, context, source));
        }
    }
    SANQUAN_TRY_PASS(check_fair_split(view, context, operation, context.sender, operation.price()));
    if (operation.has_calls()) {
        SANQUAN_TRY_PASS(require_stated_routes(view, context, operation));
        wire::ListingRecord listing;
        *listing.mutable_terms() = operation;
        SANQUAN_TRY_PASS(
            require_minimum_call_price(view, listing, operation.calls(), operation.price()));
    }
    if (operation.has_calls() || operation.sealed_only()) {
        SANQUAN_TRY_PASS(require_no_host(view, context.sender));
    }
    SANQUAN_TRY_PASS(check_owners_allow_exchange(view, context, operation));
    SANQUAN_TRY_PASS(check_plan(view, context, operation));
    return require_new(view, keys::listing(make_id("L", context)));
}

Outcome CreateListingContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& operation = stage.operation;
    wire::ListingRecord listing;
    listing.set_id(make_id("L", stage.context));
    listing.set_seller(stage.context.sender);
    listing.set_status(wire::COMPLIANCE_CHECK);
    *listing.mutable_terms() = operation;
    listing.set_sector(std::string(sector_of(operation.asset())));
    listing.set_created_ms(stage.context.time.value);
    store_acceptance_limit(overlay, listing);
    store_listing_split(overlay, stage.context, listing);
    store_sealed_only(overlay, listing);
    store_call_offer(overlay, listing);
    store_plan(overlay, listing);
    store(overlay, keys::listing(listing.id()), listing);
    note_offer(overlay, stage.context, operation.asset(), listing.seller(),
               TimeMs{operation.valid_until_ms()});
    use_reference(overlay, stage.context, "listing", operation.reference(), listing.id());
    return {listing.id(), {{"asset", operation.asset()}, {"status", "COMPLIANCE_CHECK"}}};
}

}  // namespace sanquan::contracts
