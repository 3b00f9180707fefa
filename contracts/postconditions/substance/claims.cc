// Who may claim under a liability cover: the insured, and those who bought from it.
#include <algorithm>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/policy/statements.h"
#include "contracts/policy/subjects.h"
#include "contracts/postconditions/substance/substance.h"

namespace sanquan::contracts::substance {
namespace {

// BOUND: all claims against one seller share a list, which its buyers must not fill.
constexpr std::uint64_t kOpenClaimsOfBuyerMax = 2;

// Anybody can order from a free listing, so neither such an order nor its licence gives standing.
bool was_chosen_or_paid(const ReadView& view, const std::string& deal) {
    if (kind_of_key(deal) == "grant") {
        return peek_existing<wire::GrantRecord>(view, deal)->order().empty();
    }
    const auto order = peek_existing<wire::OrderRecord>(view, deal);
    // A sealed copy without its key is not a delivery.
    const auto seal = find_seal(view, order->id());
    return !amount_of(order->price()).is_zero() && !order->delivered().empty() &&
           (!seal || !seal->key().empty());
}

Verdict check_open_claims(const WriteSet& writes, const wire::StatementRecord& claim) {
    const auto open = live_statements(writes.before(), writes.context.time,
                                      {claim.terms().form(), claim.terms().subject()});
    const auto own = static_cast<std::uint64_t>(
        std::ranges::count(open, claim.signer(), &wire::StatementMark::signer));
    return own < kOpenClaimsOfBuyerMax
               ? kPass
               : refuse(Code::kStatementsFull, {fact("form", claim.terms().form())},
                        {fact("at_most", kOpenClaimsOfBuyerMax)});
}

}  // namespace

Verdict check_insurance_claim(WriteSet& writes, const wire::StatementRecord& claim) {
    const ReadView& view = writes.overlay;
    const std::string insured = find_subject(view, claim.terms().subject())->organisation;
    const bool is_insured = claim.signer() == insured;
    const auto without_standing = [&] {
        return refuse(Code::kClaimWithoutStanding, {fact("sender", claim.signer())},
                      {fact("seller", insured), fact("buyer", claim.signer())});
    };
    bool has_standing = false;
    for (const wire::Fact& value : claim.terms().values()) {
        if (value.name() != "order" && value.name() != "grant") {
            continue;
        }
        const StatementSubject deal = *find_subject(view, value.value());
        if (!is_insured) {
            has_standing = deal.seller == insured && deal.buyer == claim.signer() &&
                           was_chosen_or_paid(view, value.value());
            if (!has_standing) {
                return without_standing();
            }
        } else if (deal.seller != insured && policy_applies(view, writes.context.height)) {
            return refuse(Code::kCitationUnrelated, {fact("field", value.name())},
                          {fact("seller", insured)});
        }
    }
    if (is_insured) {
        return kPass;
    }
    return has_standing ? check_open_claims(writes, claim) : without_standing();
}

}  // namespace sanquan::contracts::substance
