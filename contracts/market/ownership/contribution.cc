#include "contracts/market/ownership/contribution.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/market/market_rules.h"
#include "contracts/odrl/odrl.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/grants/grants.h"
#include "contracts/rights/majority.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::string_view kValuationForm = "valuation";

wire::GrantRight contributed_grant(const wire::TransferShares& transfer, TimeMs now) {
    wire::GrantRight terms;
    terms.set_asset(transfer.licence().asset());
    terms.set_holder(transfer.seller());
    terms.set_right(wire::USAGE);
    terms.add_actions(wire::USE);
    terms.set_valid_from_ms(now.value);
    terms.set_valid_until_ms(transfer.licence().valid_until_ms());
    *terms.mutable_constraints() = transfer.licence().constraints();
    return terms;
}

Verdict check_contributed_licence(const wire::TransferShares& transfer, const Context& context,
                                  const ReadView& view) {
    const wire::GrantRight terms = contributed_grant(transfer, context.time);
    const std::string& code = terms.asset();
    SANQUAN_TRY_PASS(preflight_grant(terms, context));
    SANQUAN_TRY_PASS(check_grant({terms, transfer.buyer()}, context, view));
    // Only the buyer gets the shares, so its co-owners must agree as they would to a sale.
    SANQUAN_TRY_PASS(
        require_majority(view, context, load_asset(view, code), Parameter::kDisposalMajority));
    SANQUAN_TRY_PASS(require_channel_allows(view, context, code, Consideration::kMoney));
    // A franchise is not bypassed when its own holder receives the licence.
    if (require_franchise(view, context, sector_of(code), transfer.seller()).refused()) {
        SANQUAN_TRY_PASS(require_franchise(view, context, sector_of(code), transfer.buyer()));
    }
    return tradable(view, context, code, named_purposes(terms.constraints()));
}

// The leading group can change the form, so the field may be missing.
std::optional<wire::Money> appraised_value(const wire::StatementRecord& valuation) {
    const std::string_view text = statement_value(valuation.terms(), "amount");
    const std::size_t space = text.find(' ');
    const auto amount = Amount::parse(text.substr(0, space));
    if (space == std::string_view::npos || !amount || amount->is_zero()) {
        return std::nullopt;
    }
    return make_money(text.substr(space + 1), *amount);
}

bool has_interest(const wire::TransferShares& transfer, const std::string& appraiser,
                  const ReadView& view) {
    if (appraiser == transfer.seller() || appraiser == transfer.buyer() ||
        appraiser == transfer.company()) {
        return true;
    }
    if (!transfer.asset().empty()) {
        return share_of(load_asset(view, transfer.asset()), appraiser) > 0;
    }
    const auto stakes = peek<tables::Stakes>(view, transfer.company());
    return stakes && std::any_of(stakes->owners().begin(), stakes->owners().end(),
                                 [&](const auto& one) { return one.organisation() == appraiser; });
}

Verdict check_valuation(const wire::TransferShares& transfer, const Context& context,
                        const ReadView& view) {
    const Bytes subject = transfer.has_licence() ? keys::asset(transfer.licence().asset())
                                                 : keys::organisation(transfer.buyer());
    const auto unusable = [&](Fact why) {
        return refuse(Code::kValuationNeeded, {std::move(why)},
                      {fact("form", kValuationForm), fact("subject", subject)});
    };
    const auto valuation = find_statement(view, transfer.valuation());
    if (!valuation || valuation->terms().form() != kValuationForm ||
        valuation->terms().subject() != subject || valuation->terms().negative() ||
        !appraised_value(*valuation)) {
        return unusable(fact("valuation", transfer.valuation()));
    }
    if (const auto status = statement_status(view, context.time, *valuation);
        status != StatementStatus::kInForce) {
        return unusable(fact("status", name_of(status)));
    }
    if (has_interest(transfer, valuation->signer(), view)) {
        return unusable(fact("party", valuation->signer()));
    }
    return exists<tables::Contribution>(view, transfer.valuation())
               ? refuse(Code::kValuationUsed, {fact("valuation", transfer.valuation())})
               : kPass;
}

// Like a licence that an order paid for, it can be neither revoked nor ended by cancelling the asset.
std::string grant_in_kind(const wire::TransferShares& transfer, const Context& context,
                          Overlay& overlay) {
    const wire::GrantRight terms = contributed_grant(transfer, context.time);
    std::string id = write_grant({terms, transfer.buyer()}, context, overlay);
    wire::ReferenceRecord paid_with;
    paid_with.set_subject(transfer.asset().empty() ? keys::stakes(transfer.company())
                                                   : keys::asset(transfer.asset()));
    store(overlay, keys::in_kind(id), paid_with);
    auto index = load_existing<wire::GrantIndexRecord>(overlay, keys::grants(terms.asset()));
    index.set_sold_until_ms(std::max(index.sold_until_ms(), terms.valid_until_ms()));
    store(overlay, keys::grants(terms.asset()), index);
    return id;
}

}  // namespace

Verdict check_contribution(const wire::TransferShares& transfer, const Context& context,
                           const ReadView& view) {
    if (transfer.has_licence()) {
        SANQUAN_TRY_PASS(check_contributed_licence(transfer, context, view));
    }
    const bool must_be_valued = transfer.has_licence() && !transfer.company().empty();
    return must_be_valued || !transfer.valuation().empty()
               ? check_valuation(transfer, context, view)
               : kPass;
}

void make_contribution(const wire::TransferShares& transfer, const Context& context,
                       Overlay& overlay, std::vector<Fact>& facts) {
    if (transfer.has_licence()) {
        facts.push_back(fact("usage_grant", grant_in_kind(transfer, context, overlay)));
    }
    if (transfer.valuation().empty()) {
        return;
    }
    const auto valuation =
        load_existing<wire::StatementRecord>(overlay, keys::statement(transfer.valuation()));
    wire::ContributionRecord record;
    *record.mutable_terms() = transfer;
    // The appraiser reads this record, and need not know the rest of the deal.
    record.mutable_terms()->clear_price();
    record.mutable_terms()->clear_licence();
    record.mutable_terms()->clear_client_reference();
    *record.mutable_value() = appraised_value(valuation).value_or(wire::Money());
    record.set_appraiser(valuation.signer());
    record.set_time_ms(context.time.value);
    store(overlay, keys::contribution(transfer.valuation()), record);
    facts.push_back(fact("appraised_value", price_text(record.value())));
}

}  // namespace sanquan::contracts
