#include "contracts/team/effects.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/market/disputes/concession.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "contracts/money/balances.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/team/commitment_kinds.h"
#include "ledger/codec/calls.pb.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_content.pb.h"

namespace sanquan::contracts {
namespace {

// SECURITY: an employee could call most of the price a friend's service fee, which no daily sum counts.
bool diverts_income(const wire::CreateListing& terms) {
    constexpr std::uint64_t kServiceFeesMax = 1'000;
    std::uint64_t points = 0;
    for (const wire::SplitShare& share : terms.split()) {
        points += share.part() == wire::SERVICE_FEE ? share.basis_points() : 0;
    }
    return points > kServiceFeesMax;
}

// Anybody may download a sample, so this is as good as the open channel.
bool shows_whole_file(const WriteSet& writes) {
    const wire::MakeStatement& consent = writes.operation.make_statement();
    if (consent.form() != "sample-consent") {
        return false;
    }
    const ByteView code = split_key(consent.subject()).id;
    return consent.evidence() == or_blank(peek<tables::Asset>(writes.overlay, code))->content() ||
           exists<tables::EditionOf>(writes.overlay, code, in_hex(consent.evidence()));
}

// Each overload judges one table.
struct EffectPowers {
    const KeyWithPowers& key;
    const std::string& party;

    [[nodiscard]] Verdict title_if(bool gives_title) const {
        return gives_title ? require_power(key, power::kAdminister) : kPass;
    }

    [[nodiscard]] Verdict publication_if(bool publishes) const {
        return publishes ? require_power(key, power::kPublish) : kPass;
    }

    // Before an asset is processed, new content only prepares it for sale and reaches no buyer.
    static bool was_processed(const WriteSet& writes, ByteView code) {
        return or_blank(peek<tables::Asset>(writes.before(), code))->stage() >= wire::PROCESSED;
    }

    Verdict operator()(const WriteSet& writes, const Written<wire::AssetRecord>& asset) const {
        if (!asset.before) {
            const auto product = peek<tables::Derivation>(writes.overlay, asset.id);
            return title_if(product && product->operator_() == party &&
                            (asset.after->owners_size() > 1 || share_of(*asset.after, party) == 0));
        }
        // Administrators signed an ordered sale, and its settlement only carries it out.
        return title_if(share_of(*asset.after, party) < share_of(*asset.before, party) &&
                        !writes.operation.has_settle_order());
    }

    // Nobody can complain about an asset after accepting it.
    Verdict operator()(const WriteSet& /*writes*/, const Written<wire::OrderRecord>& order) const {
        return title_if(sells_ownership(*order.after) && order.after->buyer() == party &&
                        order.after->status() == wire::DELIVERY_ACCEPTED &&
                        or_blank(order.before)->status() != wire::DELIVERY_ACCEPTED);
    }

    Verdict operator()(const WriteSet& /*writes*/,
                       const Written<wire::CopyPermitRecord>& permit) const {
        return title_if(or_blank(permit.after)->title() == wire::COPY_CONSENTED);
    }

    Verdict operator()(const WriteSet& /*writes*/, const Written<wire::GrantRecord>& grant) const {
        const wire::GrantRecord& right = *grant.after;
        return title_if(
            !grant.before && right.order().empty() && right.holder() != party &&
            (right.exclusive() || right.right() != wire::USAGE || right.delegation_depth() > 0));
    }

    Verdict operator()(const WriteSet& /*writes*/,
                       const Written<wire::ListingRecord>& listing) const {
        const wire::CreateListing& terms = listing.after->terms();
        return title_if(is_put_on_sale(listing) && (terms.exclusive() || diverts_income(terms)));
    }

    Verdict operator()(const WriteSet& writes,
                       const Written<wire::NegotiationRecord>& talks) const {
        return title_if(is_price_concluded(talks) && talks.after->provider() == party &&
                        peek_existing<tables::Listing>(writes.overlay, talks.after->listing())
                            ->terms()
                            .exclusive());
    }

    // A source's owner that cosigns gives up its minimum price for good.
    Verdict operator()(const WriteSet& writes,
                       const Written<wire::WaiverRecord>& /*waiver*/) const {
        return title_if(party != writes.context.sender);
    }

    // Edition 1 is the registered content, and an office's step may write the records of batches from before editions.
    Verdict operator()(const WriteSet& writes, const Written<wire::EditionRecord>& edition) const {
        return publication_if(!edition.before && edition.after->number() > 1 &&
                              writes.context.signers.contains(edition.after->publisher()) &&
                              was_processed(writes, edition.after->asset()));
    }

    Verdict operator()(const WriteSet& writes,
                       const Written<wire::CollectionRecord>& batches) const {
        return publication_if(writes.operation.has_record_collection() &&
                              was_processed(writes, batches.id));
    }
};

// A sum beyond the range exceeds every daily sum already.
void add_cost(Amount& sum, Amount more) { sum = sum.plus(more).value_or(std::max(sum, more)); }

Amount fall_of(Amount before, Amount after) { return before.minus(after).value_or(Amount()); }

// BOUND: one operation's writes. The steps of a draft are charged one by one.
Amount debits_since(const Overlay& overlay, Overlay::Position start, RecordKey balance) {
    Amount debits;
    Amount held = balance_in(overlay.value_at(start, balance));
    for (Overlay::Position write = start + 1; write <= overlay.position(); ++write) {
        const Amount next = balance_in(overlay.value_at(write, balance));
        add_cost(debits, fall_of(std::exchange(held, next), next));
    }
    return debits;
}

Amount refund_borne_by(const wire::RefundRecord& refund, const std::string& party) {
    const auto part = std::ranges::find(refund.borne(), party, &wire::SettlementPart::organisation);
    return part == refund.borne().end() ? Amount() : *Amount::decode(part->amount());
}

// Each overload adds what one table shows.
struct ClaimsGivenUp {
    const std::string& party;
    const Bytes& key_id;
    std::map<std::string, Amount>& costs;

