// RecordUse 使用: the holder states one use or several; every constraint of the grant and of what
// it rests on must hold.
//
// Uses are counted at each grant of the chain that limits them, so ten sublicences of a licence for
// ten uses still allow ten, and at the asset when it was derived for so many; those of a licence that was
// sold were taken from the seller's at the delivery. A refused use changes nothing. What it costs is paid in the same operation (use_payment.h).
#include "contracts/rights/grants/record_use.h"

#include <algorithm>
#include <limits>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/wire_versions.h"
#include "contracts/odrl/odrl.h"
#include "contracts/odrl/odrl_constraint.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/revenue/use_payment.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/base/limits.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

namespace {

// The grant itself counts its uses, and so does each that it rests on and that limits them. Elsewhere
// in the chain no count is in the way: who passed a right on could end it by stating endless uses.
bool is_counted(const wire::RecordUse& operation, const GrantLink& link) {
    return link.id == operation.grant() || has_operand(link.record->constraints(), "count");
}

std::uint64_t used_before(const ReadView& view, const wire::RecordUse& operation,
                          const GrantLink& link) {
    return is_counted(operation, link) ? uses_at(view, link) : 0;
}

Verdict check_count(const wire::RecordUse& operation, const GrantLink& link, std::uint64_t before) {
    const bool paid_each = has_operand(link.record->constraints(), "payAmount");
    if (operation.count() == 0 || (paid_each && operation.count() != 1)) {
        return refuse(Code::kUseCountInvalid, {fact("count", operation.count())},
                      {fact("count", paid_each ? "1" : "1 or more")});
    }
    if (operation.count() > std::numeric_limits<std::uint64_t>::max() - before) {
        return refuse(Code::kUseCountExceeded, {fact("used", before)});
    }
    return kPass;
}

// What was bought for a purpose is used for it: the sale asked for the reviews of no other. Where no
// sale has asked, the use does. `last`: of the counting links, the only one that an order can have made.
Verdict check_purpose(const wire::RecordUse& operation, const Context& context,
                      const ReadView& view, const GrantLink& last) {
    const std::string& order = last.record->order();
    const std::string ordered =
        order.empty() ? std::string()
                      : load_existing<wire::OrderRecord>(view, keys::order(order)).purpose();
    if (ordered.empty()) {
        return ethics_reviewed(view, context, last.record->asset(), operation.purpose());
    }
    const auto relation = odrl::relate(odrl::Operand::kPurpose, operation.purpose(), ordered);
    return relation == odrl::Relation::kSame || relation == odrl::Relation::kInside
               ? kPass
               : refuse(Code::kUsePurpose,
                        {fact("purpose", operation.purpose()), fact("grant", last.id)},
                        {fact("purpose", ordered)});
}

Verdict check_link(const wire::RecordUse& operation, const Context& context, const ReadView& view,
                   const GrantLink& link) {
    const std::uint64_t before = used_before(view, operation, link);
    SANQUAN_TRY_PASS(check_count(operation, link, before));
    UseFacts facts;
    facts.time = context.time;
    facts.count = before + operation.count();
    facts.purpose = operation.purpose();
    facts.recipient = operation.recipient();
    facts.spatial = operation.spatial();
    facts.paid = operation.has_paid() ? &operation.paid() : nullptr;
    Verdict verdict = permits(link.record->constraints(), facts);
    if (verdict.refused()) {
        verdict.refusal().facts.push_back(
            fact(link.id == link.record->asset() ? "asset" : "grant", link.id));
        verdict.refusal().facts.push_back(fact("used_before", before));
    }
    return verdict;
}

std::uint64_t add_use(const wire::RecordUse& operation, const Context& context,
                      const GrantLink& link, Overlay& overlay) {
    const Bytes key = keys::use(link.id);
    auto usage = load<wire::UsageRecord>(overlay, key).value_or(wire::UsageRecord());
    if (usage.first_use_ms() == 0) {
        usage.set_first_use_ms(context.time.value);
    }
    usage.set_count(usage.count() + operation.count());
    usage.set_last_use_ms(context.time.value);
    store(overlay, key, usage);
    return usage.count();
}

// `check_paid` judges the payment, if there is one.
template <typename CheckPaid>
Verdict check_use(const wire::RecordUse& operation, const Context& context, const ReadView& view,
                  const CheckPaid& check_paid) {
    SANQUAN_TRY_PASS(require_grant(view, operation.grant()));
    const auto chain = grant_chain(view, operation.grant());
    SANQUAN_TRY_PASS(may_act_under(view, context, operation.grant(), context.sender,
                                   chain.front().record->asset(), operation.action()));
    SANQUAN_TRY_PASS(check_use_total(operation, chain, context));
    const wire::RecordUse use = per_payee(operation, chain, context);
    const auto links = counting_links(view, chain);
    for (const GrantLink& link : links) {
        SANQUAN_TRY_PASS(check_link(use, context, view, link));
    }
    SANQUAN_TRY_PASS(check_purpose(operation, context, view, links.back()));
    SANQUAN_TRY_PASS(
        check_paid(use, chain, context, LicenseeView(view, context, *chain.front().record)));
    return operation.action() == wire::USE
               ? verdicts_allow_use(view, context, *chain.front().record)
               : kPass;
}

}  // namespace

