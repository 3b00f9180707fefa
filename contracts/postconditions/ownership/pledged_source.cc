// The owners of a pledged source go on managing it and may sell it, but not so that a sold product suffers. Offices keep
// their powers. If all such products went to one buyer, its signature releases the owners.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/money/balances.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/pledges.h"
#include "ledger/codec/split.pb.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

wire::SourceRecord load_source(const WriteSet& writes, std::string_view code) {
    return load<wire::SourceRecord>(writes.overlay, keys::source(code))
        .value_or(wire::SourceRecord());
}

bool binds_signers(const WriteSet& writes, const wire::SourceRecord& source) {
    return writes.context.time.value < source.pledged_until_ms() &&
           !writes.context.signers.contains(source.buyer());
}

Verdict source_pledged(std::string_view code, const wire::SourceRecord& source,
                       std::vector<Fact> would_pass = {}) {
    would_pass.push_back(fact("not_before", TimeMs{source.pledged_until_ms()}));
    if (!source.buyer().empty()) {
        would_pass.push_back(fact("signature_of", "the product's buyer"));
    }
    return refuse(Code::kSourcePledged, {fact("asset", code)}, std::move(would_pass));
}

// New content brings the verdicts on that content with it, and products inherit them.
bool takes_on_verdicts(const WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    const auto was = with_all_verdicts(writes.before(), writes.context, asset.id, *asset.before);
    const auto is = with_all_verdicts(writes.overlay, writes.context, asset.id, *asset.after);
    return is.level() > was.level() || (no_negative_review(asset.id, was).passed() &&
                                        no_negative_review(asset.id, is).refused());
}

// An empty `seller` means that the change concerns every product.
void note_source_change(WriteSet& writes, std::string_view code, wire::SourceRecord source,
                        const std::string& seller) {
    const std::uint64_t now = writes.context.time.value;
    source.set_number(source.number() + 1);
    source.set_earlier_ms(seller.empty() ? now : source.changed_ms());
    source.set_changed_ms(now);
    source.set_seller(seller);
    store(writes.overlay, keys::source(code), source);
}

bool promises_more(const ReadView& view, const std::string& old_grant,
                   const std::string& new_grant) {
    const auto was = or_blank(peek<tables::RevenuePromise>(view, old_grant));
    const auto is = or_blank(peek<tables::RevenuePromise>(view, new_grant));
    return is->minority_basis_points() > was->minority_basis_points() ||
           (is->has_call_price_min() &&
            (is->call_price_min().currency() != was->call_price_min().currency() ||
             amount_of(is->call_price_min()) > amount_of(was->call_price_min()) ||
             is->per_calls() < was->per_calls()));
}

bool asks_for_more(const ReadView& view, const std::string& old_grant,
                   const std::string& new_grant) {
    const auto terms_of = [&](const std::string& grant) {
        return load<wire::RevenueTermsRecord>(view, keys::revenue(grant))
            .value_or(wire::RevenueTermsRecord());
    };
    const wire::RevenueTermsRecord was = terms_of(old_grant);
    const wire::RevenueTermsRecord is = terms_of(new_grant);
    const bool raises_share =
        is.stated() && (!was.stated() || is.owners_basis_points() > was.owners_basis_points());
    return raises_share || promises_more(view, old_grant, new_grant) ||
           (is.has_price_min() && (is.price_min().currency() != was.price_min().currency() ||
                                   amount_of(is.price_min()) > amount_of(was.price_min())));
}

}  // namespace

Verdict guard_source_state(WriteSet& writes, const Written<wire::AssetRecord>& asset) {
    const bool has_new_content = asset.before->content() != asset.after->content();
    const bool owner_changes_status = asset.before->status() != asset.after->status() &&
                                      share_of(*asset.before, writes.context.sender) > 0;
    if (asset.before->stage() < wire::LICENSED || !(has_new_content || owner_changes_status)) {
        return kPass;
    }
    const wire::SourceRecord source = load_source(writes, asset.id);
    if (!binds_signers(writes, source)) {
        return kPass;
    }
    // An asset that rests for a while, for instance without a certificate, must not be ended meanwhile.
    const bool is_stopped = has_ended(asset.after->status()) ||
                            asset.after->open_objections() > asset.before->open_objections();
    const bool is_spoiled =
        has_new_content && (certified(writes.overlay, writes.context, asset.id).refused() ||
                            takes_on_verdicts(writes, asset));
    const bool was_ended = has_ended(asset.before->status());
    return (is_stopped && !was_ended) || is_spoiled ? source_pledged(asset.id, source) : kPass;
}

Verdict guard_source_owners(WriteSet& writes, const Handover& handover) {
    if (handover.before.stage() < wire::LICENSED) {
        return kPass;
    }
    wire::SourceRecord source = load_source(writes, handover.code);
    const int owners = handover.after.owners_size();
    if (binds_signers(writes, source) && owners > handover.before.owners_size() &&
        owners > static_cast<int>(source.owners_max())) {
        return source_pledged(handover.code, source, {fact("owners_at_most", source.owners_max())});
    }
    // Whoever is about to buy a product of these sellers counts on their pledge.
    if (!can_pledge(writes.overlay, writes.context, handover.after, handover.sellers)) {
        note_source_change(writes, handover.code, std::move(source),
                           handover.sellers.size() == 1 ? *handover.sellers.begin() : "");
    }
    return kPass;
}

Verdict guard_source_renewal(WriteSet& writes, const Written<wire::DerivationRecord>& derivation) {
    if (!derivation.before || !derivation.after) {
        return kPass;
    }
    const wire::SourceRecord source = load_source(writes, derivation.id);
    const int inputs = std::min(derivation.before->inputs_size(), derivation.after->inputs_size());
    for (int i = 0; i < inputs; ++i) {
        const std::string& was = derivation.before->inputs(i).grant();
        const std::string& is = derivation.after->inputs(i).grant();
        if (was == is || !binds_signers(writes, source)) {
            continue;
        }
        // Once the old grant has ended, any new one is better than none.
        const std::uint64_t end = chain_end_ms(source_chain(writes.overlay, was));
        if (writes.context.time.value < end &&
            (chain_end_ms(source_chain(writes.overlay, is)) < end ||
             asks_for_more(writes.overlay, was, is))) {
            return source_pledged(derivation.id, source,
                                  {fact("grant", "as long and as cheap as the present one")});
        }
        renew_pledge(writes, was, is);
    }
    note_source_change(writes, derivation.id, source, "");
    return kPass;
}

}  // namespace sanquan::contracts
