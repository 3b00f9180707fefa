// TradeOwnership: the owners sell a whole asset; ownership and money change hands in one operation.
//
// Of several owners one is named as the seller and enough others sign; the price is paid out by their
// shares. TransferShares sells a part, and OrderOwnership sells the whole with its data.
//
// The order of the questions is a promise to those who replay sales: the sender's reference, then
// ownership, then the counterparty, then both parties' consent, then the asset, then the funds.
#include "contracts/market/ownership/trade_ownership.h"

#include <algorithm>
#include <memory>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/party_records.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/earlier_rules/market/before_4_sale.h"
#include "contracts/market/market_gate.h"
#include "contracts/market/ownership/sale_terms.h"
#include "contracts/money/balances.h"
#include "contracts/money/mandate.h"
#include "contracts/policy/requirements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/majority.h"
#include "contracts/rights/revenue/use_payment.h"
#include "contracts/rights/revision.h"
#include "contracts/rights/sources.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/model/state_keys.h"
#include "ledger/state/read_cache.h"

namespace sanquan::contracts {
namespace {

// BOUND: a sale has the weight of one operation whatever the asset rests on and however many own it,
// since batches of sales are what markets send. What rests on more can be licensed, but not sold whole.
constexpr std::size_t kSourceGrantsOfSaleMax = 16;
// Of all sources together: a source's record is read several times, with everybody who owns it.
constexpr std::size_t kSourceOwnersOfSaleMax = 32;

// Three owners cost no more reads than a source.
std::size_t source_grants_max(const wire::AssetRecord& asset) {
    const auto co_owners = static_cast<std::size_t>(asset.owners_size()) - 1;
    return kSourceGrantsOfSaleMax - std::min(kSourceGrantsOfSaleMax, co_owners / 3);
}

Verdict check_owners_of_sources(const std::string& code, const ReadView& view) {
    const auto derivation = load_existing<wire::DerivationRecord>(view, keys::derivation(code));
    const auto sources = sources_of(view, derivation.inputs());
    SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
    std::size_t owners = 0;
    for (const wire::AggregationInput& source : *sources) {
        owners += static_cast<std::size_t>(load_asset(view, source.asset()).owners_size());
        if (owners > kSourceOwnersOfSaleMax) {
            return refuse(Code::kBadInputs, {fact("other_owners", std::uint64_t{owners})},
                          {fact("at_most", std::uint64_t{kSourceOwnersOfSaleMax})});
        }
    }
    return kPass;
}

std::string owners_text(const wire::AssetRecord& asset) {
    std::string text;
    for (const auto& share : asset.owners()) {
        text.append(text.empty() ? "" : ", ").append(share.organisation());
    }
    return text;
}

// Basis points of the seller and of the co-owners who signed; 0 when the seller owns nothing.
std::uint32_t share_sold(const wire::AssetRecord& asset, const wire::TradeOwnership& operation,
                         const Context& context) {
    std::uint32_t sold = share_of(asset, operation.seller());
    for (const auto& owner : asset.owners()) {
        if (sold > 0 && owner.organisation() != operation.seller() &&
            context.signers.contains(owner.organisation())) {
            sold += owner.basis_points();
        }
    }
    return sold;
}

// The seller signs or has given a mandate; the co-owners who signed can act.
Verdict check_sellers(const wire::TradeOwnership& operation, const Deal& deal,
                      const wire::AssetRecord& asset, const Context& context,
                      const ReadView& view) {
    SANQUAN_TRY_PASS(require_consent(view, context, operation.seller(), Side::kSell, deal));
    for (const auto& owner : asset.owners()) {
        if (owner.organisation() != operation.seller() &&
            context.signers.contains(owner.organisation())) {
            SANQUAN_TRY_PASS(require_signer(view, context, owner.organisation()));
        }
    }
    return kPass;
}

// A broker does not trade with the client in whose name it signs: it would set its own price.
Verdict check_not_broker_and_party(const wire::TradeOwnership& operation,
                                   const wire::AssetRecord& asset, const Context& context) {
    // Every owner sells, whoever is named.
    const std::string& seller =
        share_of(asset, context.sender) > 0 ? context.sender : operation.seller();
    const auto is_client_of_sender = [&](const std::string& party, const std::string& other) {
        return other == context.sender && !context.signers.contains(party);
    };
    if (is_client_of_sender(operation.seller(), operation.buyer()) ||
        is_client_of_sender(operation.buyer(), seller)) {
        const auto& party =
            operation.buyer() == context.sender ? operation.seller() : operation.buyer();
        return refuse(Code::kSignatureRequired, {fact("missing_signature_of", party)});
    }
    return kPass;
}

Deal deal_of(const wire::TradeOwnership& operation, const wire::AssetRecord& asset,
             const Context& context, const ReadView& view) {
    const bool brokered = !context.signers.contains(operation.buyer()) ||
                          !context.signers.contains(operation.seller());
    return {operation.asset(), operation.price(),
            context.has(Change::kSaleAsSigned)
                ? last_unseen_change(view, context, operation.asset(), asset, operation.buyer())
                : TimeMs{},
            brokered && context.has(Change::kMandateLimits) &&
                parameter(view, context, Parameter::kMandateLimitsRequired) != 0};
}

// An owner that the majority binds did not choose the price, so the largest owner bears the rounding.
bool binds_minority(const Context& context, const wire::TradeOwnership& sale,
                    const wire::AssetRecord& asset) {
    return std::ranges::any_of(asset.owners(), [&](const wire::OwnershipShare& owner) {
        return owner.organisation() != sale.seller() &&
               !context.signers.contains(owner.organisation());
    });
}

void pay_sellers(Overlay& overlay, const Context& context, const wire::TradeOwnership& sale,
                 const wire::AssetRecord& asset) {
    const wire::Money& price = sale.price();
    if (asset.owners_size() == 1 && !asset.derived()) {  // nearly every sale has nothing to divide
        credit(overlay, sale.seller(), price.currency(), amount_of(price));
    } else if (context.has(Change::kPromisedSharesPaid)) {
        pay_parts(
            overlay, price.currency(),
            by_payee(divide(amount_of(price), split_of_sale(overlay, context, sale, Shares()))));
    } else {
        pay_sellers_before_4(overlay, context, sale, asset, binds_minority(context, sale, asset));
    }
}

}  // namespace

Verdict TradeOwnershipContract::preflight(const Operation& operation, const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_money(operation.price()));
    if (!operation.content().empty()) {
        SANQUAN_TRY_PASS(check_digest("content", operation.content()));
    }
    if (!operation.grants().empty()) {
        SANQUAN_TRY_PASS(check_digest("grants", operation.grants()));
    }
    return check_reference(operation.client_reference());
}

