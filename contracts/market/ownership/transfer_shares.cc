// TransferShares 份额转让: a part of an asset or of a company changes hands, together with what is given for it.
//
// The company, or the majority of the asset's owners, signs too. Every listing must pay every owner, so a minority could
// otherwise stop all trade by giving a friend one basis point.
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/market/market_gate.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/ownership/contribution.h"
#include "contracts/market/ownership/sale_terms.h"
#include "contracts/money/balances.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/channels.h"
#include "contracts/rights/revenue/dues.h"
#include "contracts/rights/revenue/split.h"
#include "contracts/rights/stops/standing.h"

namespace sanquan::contracts {
namespace {

constexpr ByteView kSharesReference = "shares";

using Shareholders = google::protobuf::RepeatedPtrField<wire::OwnershipShare>;

Shareholders shareholders_before(const wire::TransferShares& transfer, const ReadView& view) {
    if (!transfer.asset().empty()) {
        return load_asset(view, transfer.asset()).owners();
    }
    if (const auto stakes = peek<tables::Stakes>(view, transfer.company())) {
        return stakes->owners();
    }
    Shareholders holders;
    wire::OwnershipShare& company = *holders.Add();
    company.set_organisation(transfer.company());
    company.set_basis_points(kBasisPointsWhole);
    return holders;
}

Found<Shareholders> shareholders_after(const wire::TransferShares& transfer, const ReadView& view) {
    std::map<std::string, std::uint32_t> shares;
    for (const wire::OwnershipShare& holder : shareholders_before(transfer, view)) {
        shares[holder.organisation()] = holder.basis_points();
    }
    std::uint32_t& held = shares[transfer.seller()];
    if (held < transfer.basis_points()) {
        return {Shareholders(), refuse(Code::kSharesNotHeld,
                                       {fact("seller", transfer.seller()),
                                        fact("basis_points", transfer.basis_points())},
                                       {fact("at_most", held)})};
    }
    held -= transfer.basis_points();
    shares[transfer.buyer()] += transfer.basis_points();
    std::erase_if(shares, [](const auto& share) { return share.second == 0; });
    if (shares.size() > limits::kOwnersMax) {
        return {Shareholders(),
                refuse(Code::kTooManyShareholders, {fact("buyer", transfer.buyer())},
                       {fact("at_most", limits::kOwnersMax)})};
    }
    Shareholders holders;
    for (const auto& [organisation, basis_points] : shares) {
        wire::OwnershipShare& holder = *holders.Add();
        holder.set_organisation(organisation);
        holder.set_basis_points(basis_points);
    }
    return {holders, kPass};
}

// The owners of a product's sources get their part of this price as of any other.
Found<std::vector<Portion>> portions_of_transfer(const wire::TransferShares& transfer,
                                                 const Context& context, const ReadView& view) {
    Dues dues;
    if (!transfer.asset().empty()) {
        const auto sources = royalty_sources_of(view, transfer.asset(), "");
        dues =
            dues_of(view, context, load_asset(view, transfer.asset()), sources, transfer.seller());
        for (const Verdict& verdict :
             {require_minimum_price(sources, transfer.price()), require_payable(dues)}) {
            if (verdict.refused()) {
                return {{}, verdict};
            }
        }
    }
    if (dues.size() > limits::kOwnersMax) {  // BOUND: balances that one payment writes
        return {{},
                refuse(Code::kNoOwnerShare, {fact("other_owners", dues.size())},
                       {fact("at_most", limits::kOwnersMax)})};
    }
    if (!dues.empty() && (transfer.has_licence() || !transfer.valuation().empty())) {
        return {{},
                refuse(Code::kNoOwnerShare, {fact("owner", dues.begin()->first)},
                       {fact("price", "in money only")})};
    }
    const auto portions =
        context.has(Change::kPromisedSharesPaid) && !dues.empty()
            ? portions_in(
                  split_of(view, context, {transfer.asset(), "", transfer.seller()}).shares(),
                  transfer.seller())
            : portions_of(view, context, dues, transfer.seller());
    return {portions, require_every_owner_paid(amount_of(transfer.price()), portions)};
}

// The remaining owners keep their own grants, so the buyer must have seen every grant.
Verdict check_grants_named(const wire::TransferShares& transfer, const Context& context,
                           const ReadView& view) {
    const std::string& code = transfer.asset();
    const bool is_untouched =
        !exists<tables::Grants>(view, code) && !exists<tables::GrantRevision>(view, code);
    const SaleTerms now = sale_terms(view, context.chain, code);
    if (transfer.grants().empty() ? is_untouched : transfer.grants() == now.grants) {
        return kPass;
    }
    return refuse(Code::kSaleChanged, {hex_fact("grants", transfer.grants())},
                  {hex_fact("content", now.content), hex_fact("grants", now.grants)});
}

Verdict check_shares_of_asset(const wire::TransferShares& transfer, const Context& context,
                              const ReadView& view) {
    const std::string& code = transfer.asset();
    const auto asset = peek<tables::Asset>(view, code);
    SANQUAN_TRY_PASS(
        asset && context.has(Change::kGateDecidesGiving)
            ? may_sell(view, context, code, *asset, transfer.seller(), transfer.buyer())
            : ownership_tradable(view, context, code));
    SANQUAN_TRY_PASS(require_owner_signatures(view, context, load_asset(view, code)));
    SANQUAN_TRY_PASS(require_channel_allows(view, context, code, Consideration::kMoney));
    SANQUAN_TRY_PASS(require_no_appeal_possible(view, context, code));
    return check_grants_named(transfer, context, view);
}

// A consortium forms before it bids, so the company needs no franchise yet.
Verdict check_shares_of_company(const std::string& company, const Context& context,
                                const ReadView& view) {
    SANQUAN_TRY_PASS(require_signer(view, context, company));
    const auto record = load_existing<wire::OrganisationRecord>(view, keys::organisation(company));
    return record.kind() == wire::ENTERPRISE
               ? kPass
               : refuse(Code::kNotAnEnterprise, {fact("organisation", company)});
}

void pay_for_shares(const wire::TransferShares& transfer, const Context& context,
                    Overlay& overlay) {
    const auto portions = portions_of_transfer(transfer, context, overlay).record;
    const auto parts = divide_price(amount_of(transfer.price()), portions);
    debit(overlay, transfer.buyer(), transfer.price());
    for (std::size_t i = 0; i < parts.size(); ++i) {
        credit(overlay, portions[i].payee, transfer.price().currency(), parts[i]);
    }
}

// A seller who leaves keeps nothing, as after the sale of a whole asset.
void pass_shares_of_asset(const wire::TransferShares& transfer, const Context& context,
                          Overlay& overlay) {
    wire::AssetRecord asset = load_asset(overlay, transfer.asset());
    *asset.mutable_owners() = shareholders_after(transfer, overlay).record;
    if (share_of(asset, transfer.seller()) == 0) {
        end_own_grants(overlay, context, transfer.asset(), transfer.seller());
        const std::string& officer = asset.responsible_officer();
        if (officer == transfer.seller() ||
            (!officer.empty() && transfer.basis_points() == kBasisPointsWhole)) {
            asset.set_responsible_officer(transfer.buyer());
        }
    }
    store(overlay, keys::asset(transfer.asset()), asset);
}

}  // namespace

Verdict TransferSharesContract::preflight(const Operation& operation, const Context& /*context*/) {
    if (operation.asset().empty() == operation.company().empty()) {
        return refuse(Code::kBadChoice, {fact("field", "asset")},
                      {fact("field", "either asset or company")});
    }
    if (operation.basis_points() == 0 || operation.basis_points() > kBasisPointsWhole) {
        return refuse(Code::kBadShares, {fact("basis_points", operation.basis_points())},
                      {fact("at_least", std::uint64_t{1}), fact("at_most", kBasisPointsWhole)});
    }
    if (operation.buyer() == operation.seller()) {
        return refuse(Code::kSelfTrade, {fact("party", operation.seller())});
    }
    if (operation.has_price()) {
        SANQUAN_TRY_PASS(check_money(operation.price()));
    } else if (!operation.has_licence() && operation.valuation().empty()) {
        return refuse(Code::kMissingField, {fact("field", "price, licence or valuation")});
    }
    if (!operation.grants().empty()) {
        SANQUAN_TRY_PASS(check_digest("grants", operation.grants()));
    }
    return check_reference(operation.client_reference());
}

Verdict TransferSharesContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto& [operation, context] = stage;
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kSharesReference, operation.client_reference()));
    SANQUAN_TRY_PASS(require_signer(view, context, operation.seller()));
    SANQUAN_TRY_PASS(require_signer(view, context, operation.buyer()));
    if (holds_role(view, context, operation.buyer(),
                   wire::SETTLEMENT_BANK)) {  // it makes the money
        return refuse(Code::kRolesIncompatible, {fact("buyer", operation.buyer()),
                                                 fact("role", keys::word(wire::SETTLEMENT_BANK))});
    }
    SANQUAN_TRY_PASS(operation.asset().empty()
                         ? check_shares_of_company(operation.company(), context, view)
                         : check_shares_of_asset(operation, context, view));
    SANQUAN_TRY_PASS(shareholders_after(operation, view).verdict);
    SANQUAN_TRY_PASS(portions_of_transfer(operation, context, view).verdict);
    SANQUAN_TRY_PASS(check_contribution(operation, context, view));
    if (!operation.has_price()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_currency(view, operation.price().currency()));
    return require_buyers_funds(view, context, operation.buyer(), operation.price());
}

Outcome TransferSharesContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const auto& [operation, context] = stage;
    Outcome outcome{operation.asset().empty() ? operation.company() : operation.asset(),
                    {fact("seller", operation.seller()), fact("buyer", operation.buyer()),
                     fact("basis_points", operation.basis_points())}};
    if (operation.has_price()) {
        pay_for_shares(operation, context, overlay);
        outcome.facts.push_back(fact("price", price_text(operation.price())));
    }
    if (operation.asset().empty()) {
        wire::StakesRecord stakes;
        *stakes.mutable_owners() = shareholders_after(operation, overlay).record;
        store(overlay, keys::stakes(operation.company()), stakes);
    } else {
        pass_shares_of_asset(operation, context, overlay);
    }
    make_contribution(operation, context, overlay, outcome.facts);
    use_reference(overlay, context, kSharesReference, operation.client_reference(),
                  outcome.subject);
    return outcome;
}

}  // namespace sanquan::contracts
