#include "contracts/money/mandate.h"

#include <algorithm>
#include <optional>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/party_records.h"
#include "contracts/core/records.h"
#include "contracts/parties/commitments.h"
#include "ledger/model/mandate_limits.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// How near a mandate came to covering a trade; the nearest miss explains a refusal best.
enum class Fit : std::uint8_t {
    kMissing,
    kRevoked,
    kExpired,
    kAsset,
    kUnlimited,
    kPrice,
    kTotal,
    kChanged,
    kCovers
};

Fit fit_of(const wire::GrantMandate& terms, bool has_ended, const Context& context, Side side,
           ByteView asset, const wire::Money& price) {
    const bool side_allowed = side == Side::kBuy ? terms.may_buy() : terms.may_sell();
    if (!side_allowed || terms.price_max().currency() != price.currency()) {
        return Fit::kMissing;
    }
    if (has_ended) {
        return Fit::kRevoked;
    }
    if (context.time.value >= terms.valid_until_ms()) {
        return Fit::kExpired;
    }
    const auto& assets = terms.assets();
    if (!assets.empty() &&
        !std::binary_search(assets.begin(), assets.end(), asset, std::less<>())) {
        return Fit::kAsset;
    }
    const Amount amount = amount_of(price);
    const bool above = amount > amount_of(terms.price_max());
    // Without a floor too nothing is given away: that takes the seller's own signature.
    const bool below =
        side == Side::kSell &&
        (amount.is_zero() || (terms.has_price_min() && amount < amount_of(terms.price_min())));
    return above || below ? Fit::kPrice : Fit::kCovers;
}

struct Nearest {
    Fit fit = Fit::kMissing;
    std::string id;
    Shared<wire::MandateRecord> mandate;
    std::uint64_t ended_ms = 0;
    std::optional<Amount> left = {};  // of its total, if it has one
};

// How a mandate that covers asset and price fits the other limits.
Fit fit_of_limits(const wire::MandateRecord& mandate, const std::optional<Amount>& left, Side side,
                  const Deal& deal) {
    const wire::GrantMandate& terms = mandate.terms();
    if (deal.limits_required && !missing_limits(terms, left.has_value()).empty()) {
        return Fit::kUnlimited;
    }
    if (side == Side::kSell) {
        return Fit::kCovers;
    }
    if (left && amount_of(deal.price) > *left) {
        return Fit::kTotal;
    }
    // A client that names an asset means the asset as it was then, whatever the broker names later.
    return !terms.assets().empty() && deal.changed.value >= mandate.granted_ms() ? Fit::kChanged
                                                                                 : Fit::kCovers;
}

std::optional<Amount> total_left(const std::string& id, const wire::MandateTotalsRecord* totals) {
    for (int i = totals == nullptr ? 0 : totals->totals_size(); i-- > 0;) {
        if (totals->totals(i).mandate() == id) {
            return amount_of(totals->totals(i).left());
        }
    }
    return std::nullopt;
}

Nearest nearest_of(PartyRecords& records, const ReadView& view, const Context& context,
                   ByteView party, Side side, const Deal& deal) {
    Nearest nearest;
    const auto* index = records.mandates(context.sender);
    if (index == nullptr) {
        return nearest;
    }
    const auto* grantor = records.organisation();
    SANQUAN_ASSERT(grantor != nullptr);
    const bool has_limits =
        context.has(Change::kMandateLimits) && (side == Side::kBuy || deal.limits_required);
    const auto totals =
        has_limits ? peek<tables::MandateTotals>(view, party, context.sender) : nullptr;
    for (int position = 0; position < index->mandates_size(); ++position) {
        const std::string& id = index->mandates(position);
        const auto& mandate = records.mandate(position);
        const std::optional<Amount> left = total_left(id, totals.get());
        std::uint64_t ended = ended_ms(*mandate, *grantor);
        Fit fit = fit_of(mandate->terms(), ended != 0, context, side, deal.asset, deal.price);
        if (fit == Fit::kCovers && has_limits) {
            fit = fit_of_limits(*mandate, left, side, deal);
        }
        // This costs a read, so only a mandate that would be chosen is asked about its key.
        if (fit > nearest.fit && ended == 0 && context.has(Change::kCommitmentsEndWithKeys) &&
            exists<tables::Commitment>(view, party, "mandate", id)) {
            if (const auto end = commitment_end(view, party, keys::mandate(id));
                end && *end <= context.time) {
                ended = end->value;
                fit = Fit::kRevoked;
            }
        }
        if (fit > nearest.fit) {
            nearest = {fit, id, mandate, ended, left};
        }
        if (fit == Fit::kCovers) {
            break;
        }
    }
    return nearest;
}

// The oldest mandate that covers the deal, otherwise the nearest miss.
Nearest nearest_mandate(const ReadView& view, const Context& context, ByteView party, Side side,
                        const Deal& deal) {
    return ask_party(view, context, party, [&](PartyRecords& records) {
        return nearest_of(records, view, context, party, side, deal);
    });
}