Verdict TradeOwnershipContract::check(const Preflighted<Operation>& preflighted,
                                      const ReadView& view) {
    return check_sale_of_asset(preflighted.operation, preflighted.context, view);
}

Verdict check_sale_of_asset(const wire::TradeOwnership& operation, const Context& context,
                            const ReadView& view) {
    SANQUAN_TRY_PASS(
        require_unused_reference(view, context, kTradeReference, operation.client_reference()));
    const auto asset = peek<tables::Asset>(view, operation.asset());
    if (!asset) {
        return refuse(Code::kNoSuchAsset, {fact("asset", operation.asset())});
    }
    const std::uint32_t sold = share_sold(*asset, operation, context);
    const std::uint64_t needed = asset->owners_size() == 1
                                     ? kBasisPointsWhole
                                     : deciding_share(view, context, Parameter::kDisposalMajority);
    if (sold < needed) {
        return refuse(Code::kSellerNotOwner,
                      {fact("seller", operation.seller()), fact("basis_points", sold)},
                      {fact("seller", owners_text(*asset)), fact("basis_points", needed)});
    }
    if (ask_party(view, context, operation.buyer(),
                  [](PartyRecords& buyer) { return buyer.organisation() == nullptr; })) {
        return refuse(Code::kBuyerUnknown, {fact("buyer", operation.buyer())});
    }
    if (operation.buyer() == operation.seller()) {
        return refuse(Code::kSelfTrade, {fact("party", operation.seller())});
    }
    if (holds_role(view, context, operation.buyer(), wire::SETTLEMENT_BANK)) {
        return refuse(Code::kRolesIncompatible,
                      {fact("buyer", operation.buyer()),
                       fact("role", keys::word(wire::SETTLEMENT_BANK))});  // it makes the money
    }
    SANQUAN_TRY_PASS(check_not_broker_and_party(operation, *asset, context));
    // Several of the questions below walk a product's sources, whose records are loaded once for all of them.
    const auto loaded = asset->derived() ? std::make_unique<const ReadCache>(view) : nullptr;
    const ReadView& sources = loaded ? *loaded : view;
    const Deal deal = deal_of(operation, *asset, context, sources);
    SANQUAN_TRY_PASS(check_sellers(operation, deal, *asset, context, view));
    SANQUAN_TRY_PASS(require_consent(view, context, operation.buyer(), Side::kBuy, deal));
    if (asset->derived()) {
        SANQUAN_TRY_PASS(check_owners_of_sources(operation.asset(), sources));
    }
    SANQUAN_TRY_PASS(may_sell(sources, context, operation.asset(), *asset, "", operation.buyer(),
                              source_grants_max(*asset)));
    if (asset->derived()) {
        SANQUAN_TRY_PASS(
            check_price_of_derived(operation.asset(), operation.price(), context, sources));
    }
    SANQUAN_TRY_PASS(check_as_signed(sources, context, operation, *asset, deal.changed));
    if (context.has(Change::kSellerKeepsNothing)) {
        SANQUAN_TRY_PASS(check_sellers_grants(view, operation, *asset));
    }
    SANQUAN_TRY_PASS(require_no_appeal_possible(view, context, operation.asset()));
    SANQUAN_TRY_PASS(require_currency(view, operation.price().currency()));
    SANQUAN_TRY_PASS(check_sale_requirements(operation, *asset, context, view));
    return require_buyers_funds(view, context, operation.buyer(), operation.price());
}