    void add_escrow(const WriteSet& writes, ByteView order) const {
        if (const auto escrow = peek<tables::Escrow>(writes.before(), order)) {
            add_cost(costs[escrow->money().currency()], amount_of(escrow->money()));
        }
    }

    // A seller that agrees with a complaint gives up the escrow.
    void add_concession(const WriteSet& writes) const {
        const wire::ResolveComplaint& decision = writes.operation.resolve_complaint();
        if (decision.refund() && party == writes.context.sender &&
            may_concede(writes.overlay, writes.context,
                        *peek_existing<tables::Order>(writes.overlay, decision.order()))) {
            add_escrow(writes, decision.order());
        }
    }

    // A refund counts once, whether it came from the balance or from a deposit.
    Verdict operator()(const WriteSet& /*writes*/,
                       const Written<wire::RefundRecord>& refund) const {
        Amount& cost = costs[refund.after->refunded().currency()];
        cost = std::max(cost, fall_of(refund_borne_by(*refund.after, party),
                                      refund_borne_by(*or_blank(refund.before), party)));
        return kPass;
    }

    Verdict operator()(const WriteSet& writes, const Written<wire::HearingRecord>& hearing) const {
        const auto complaint =
            or_blank(peek<tables::Commitment>(writes.overlay, party, keys::dispute(hearing.id)));
        if (writes.operation.has_withdraw_complaint() && hearing.after->buyer() == party &&
            std::ranges::count(complaint->keys(), key_id) == 0) {
            add_escrow(writes, hearing.id);
        }
        return kPass;
    }

    // The ledger cannot know how many answered calls are still unclaimed, so the whole rest counts.
    Verdict operator()(const WriteSet& writes, const Written<wire::MeterRecord>& meter) const {
        if (writes.operation.close_meter().all_claimed() && meter.before->seller() == party &&
            writes.context.time.value <= meter.before->claim_until_ms()) {
            add_escrow(writes, meter.id);
        }
        return kPass;
    }

    // The rest of a deposit goes back to the buyer of a revoked licence.
    Verdict operator()(const WriteSet& writes, const Written<wire::GrantRecord>& grant) const {
        const wire::GrantRecord& licence = *grant.after;
        if (writes.operation.has_revoke_right() &&
            (licence.grantor() == party ||
             share_of(*peek_asset(writes.overlay, licence.asset()), party) > 0)) {
            add_escrow(writes, licence.order());
        }
        return kPass;
    }
};

template <typename... Tables, typename Guard>
Verdict pass_each_of(WriteSet& writes, const Guard& guard) {
    Verdict verdict;
    const auto passes = [&](Verdict one) {
        verdict = std::move(one);
        return verdict.passed();
    };
    return (passes(writes.each<Tables>(guard)) && ...) ? kPass : verdict;
}

}  // namespace

Verdict require_power(const KeyWithPowers& key, Powers any_of) {
    if (key.has(any_of)) {
        return kPass;
    }
    return refuse(Code::kKeyLacksPower,
                  {fact("label", key.team->label()), fact("powers", power_words(key.powers, ", "))},
                  {fact("power", power_words(any_of, " or "))});
}

Verdict check_effect_powers(WriteSet& writes, const KeyWithPowers& key) {
    if (shows_whole_file(writes)) {
        SANQUAN_TRY_PASS(require_power(key, power::kAdminister));
    }
    return pass_each_of<tables::Asset, tables::Order, tables::CopyPermit, tables::PriceWaiver,
                        tables::Grant, tables::Listing, tables::Negotiation, tables::Edition,
                        tables::Collection>(writes, EffectPowers{key, key.record->organisation()});
}

std::map<std::string, Amount> costs_of_key(WriteSet& writes, Overlay::Position start,
                                           const std::string& party, const Bytes& key_id) {
    const Overlay& overlay = writes.overlay;
    const bool is_gross = writes.context.has(Change::kKeysLimitedByEffects);
    const std::string own = party + "/";
    std::map<std::string, Amount> costs;
    // This skips what the steps of a draft wrote, because each step was charged separately. Income
    // from one step therefore cannot offset the cost of another.
    for (const RecordKey& key : overlay.unchecked_keys(start)) {
        if (key.table == StateTable::kBalance && key.id.starts_with(own)) {
            costs[std::string(key.id.substr(own.size()))] =
                is_gross ? debits_since(overlay, start, key)
                         : fall_of(balance_in(overlay.value_at(start, key)),
                                   balance_in(overlay.look_up(key)));
        }
    }
    if (is_gross) {
        const ClaimsGivenUp claims{party, key_id, costs};
        claims.add_concession(writes);
        const Verdict counted =
            pass_each_of<tables::Refund, tables::Hearing, tables::Meter, tables::Grant>(writes,
                                                                                        claims);
        SANQUAN_ASSERT(counted.passed());
    }
    std::erase_if(costs, [](const auto& cost) { return cost.second.is_zero(); });
    return costs;
}

}  // namespace sanquan::contracts