std::vector<Fact> price_limits(const wire::GrantMandate& terms, Side side) {
    std::vector<Fact> limits{fact("price_at_most", amount_of(terms.price_max()))};
    if (side == Side::kSell) {
        limits.push_back(fact("price_at_least",
                              terms.has_price_min() ? amount_of(terms.price_min()) : Amount(1)));
    }
    return limits;
}

Verdict explain(const Nearest& nearest, const Context& context, ByteView party, Side side,
                const Deal& deal) {
    const wire::Money& price = deal.price;
    std::vector<Fact> facts{fact("party", party), fact("side", side == Side::kBuy ? "buy" : "sell"),
                            fact("broker", context.sender)};
    if (nearest.fit != Fit::kMissing) {
        facts.push_back(fact("mandate", nearest.id));
    }
    switch (nearest.fit) {
        case Fit::kCovers:
            return kPass;
        case Fit::kMissing:
            facts.push_back(fact("currency", price.currency()));
            return refuse(Code::kMandateMissing, std::move(facts), {fact("signature_of", party)});
        case Fit::kRevoked:
            facts.push_back(fact("revoked", TimeMs{nearest.ended_ms}));
            return refuse(Code::kMandateRevoked, std::move(facts), {fact("signature_of", party)});
        case Fit::kExpired:
            facts.push_back(fact("expired", TimeMs{nearest.mandate->terms().valid_until_ms()}));
            return refuse(Code::kMandateExpired, std::move(facts), {fact("signature_of", party)});
        case Fit::kAsset:
            return refuse(Code::kMandateAsset, std::move(facts));
        case Fit::kUnlimited:
            facts.push_back(fact("missing_limits", missing_limits(nearest.mandate->terms(),
                                                                  nearest.left.has_value())));
            return refuse(Code::kMandateUnlimited, std::move(facts), {fact("signature_of", party)});
        case Fit::kTotal:
            facts.push_back(fact("price", amount_of(price)));
            return refuse(Code::kMandateTotal, std::move(facts),
                          {fact("price_at_most", nearest.left.value_or(Amount()))});
        case Fit::kChanged:
            facts.push_back(fact("granted", TimeMs{nearest.mandate->granted_ms()}));
            facts.push_back(fact("changed", deal.changed));
            return refuse(Code::kSaleChanged, std::move(facts), {fact("signature_of", party)});
        case Fit::kPrice:
            facts.push_back(fact("price", amount_of(price)));
            return refuse(Code::kMandatePrice, std::move(facts),
                          price_limits(nearest.mandate->terms(), side));
    }
    SANQUAN_ASSERT(false);
    return kPass;
}

}  // namespace

// SECURITY: whoever stole an organisation's keys may have granted mandates; none of them outlives the claim by which it got
// new ones.
std::uint64_t ended_ms(const wire::MandateRecord& mandate,
                       const wire::OrganisationRecord& grantor) {
    return mandate.revoked_ms() == 0 && mandate.granted_ms() <= grantor.claimed_ms()
               ? grantor.claimed_ms()
               : mandate.revoked_ms();
}

Verdict require_consent(const ReadView& view, const Context& context, ByteView party, Side side,
                        const Deal& deal) {
    if (std::ranges::count(context.signers, party.substr(0, limits::kIdentifierBytesMax)) != 0) {
        return require_signer(view, context, party);
    }
    // Without a mandate in sight the plain answer is that a signature is missing.
    if (!holds_role(view, context, context.sender, wire::EXCHANGE)) {
        return require_signer(view, context, party);
    }
    const Nearest nearest = nearest_mandate(view, context, party, side, deal);
    return nearest.fit == Fit::kCovers ? require_active(view, context, party)
                                       : explain(nearest, context, party, side, deal);
}

bool buys_against_total(const ReadView& view, const Context& context, const std::string& buyer) {
    return context.has(Change::kMandateLimits) && !context.signers.contains(buyer) &&
           exists<tables::MandateTotals>(view, buyer, context.sender);
}

void spend_mandate(Overlay& overlay, const Context& context, ByteView buyer, const Deal& deal) {
    const std::string id = nearest_mandate(overlay, context, buyer, Side::kBuy, deal).id;
    const Bytes key = keys::mandate_totals(buyer, context.sender);
    auto record = take<wire::MandateTotalsRecord>(overlay, key);
    bool is_spent = false;
    for (wire::MandateTotal& total : *record.mutable_totals()) {
        if (total.mandate() == id) {
            const auto left = amount_of(total.left()).minus(amount_of(deal.price));
            SANQUAN_ASSERT(left.has_value());  // the mandate covers the deal
            total.mutable_left()->set_amount(left->encode());
            is_spent = true;
        }
    }
    if (is_spent) {
        store_shared(overlay, key, std::move(record));
    }
}

}  // namespace sanquan::contracts