Verdict check_use_words(std::string_view purpose, std::string_view recipient,
                        std::string_view spatial) {
    SANQUAN_TRY_PASS(check_optional_name("purpose", purpose, limits::kReferenceBytesMax));
    SANQUAN_TRY_PASS(check_optional_name("recipient", recipient, limits::kIdentifierBytesMax));
    return check_optional_name("spatial", spatial, limits::kReferenceBytesMax);
}

Verdict check_metered_use(const wire::RecordUse& use, const Context& context,
                          const ReadView& view) {
    return check_use(use, context, view, check_metered_payment);
}

Verdict RecordUseContract::preflight(const Operation& operation, const Context& context) {
    if (!is_known(context.rules, operation.action()) ||
        operation.action() == wire::ACTION_UNSPECIFIED) {
        return refuse(Code::kBadChoice, {fact("field", "action")});
    }
    SANQUAN_TRY_PASS(
        check_use_words(operation.purpose(), operation.recipient(), operation.spatial()));
    if (!operation.reference().empty()) {
        SANQUAN_TRY_PASS(check_reference(operation.reference()));
    }
    return operation.has_paid() ? check_money(operation.paid()) : kPass;
}

Verdict RecordUseContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const Operation& operation = stage.operation;
    const Context& context = stage.context;
    // This comes first, so that a repeat learns of the first use even if that one spent the licence or the balance.
    if (!operation.reference().empty()) {
        SANQUAN_TRY_PASS(
            require_unused_reference(view, context, kUseReference, operation.reference()));
    }
    return check_use(operation, context, view, check_payment);
}

Outcome RecordUseContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    const auto chain = grant_chain(overlay, operation.grant());
    const auto links = counting_links(overlay, chain);
    const std::uint64_t count = add_use(operation, stage.context, links.front(), overlay);
    for (std::size_t i = 1; i < links.size(); ++i) {
        if (is_counted(operation, links[i])) {
            add_use(operation, stage.context, links[i], overlay);
        }
    }
    if (!operation.reference().empty()) {
        use_reference(overlay, stage.context, kUseReference, operation.reference(),
                      operation.grant());
    }
    Outcome outcome{operation.grant(),
                    {fact("used", count), fact("asset", chain.front().record->asset())}};
    if (operation.has_paid()) {
        const auto paid =
            pay(per_payee(operation, chain, stage.context), chain, stage.context, overlay);
        outcome.facts.insert(outcome.facts.end(), paid.begin(), paid.end());
    }
    return outcome;
}

}  // namespace sanquan::contracts
