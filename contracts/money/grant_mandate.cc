// GrantMandate: a party lets an exchange trade for it, within assets, prices, sides and term.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/money/mandate.h"
#include "ledger/model/mandate_limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kMandateReference = "mandate";
// BOUND: assets in all live mandates of a grantor for one broker together, which every trade under one of them reads.

bool is_strictly_ascending(const google::protobuf::RepeatedPtrField<std::string>& list) {
    return std::adjacent_find(list.begin(), list.end(), std::greater_equal<>()) == list.end();
}

struct LiveMandates {
    std::vector<std::string> ids;
    std::uint64_t assets = 0;
};

// Those of the index that can still be used or explained: revoked and expired ones make room for
// new ones.
LiveMandates live_mandates(const ReadView& view, const Context& context, ByteView broker) {
    LiveMandates live;
    const auto index = peek<tables::Mandates>(view, context.sender, broker);
    if (!index) {
        return live;
    }
    const auto grantor =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(context.sender));
    for (const auto& id : index->mandates()) {
        const auto mandate = load_existing<wire::MandateRecord>(view, keys::mandate(id));
        if (ended_ms(mandate, grantor) == 0 &&
            context.time.value < mandate.terms().valid_until_ms()) {
            live.ids.push_back(id);
            live.assets += static_cast<std::uint64_t>(mandate.terms().assets_size());
        }
    }
    return live;
}

Verdict check_room(const wire::GrantMandate& operation, const ReadView& view,
                   const Context& context) {
    const std::uint64_t most = parameter(view, context, Parameter::kMandatesPerBroker);
    const LiveMandates live = live_mandates(view, context, operation.broker());
    const std::uint64_t assets = live.assets + static_cast<std::uint64_t>(operation.assets_size());
    if (live.ids.size() < most && assets <= kMandateAssetsMax) {
        return kPass;
    }
    return refuse(Code::kTooManyMandates,
                  {fact("mandates", live.ids.size()), fact("assets", assets)},
                  {fact("mandates_below", most),
                   fact("assets_at_most", static_cast<std::uint64_t>(kMandateAssetsMax))});
}

// A floor is a seller's: in the ceiling's currency, above nothing and not above the ceiling.
Verdict check_price_min(const wire::GrantMandate& operation) {
    if (!operation.has_price_min()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(check_money(operation.price_min()));
    const Amount least = amount_of(operation.price_min());
    if (operation.may_sell() && !least.is_zero() &&
        operation.price_min().currency() == operation.price_max().currency() &&
        least <= amount_of(operation.price_max())) {
        return kPass;
    }
    return refuse(
        Code::kMandateShape,
        {fact("may_sell", operation.may_sell() ? "yes" : "no"),
         fact("price_min.currency", operation.price_min().currency()), fact("price_min", least)},
        {fact("may_sell", "yes"), fact("price_min.currency", operation.price_max().currency()),
         fact("price_min_above", Amount()),
         fact("price_min_at_most", amount_of(operation.price_max()))});
}

// A total bounds purchases, in the ceiling's currency.
Verdict check_mandate_total(const wire::GrantMandate& operation) {
    if (!operation.has_total()) {
        return kPass;
    }
    const wire::Money& total = operation.total();
    SANQUAN_TRY_PASS(check_money(total));
    if (operation.may_buy() && !amount_of(total).is_zero() &&
        total.currency() == operation.price_max().currency()) {
        return kPass;
    }
    return refuse(Code::kMandateShape,
                  {fact("may_buy", operation.may_buy() ? "yes" : "no"),
                   fact("currency", total.currency()), fact("total", amount_of(total))},
                  {fact("may_buy", "yes"), fact("currency", operation.price_max().currency()),
                   fact("total_above", Amount())});
}

Verdict check_limits_required(const wire::GrantMandate& operation, const ReadView& view,
                              const Context& context) {
    const std::string missing = missing_limits(operation);
    if (!context.has(Change::kMandateLimits) || missing.empty() ||
        parameter(view, context, Parameter::kMandateLimitsRequired) == 0) {
        return kPass;
    }
    return refuse(Code::kMandateUnlimited,
                  {fact("missing_limits", missing),
                   parameter_fact(view, context, Parameter::kMandateLimitsRequired)},
                  {fact("field", missing)});
}

// Adds the total of the newest mandate in `index`, and drops the totals of mandates that have left it.
void store_totals(const wire::GrantMandate& operation, const wire::MandateIndexRecord& index,
                  const Context& context, Overlay& overlay) {
    const Bytes key = keys::mandate_totals(context.sender, operation.broker());
    const auto before =
        load<wire::MandateTotalsRecord>(overlay, key).value_or(wire::MandateTotalsRecord());
    const auto& live = index.mandates();
    wire::MandateTotalsRecord record;
    for (const wire::MandateTotal& total : before.totals()) {
        if (std::find(live.begin(), live.end(), total.mandate()) != live.end()) {
            *record.add_totals() = total;
        }
    }
    if (operation.has_total()) {
        wire::MandateTotal& added = *record.add_totals();
        added.set_mandate(*live.rbegin());
        *added.mutable_total() = operation.total();
        *added.mutable_left() = operation.total();
    }
    if (!record.totals().empty()) {
        store(overlay, key, record);
    } else if (!before.totals().empty()) {
        overlay.erase(key);
    }
}

}  // namespace

