// Which edition is meant, and may anybody have it?
#include "contracts/access/questions.h"
#include "contracts/assets/edition_log.h"
#include "contracts/core/explain.h"
#include "contracts/gate/gate.h"
#include "contracts/market/delivery/included_editions.h"
#include "contracts/market/market_rules.h"
#include "contracts/policy/provision.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/grants/rights_query.h"

namespace sanquan::contracts {
namespace questions {
namespace {

IncludedEditions editions_under(const ReadView& view, const Context& now,
                                const AccessTerms& terms) {
    if (terms.basis == AccessBasis::kGrant) {
        return IncludedEditions::of_grant(view, now, terms.grant);
    }
    return IncludedEditions::all(terms.basis == AccessBasis::kOpen ? now.time : TimeMs{});
}

// If no edition is on sale, this picks that of the present content, whose refusal gives the reason.
std::uint32_t newest_edition(const ReadView& view, const AccessTerms& terms) {
    if (const std::uint32_t number = newest_on_sale(view, terms.asset); number != 0) {
        return number;
    }
    const std::uint32_t present = edition_with(view, terms.asset, terms.fingerprint);
    return present == 0 && edition_count(view, terms.asset) == 1 ? 1 : present;
}

// Buyers keep what they paid for. What is given away can be taken back.
Verdict require_still_provided(const ReadView& view, const Context& now, const AccessTerms& terms) {
    const bool is_provided = terms.basis == AccessBasis::kOpen ||
                             (terms.basis == AccessBasis::kGrant && terms.order.empty() &&
                              approved_way(view, terms.asset) && is_owners_gift(view, terms.grant));
    const auto edition = is_provided && now.has(Change::kProvision)
                             ? find_edition(view, terms.asset, terms.edition)
                             : std::nullopt;
    if (edition && edition->replaced_ms() != 0) {
        return refuse(Code::kEditionReplaced);
    }
    return edition && edition->withdrawn_ms() != 0 ? refuse(Code::kEditionWithdrawn) : kPass;
}

}  // namespace

// Turns the terms to the edition that is asked for.
Verdict choose_edition(const ReadView& view, const Context& now, std::uint32_t number,
                       AccessTerms& terms) {
    if (number == kNewestEdition) {
        number = newest_edition(view, terms);
    }
    if (number == 0) {
        terms.edition = edition_with(view, terms.asset, terms.fingerprint);
        return require_still_provided(view, now, terms);
    }
    SANQUAN_TRY_PASS(require_edition(view, terms.asset, number));
    const wire::EditionRecord edition = *find_edition(view, terms.asset, number);
    terms.edition = number;
    SANQUAN_TRY_PASS(require_still_provided(view, now, terms));
    const auto order =
        terms.basis == AccessBasis::kOrder ? peek_order(view, terms.order).record : nullptr;
    const bool is_unsettled = order && order->status() != wire::SETTLED;
    if (is_unsettled && edition.content() == terms.fingerprint) {
        return kPass;
    }
    if (is_unsettled && !is_open_to_inspection(view, now, *order)) {
        return refuse(Code::kEditionNotIncluded);
    }
    if (edition.content() != terms.fingerprint) {
        terms.fingerprint = edition.content();
        terms.seal = nullptr;
    }
    const IncludedEditions included = is_unsettled ? IncludedEditions::of_order(view, now, *order)
                                                   : editions_under(view, now, terms);
    return included.check(view, edition);
}

}  // namespace questions

Code decide_edition(const ReadView& view, const BlockContext& block,
                    const wire::EditionRecord& edition) {
    const Context now = question_context(block);
    const std::string nobody;
    Verdict verdict = IncludedEditions::all(TimeMs{}).check(view, edition);
    if (verdict.passed() && now.has(Change::kWithdrawalsFollowBytes)) {
        // A withdrawal of consent bars these bytes for ever, so it is named before any stop that may end.
        verdict = require_not_withdrawn(view, now, edition.asset(), edition.content());
    }
    if (verdict.passed() && now.has(Change::kGateDecidesGiving)) {
        verdict = may_give(view, now,
                           {.way = Way::kPaidDownload,
                            .asset = edition.asset(),
                            .seller = nobody,
                            .content = edition.content()});
    }
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

}  // namespace sanquan::contracts