wire::Split split_of_sale(const ReadView& view, const Context& context,
                          const wire::TradeOwnership& sale, const Shares& fees) {
    wire::Split split = split_of(view, context, {sale.asset(), "", "", fees});
    if (binds_minority(context, sale, *peek_asset(view, sale.asset()))) {
        spread_among_owners(split);
    }
    return split;
}

void convey_asset(Overlay& overlay, const Context& context, const wire::TradeOwnership& sale,
                  wire::AssetRecord asset, std::vector<Fact>& facts) {
    if (context.has(Change::kSellerKeepsNothing)) {
        if (const auto ended = end_sellers_grants(overlay, context, sale, asset); ended > 0) {
            facts.push_back(fact("grants_ended", ended));
        }
        // The officer reads all of the asset's trades, and without one its use could not be sold.
        if (!asset.responsible_officer().empty()) {
            asset.set_responsible_officer(sale.buyer());
        }
    }
    transfer_ownership(overlay, sale.asset(), std::move(asset), sale.buyer());
}

Outcome TradeOwnershipContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    wire::AssetRecord asset = *peek_existing<tables::Asset>(overlay, operation.asset());
    if (buys_against_total(overlay, context, operation.buyer())) {
        spend_mandate(overlay, context, operation.buyer(),
                      deal_of(operation, asset, context, overlay));
    }
    debit(overlay, operation.buyer(), operation.price());
    pay_sellers(overlay, context, operation, asset);
    Outcome outcome{
        operation.asset(),
        {fact("owner", operation.buyer()), fact("currency", operation.price().currency()),
         fact("price", amount_of(operation.price()))}};
    if (!operation.content().empty()) {
        outcome.facts.push_back(hex_fact("content", operation.content()));
    }
    convey_asset(overlay, context, operation, std::move(asset), outcome.facts);
    use_reference(overlay, context, kTradeReference, operation.client_reference(),
                  operation.asset());
    return outcome;
}

}  // namespace sanquan::contracts