Verdict GrantMandateContract::preflight(const Operation& operation, const Context& context) {
    SANQUAN_TRY_PASS(check_reference(operation.reference()));
    SANQUAN_TRY_PASS(check_money(operation.price_max()));
    SANQUAN_TRY_PASS(check_price_min(operation));
    SANQUAN_TRY_PASS(check_mandate_total(operation));
    const auto& assets = operation.assets();
    const bool assets_fit = assets.size() <= kMandateAssetsMax && is_strictly_ascending(assets) &&
                            std::all_of(assets.begin(), assets.end(), [](const std::string& code) {
                                return !code.empty() && code.size() <= limits::kIdentifierBytesMax;
                            });
    if ((!operation.may_buy() && !operation.may_sell()) ||
        amount_of(operation.price_max()).is_zero() || !assets_fit) {
        return refuse(Code::kMandateShape,
                      {fact("assets", static_cast<std::uint64_t>(assets.size()))},
                      {fact("assets_at_most", static_cast<std::uint64_t>(kMandateAssetsMax))});
    }
    if (operation.valid_until_ms() <= context.time.value) {
        return refuse(Code::kBadPeriod, {fact("valid_until", TimeMs{operation.valid_until_ms()}),
                                         fact("now", context.time)});
    }
    return kPass;
}

Verdict GrantMandateContract::check(const Preflighted<Operation>& preflighted,
                                    const ReadView& view) {
    const auto& [operation, context] = preflighted;
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kMandateReference, operation.reference()));
    SANQUAN_TRY_PASS(require_active(view, context, operation.broker()));
    if (operation.broker() == context.sender ||
        !holds_role(view, context, operation.broker(), wire::EXCHANGE)) {
        return refuse(Code::kBrokerNotExchange, {fact("broker", operation.broker())});
    }
    SANQUAN_TRY_PASS(require_currency(view, operation.price_max().currency()));
    const std::uint64_t longest = parameter(view, context, Parameter::kMandateTermMsMax);
    if (operation.valid_until_ms() - context.time.value > longest) {
        return refuse(Code::kBadPeriod, {fact("valid_until", TimeMs{operation.valid_until_ms()})},
                      {fact("at_most", TimeMs{context.time.value + longest})});
    }
    SANQUAN_TRY_PASS(check_room(operation, view, context));
    SANQUAN_TRY_PASS(check_limits_required(operation, view, context));
    return require_new(view, keys::mandate(make_id("M", context)));
}

Outcome GrantMandateContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const std::string id = make_id("M", context);
    wire::MandateRecord mandate;
    mandate.set_grantor(context.sender);
    *mandate.mutable_terms() = operation;
    mandate.mutable_terms()->clear_total();  // old clients could not read the record with it
    mandate.set_granted_ms(context.time.value);
    store(overlay, keys::mandate(id), mandate);
    wire::MandateIndexRecord index;
    for (const std::string& live : live_mandates(overlay, context, operation.broker()).ids) {
        index.add_mandates(live);
    }
    index.add_mandates(id);
    store(overlay, keys::mandates(context.sender, operation.broker()), index);
    use_reference(overlay, context, kMandateReference, operation.reference(), id);
    Outcome outcome{
        id,
        {fact("broker", operation.broker()), fact("until", TimeMs{operation.valid_until_ms()})}};
    if (context.has(Change::kMandateLimits)) {
        store_totals(operation, index, context, overlay);
        if (operation.has_total()) {
            outcome.facts.push_back(fact("currency", operation.total().currency()));
            outcome.facts.push_back(fact("total", amount_of(operation.total())));
        }
        if (const std::string missing = missing_limits(operation); !missing.empty()) {
            outcome.facts.push_back(fact("missing_limits", missing));
        }
    }
    return outcome;
}

}  // namespace sanquan::contracts
