// ShareRevenue 收益分成: the holder of a cooperation's licence declares revenue and pays the agreed share, rounded up.
// The last accounts may come after the agreement has ended.
#include <cstddef>
#include <vector>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/earlier_rules/agreements/before_4_revenue.h"
#include "contracts/money/balances.h"
#include "contracts/policy/requirements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/revenue/former_owners.h"
#include "contracts/rights/revenue/split.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: the payees in one record. The listings' splits name at most 128, and the other entries are
// for later owners.
constexpr int kAgreementEntriesMax = 256;

Found<std::vector<Portion>> revenue_portions(const wire::AgreedLicence& licence,
                                             const Context& context, const ReadView& view) {
    if (!context.has(Change::kPromisedSharesPaid)) {
        return revenue_portions_before_4(licence, context, view);
    }
    const wire::CreateListing terms = find_listing(view, licence.listing()).record.terms();
    const Earning listed{terms.asset(), terms.grant(), licence.seller(), terms.split()};
    const Earning earning =
        has_former_seller(view, licence.grant()) ? passed_to_owners(listed) : listed;
    const auto sources = royalty_sources_of(view, earning.asset, earning.grant);
    wire::Split split = split_of(view, context, earning, sources);
    spread_among_owners(split);
    return {portions_in(split.shares(), split.seller()),
            check_earning(view, context, earning, sources, Amount())};
}

struct RevenuePayment {
    wire::Money share;
    std::vector<Portion> portions;
    std::vector<Amount> parts;
};

// Works out the payment and enters it in `agreement`.
Verdict book_revenue(const wire::Money& revenue, const Context& context, const ReadView& view,
                     wire::AgreementRecord& agreement, RevenuePayment& payment) {
    const wire::AgreedLicence& licence = *cooperation_of(agreement);
    const Amount share = amount_of(revenue).share_rounded_up(licence.revenue_basis_points());
    const auto [portions, verdict] = revenue_portions(licence, context, view);
    SANQUAN_TRY_PASS(verdict);
    SANQUAN_TRY_PASS(require_every_owner_paid(share, portions));
    payment = {make_money(revenue.currency(), share), portions, divide_price(share, portions)};
    for (std::size_t i = 0; i < portions.size(); ++i) {
        auto& entry =
            entry_between(agreement, licence.holder(), portions[i].payee, revenue.currency());
        SANQUAN_TRY_PASS(add_to_total(*entry.mutable_paid(), payment.parts[i]));
        if (agreement.entries_size() > kAgreementEntriesMax) {
            return refuse(Code::kTooLong, {fact("field", "entries")},
                          {fact("at_most", std::uint64_t{kAgreementEntriesMax})});
        }
    }
    agreement.mutable_shared()->set_currency(revenue.currency());
    return add_to_total(*agreement.mutable_shared(), share);
}

}  // namespace

Verdict ShareRevenueContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_price(operation.revenue()));
    return check_digest("evidence", operation.evidence());
}

Verdict ShareRevenueContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(require_unused_reference(view, context, "revenue", operation.reference()));
    auto [agreement, verdict] = find_agreement(view, operation.agreement());
    SANQUAN_TRY_PASS(verdict);
    const wire::AgreedLicence* licence = cooperation_of(agreement);
    if (licence == nullptr || licence->holder() != context.sender) {
        return require_agreement_actor(context, /*is_entitled=*/false,
                                       "the party that owes a share of revenue");
    }
    SANQUAN_TRY_PASS(require_agreement_status(
        agreement, context.time,
        {wire::AGREEMENT_IN_FORCE, wire::AGREEMENT_SUSPENDED, wire::AGREEMENT_EXPIRED,
         wire::AGREEMENT_RETIRED, wire::AGREEMENT_TERMINATED_BY_NOTICE,
         wire::AGREEMENT_TERMINATED_FOR_BREACH}));
    SANQUAN_TRY_PASS(require_not_frozen(view, context, keys::asset(licence->asset())));
    SANQUAN_TRY_PASS(require_no_judge(view, context, licence->asset(), licence->seller()));
    const auto& currency = operation.revenue().currency();
    if (agreement.has_shared() && agreement.shared().currency() != currency) {
        return refuse(Code::kBadChoice, {fact("currency", currency)},
                      {fact("currency", agreement.shared().currency())});
    }
    RevenuePayment payment;
    SANQUAN_TRY_PASS(book_revenue(operation.revenue(), context, view, agreement, payment));
    // The total so far is the licence's price. Otherwise a cooperation would escape every fee ceiling.
    wire::Operation order;
    order.mutable_place_order()->set_listing(licence->listing());
    *order.mutable_place_order()->mutable_price() = agreement.shared();
    SANQUAN_TRY_PASS(check_requirements(order, licence->order(), context, view));
    return require_funds(view, context.sender, payment.share);
}

Outcome ShareRevenueContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    auto agreement = find_agreement(overlay, operation.agreement()).record;
    RevenuePayment payment;
    const Verdict booked = book_revenue(operation.revenue(), context, overlay, agreement, payment);
    SANQUAN_ASSERT(booked.passed());
    debit(overlay, context.sender, payment.share);
    for (std::size_t i = 0; i < payment.parts.size(); ++i) {
        credit(overlay, payment.portions[i].payee, payment.share.currency(), payment.parts[i]);
    }
    use_reference(overlay, context, "revenue", operation.reference(), agreement.id());
    Outcome outcome = store_agreement(overlay, agreement, context.time);
    outcome.facts.push_back(fact("paid", price_text(payment.share)));
    return outcome;
}

}  // namespace sanquan::contracts
