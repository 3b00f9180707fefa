#include "contracts/access.h"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "contracts/assets/edition_log.h"
#include "contracts/assets/open_reviews.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/former_seller.h"
#include "contracts/gate/gate.h"
#include "contracts/gate/hosting.h"
#include "contracts/gate/licensee.h"
#include "contracts/market/first_fee.h"
#include "contracts/market/included_editions.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/meter_split.h"
#include "contracts/market/meters.h"
#include "contracts/market/ownership_orders.h"
#include "contracts/market/sealed_offer.h"
#include "contracts/market/sealed_orders.h"
#include "contracts/money/balances.h"
#include "contracts/money/meter_records.h"
#include "contracts/odrl/odrl.h"
#include "contracts/odrl/odrl_usable.h"
#include "contracts/parties/team_keys.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/registry.h"
#include "contracts/review_access.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content_verdicts.h"
#include "contracts/rights/earlier_content.h"
#include "contracts/rights/editions.h"
#include "contracts/rights/grants.h"
#include "contracts/rights/rights_query.h"
#include "contracts/rights/use_chain.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/meter_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// How long after a paid use its download outlasts a seller's revocation: one day.
constexpr std::uint64_t kPaidDownloadMs = 86'400'000;

// Runs the operation as if `sender` had signed it alone.
Verdict try_out(const wire::Operation& operation, const std::string& sender, const Context& now,
                Overlay& scratch) {
    const std::set<std::string> signers{sender};
    const Context context{now.chain, now.height, now.time, {}, 0, sender, signers, now.rules};
    Execution execution = execute(operation, context, scratch);
    if (auto* refusal = std::get_if<Refusal>(&execution.result)) {
        return std::move(*refusal);
    }
    return kPass;
}

AccessTerms terms_of_grant(const ReadView& view, const Context& now, const std::string& id) {
    const wire::GrantRecord grant = *peek_term(view, id);
    AccessTerms terms;
    terms.basis = AccessBasis::kGrant;
    terms.asset = grant.asset();
    terms.seller = seller_of_use(view, grant);
    terms.holder = grant.holder();
    terms.order = grant.order();
    terms.grant = id;
    terms.fingerprint = grant.order().empty()
                            ? load_asset(view, grant.asset()).content()
                            : licensed_content(view, now, find_order(view, grant.order()).record);
    terms.until_ms = running_term(view, now, id).until;
    if (!grant.order().empty()) {
        terms.calls = find_call_offer(view, find_order(view, grant.order()).record.listing());
        const auto seal = find_seal(view, grant.order());
        terms.seal = seal && seal->content() == terms.fingerprint ? seal : nullptr;
    }
    for (const GrantLink& link : counting_links(view, grant_chain(view, id))) {
        const Constraints& constraints = link.record->constraints();
        terms.is_paid_by_use = terms.is_paid_by_use || has_operand(constraints, "payAmount");
        terms.is_metered =
            terms.is_metered || terms.is_paid_by_use || has_operand(constraints, "count");
        if (const auto most = most_uses(constraints)) {
            const std::uint64_t left = *most - std::min(*most, uses_at(view, link));
            terms.uses_left = std::min(left, terms.uses_left.value_or(left));
        }
    }
    return terms;
}

AccessTerms terms_of_order(const ReadView& view, const Context& now,
                           const wire::OrderRecord& order) {
    AccessTerms terms;
    terms.basis = AccessBasis::kOrder;
    terms.asset = order.asset();
    terms.seller = order.seller();
    terms.holder = order.buyer();
    terms.order = order.id();
    terms.must_deliver = order.status() == wire::FUNDED;
    terms.fingerprint = terms.must_deliver
                            ? ordered_content(view, order, load_asset(view, order.asset()))
                            : order.delivered();
    terms.seal = find_seal(view, order.id());
    if (terms.seal) {
        terms.must_deliver = false;
        terms.fingerprint = terms.seal->content();
    }
    if (sells_ownership(order)) {
        return terms;
    }
    terms.until_ms = promised_licence(view, order).valid_until_ms();
    terms.calls = find_call_offer(view, order.listing());
    // A server records the delivery and asks again before it sends a byte. The buyer then settles and pays for a use.
    terms.is_paid_by_use = now.has(Change::kFirstDownloadPaysFee) && !terms.seal &&
                           fee_exceeds_price(listing_of(view, order)->terms(), order.price());
    terms.is_metered = terms.is_paid_by_use && !terms.must_deliver;
    return terms;
}

std::optional<AccessTerms> terms_of_meter(const ReadView& view, const Context& now,
                                          const std::string& id) {
    const auto meter = peek<tables::Meter>(view, id);
    if (!meter) {
        return std::nullopt;
    }
    AccessTerms terms = terms_of_grant(view, now, meter->grant());
    terms.basis = AccessBasis::kMeter;
    terms.seller = meter->seller();
    terms.until_ms = std::min(terms.until_ms, with_owners_change(view, *meter).until_ms());
    terms.meter = meter;
    return terms;
}

std::optional<AccessTerms> terms_of_licence(const ReadView& view, const Context& now,
                                            const AccessQuestion& question) {
    if (!question.meter.empty()) {
        return terms_of_meter(view, now, question.meter);
    }
    if (question.order.empty()) {
        return require_grant(view, question.grant).passed()
                   ? std::optional(terms_of_grant(view, now, question.grant))
                   : std::nullopt;
    }
    const auto [order, verdict] = find_order(view, question.order);
    if (verdict.refused()) {
        return std::nullopt;
    }
    return order.status() == wire::SETTLED && !sells_ownership(order)
               ? terms_of_grant(view, now, order.usage_grant())
               : terms_of_order(view, now, order);
}

bool is_in_open_channel(const ReadView& view, const std::string& code) {
    const auto record = peek<tables::Channel>(view, code);
    // A revision may have narrowed the access level since the channel was set.
    return record && record->channel() == wire::CHANNEL_OPEN &&
           load_asset(view, code).access() == wire::PUBLIC;
}

AccessTerms terms_of_open_channel(const ReadView& view, const std::string& code) {
    const wire::AssetRecord asset = load_asset(view, code);
    AccessTerms terms;
    terms.asset = code;
    terms.seller = largest_owner(asset);
    terms.fingerprint = asset.content();
    return terms;
}

Verdict require_servable(const ReadView& view, const Context& now, const AccessTerms& terms) {
    if (terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    return is_raw_public_data(view, now, terms.asset, terms.fingerprint) &&
                   !is_in_open_channel(view, terms.asset)
               ? refuse(Code::kAccessRawPublicData)
               : kPass;
}

// A download states no place, recipient or payment, and it is counted apart. Of the constraints, only time can refuse it.
Verdict require_time_permits(const Constraints& constraints, const Context& now) {
    UseFacts facts;
    facts.time = now.time;
    Constraints broken;
    for (const wire::Constraint& constraint : constraints) {
        if (evaluate(constraint, facts) == Truth::kFalse) {
            *broken.Add() = constraint;
        }
    }
    return permits(broken, facts);
}

void drop_constraints(const std::vector<GrantLink>& chain, Overlay& scratch) {
    for (const GrantLink& link : chain) {
        wire::GrantRecord free = *link.record;
        free.clear_constraints();
        store(scratch, keys::grant(link.id), free);
    }
    const Bytes key = keys::derivation(chain.front().record->asset());
    if (auto derivation = load<wire::DerivationRecord>(scratch, key)) {
        derivation->clear_constraints();
        store(scratch, key, *derivation);
    }
}

Verdict try_use(const std::string& grant, Taking taking, const Context& now, Overlay& scratch) {
    const auto chain = grant_chain(scratch, grant);
    for (const GrantLink& link : counting_links(scratch, chain)) {
        SANQUAN_TRY_PASS(require_time_permits(link.record->constraints(), now));
    }
    wire::Operation operation;
    wire::RecordUse& use = *operation.mutable_record_use();
    use.set_grant(grant);
    use.set_action(wire::USE);
    use.set_count(1);
    if (const std::string order = counting_links(scratch, chain).back().record->order();
        !order.empty()) {
        use.set_purpose(find_order(scratch, order).record.purpose());
    }
    drop_constraints(chain, scratch);
    SANQUAN_TRY_PASS(try_out(operation, chain.front().record->holder(), now, scratch));
    if (taking.kind == Taking::Kind::kDownload) {
        taking.price = least_payment(chain.front().record->constraints());
    }
    taking.purpose = use.purpose();
    return now.has(Change::kGateDecidesGiving) ? may_take(scratch, now, chain, taking) : kPass;
}

// Takes the steps that a sealed order still lacks. Without a real copy, any root and key will do.
Verdict try_release(const AccessTerms& terms, const Context& now, Overlay& scratch) {
    const Bytes anything(kDigestBytes, '\0');
    wire::Operation operation;
    if (terms.seal->root().empty()) {
        operation.mutable_confirm_copy()->set_order(terms.order);
        operation.mutable_confirm_copy()->set_root(anything);
        SANQUAN_TRY_PASS(try_out(operation, terms.holder, now, scratch));
    }
    const auto seal = find_seal(scratch, terms.order);
    wire::ReleaseKey& release = *operation.mutable_release_key();
    release.set_order(terms.order);
    release.set_root(seal->root());
    release.set_length(seal->length());
    release.set_key(anything);
    return try_out(operation, terms.seller, now, scratch);
}

Verdict check_new_owner(const ReadView& view, const Context& now, const AccessTerms& terms) {
    SANQUAN_TRY_PASS(require_active(view, now, terms.holder));
    return may_give(view, now,
                    {.way = Way::kOwnersDownload,
                     .asset = terms.asset,
                     .seller = terms.seller,
                     .party = terms.holder,
                     .content = terms.fingerprint});
}

// A buyer that complains needs the delivered bytes as evidence. The buyer of an asset gets them while it is an owner.
Verdict require_delivered(const ReadView& view, const Context& now,
                          const wire::OrderRecord& order) {
    const bool is_delivered =
        order.status() == wire::DELIVERY_ACCEPTED ||
        (order.status() == wire::COMPLAINED && now.has(Change::kDownloadDuringComplaint)) ||
        (order.status() == wire::SETTLED &&
         share_of(*peek_asset(view, order.asset()), order.buyer()) > 0);
    return is_delivered ? kPass : require_order_status(order, wire::DELIVERED);
}

// The licence exists only from the settlement on, so a download under an order is judged by the licence that it would give.
Verdict try_order(const AccessTerms& terms, const Taking& taking, const Context& now,
                  Overlay& scratch) {
    if (terms.must_deliver) {
        wire::Operation operation;
        operation.mutable_deliver()->set_order(terms.order);
        operation.mutable_deliver()->set_delivered(terms.fingerprint);
        SANQUAN_TRY_PASS(try_out(operation, terms.seller, now, scratch));
    } else if (terms.seal && terms.seal->key().empty()) {
        SANQUAN_TRY_PASS(try_release(terms, now, scratch));
    }
    const wire::OrderRecord order = find_order(scratch, terms.order).record;
    SANQUAN_TRY_PASS(require_delivered(scratch, now, order));
    if (sells_ownership(order)) {
        return check_new_owner(scratch, now, terms);
    }
    SANQUAN_TRY_PASS(require_not_frozen(scratch, now, keys::listing(order.listing())));
    if (find_listing(scratch, order.listing()).record.status() == wire::LISTING_REVOKED) {
        return refuse(Code::kListingStatus);
    }
    wire::GrantRight licence = settlement_terms(scratch, order, now.time);
    licence.set_valid_from_ms(
        std::min(licence.valid_from_ms(), now.time.value));  // an exclusive renewal
    return try_use(write_grant({licence, order.seller(), 0, order.id()}, now, scratch), taking, now,
                   scratch);
}

// A use that was recorded stays good for its download, even if it was the last one.
Verdict require_recorded_use(const ReadView& view, const AccessTerms& terms,
                             const std::string& reference) {
    const auto use = reference.empty()
                         ? nullptr
                         : peek<tables::Reference>(view, terms.holder, kUseReference, reference);
    if (use && use->subject() == terms.grant) {
        return kPass;
    }
    return refuse(terms.uses_left == 0U ? Code::kUseCountExceeded : Code::kAccessUseNeeded);
}

// Whoever was paid for a use cannot take its download back by revoking the licence. An authority can.
void overlook_sellers_revocation(const std::string& grant, const Context& now, Overlay& scratch) {
    const auto usage = or_blank(peek<tables::Use>(scratch, grant));
    if (now.time.value > usage->last_use_ms() + kPaidDownloadMs) {
        return;
    }
    for (const GrantLink& link : grant_chain(scratch, grant)) {
        const std::string& revoker = link.record->revoked_by();
        if (revoker == link.record->grantor() ||
            share_of(*peek_asset(scratch, link.record->asset()), revoker) > 0) {
            wire::GrantRecord restored = *link.record;
            restored.clear_revoked_ms();
            store(scratch, keys::grant(link.id), restored);
        }
    }
}

Verdict check_licensed_file(const ReadView& view, const Context& now, const AccessTerms& terms,
                            const std::string& use) {
    SANQUAN_TRY_PASS(require_active(view, now, terms.seller));
    if (terms.must_deliver && terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    Verdict recorded = terms.is_metered ? require_recorded_use(view, terms, use) : kPass;
    const bool has_paid_fee = terms.basis == AccessBasis::kOrder
                                  ? exists<tables::FirstFee>(view, terms.order)
                                  : terms.is_paid_by_use && recorded.passed();
    const Taking taking{
        .kind = has_paid_fee ? Taking::Kind::kDownloadOfPaidUse : Taking::Kind::kDownload,
        .content = terms.fingerprint};
    Overlay scratch(view);
    if (has_paid_fee && terms.basis == AccessBasis::kGrant && now.has(Change::kPaidUsesKept)) {
        overlook_sellers_revocation(terms.grant, now, scratch);
    }
    SANQUAN_TRY_PASS(terms.basis == AccessBasis::kOrder
                         ? try_order(terms, taking, now, scratch)
                         : try_use(terms.grant, taking, now, scratch));
    SANQUAN_TRY_PASS(require_servable(view, now, terms));
    return recorded;
}

// A call is allowed while the buyer could close its meter and open one for that call.
Verdict try_call(const wire::MeterRecord& meter, const wire::CallOffer& offer, const Context& now,
                 Overlay& scratch) {
    if (meter.status() != wire::METER_OPEN) {
        return refuse(Code::kMeterClosed);
    }
    if (has_ended(with_owners_change(scratch, meter), now.time)) {
        return refuse(Code::kMeterEnded);
    }
    release_meter(scratch, meter, now.time);
    wire::Operation operation;
    wire::OpenMeter& opening = *operation.mutable_open_meter();
    opening.set_reference("trial");
    scratch.erase(keys::reference(meter.buyer(), kMeterReference, opening.reference()));
    opening.set_order(meter.order());
    opening.set_calls(1);
    *opening.mutable_key() = meter.key();
    opening.set_until_ms(now.time.value + 1);
    opening.set_purpose(meter.purpose());
    opening.set_recipient(meter.recipient());
    opening.set_spatial(meter.spatial());
    if (offer.has_price()) {
        *opening.mutable_deposit() = price_of_one_call(offer);
        // An earlier claim may have paid for this call by its rounding.
        if (require_funds(scratch, meter.buyer(), opening.deposit()).refused()) {
            credit(scratch, meter.buyer(), offer.price().currency(), amount_of(opening.deposit()));
        }
    }
    return try_out(operation, meter.buyer(), now, scratch);
}

Verdict check_calls(const ReadView& view, const Context& now, const AccessTerms& terms) {
    if (!terms.calls) {
        return refuse(Code::kCallsNotOffered);
    }
    SANQUAN_TRY_PASS(require_active(view, now, terms.seller));
    if (terms.fingerprint.empty()) {
        return refuse(Code::kAccessNoContent);
    }
    Overlay scratch(view);
    if (terms.meter) {
        return try_call(*terms.meter, *terms.calls, now, scratch);
    }
    Taking taking{Taking::Kind::kCall};
    if (terms.calls->has_price()) {
        taking.price = price_of_one_call(*terms.calls);
    }
    return terms.basis == AccessBasis::kOrder ? try_order(terms, taking, now, scratch)
                                              : try_use(terms.grant, taking, now, scratch);
}

Verdict may_publish_before_4(const ReadView& view, const Context& now, const AccessTerms& terms) {
    SANQUAN_TRY_PASS(tradable(view, now, terms.asset, {}));
    return require_not_withdrawn(view, now, terms.asset, terms.fingerprint);
}

Verdict check_open_file(const ReadView& view, const Context& now, const AccessTerms& terms,
                        const std::string& server, Way way) {
    SANQUAN_TRY_PASS(require_active(view, now, server));
    SANQUAN_TRY_PASS(now.has(Change::kGateDecidesGiving) ? may_give(view, now,
                                                                    {.way = way,
                                                                     .asset = terms.asset,
                                                                     .seller = server,
                                                                     .content = terms.fingerprint})
                                                         : may_publish_before_4(view, now, terms));
    return terms.fingerprint.empty() ? refuse(Code::kAccessNoContent) : kPass;
}

bool may_have_sample(const ReadView& view, const Context& now, const std::string& code,
                     const wire::AssetRecord& asset) {
    return asset.access() == wire::PUBLIC && is_general_without_persons(view, now, code, asset);
}

const std::string& giver_of(const AccessQuestion& question) {
    return question.hosted_for.empty() ? question.asker : question.hosted_for;
}

// Whether the asker is the seller, or the host that it has named for the asset.
bool asks_for(const ReadView& view, const AccessQuestion& question, const std::string& seller,
              const std::string& asset) {
    return (question.hosted_for.empty() || question.hosted_for == seller) &&
           (question.asker == seller || is_agreed(view, {question.asker, seller, asset}));
}

// Anybody gets a sample, so it needs all that a file in the open channel needs.
Verdict judge_sample(const ReadView& view, const Context& now, const AccessQuestion& question,
                     Access& access) {
    const auto asset = load<wire::AssetRecord>(view, keys::asset(question.asset));
    const Bytes digest = asset && may_have_sample(view, now, question.asset, *asset)
                             ? consented_sample(view, now, question.asset)
                             : Bytes();
    // SECURITY: one code for all reasons, so that a hidden asset looks like one that does not exist.
    if (digest.empty()) {
        return refuse(Code::kSampleNotAllowed);
    }
    AccessTerms terms = terms_of_open_channel(view, question.asset);
    SANQUAN_TRY_PASS(check_open_file(view, now, terms, giver_of(question), Way::kSample));
    SANQUAN_TRY_PASS(require_servable(view, now, terms));
    SANQUAN_TRY_PASS(digest_not_banned(view, now, digest));
    terms.basis = AccessBasis::kSample;
    terms.fingerprint = digest;
    access.terms = std::move(terms);
    return kPass;
}

IncludedEditions editions_under(const ReadView& view, const Context& now,
                                const AccessTerms& terms) {
    if (terms.basis == AccessBasis::kGrant) {
        return IncludedEditions::of_grant(view, terms.grant);
    }
    return IncludedEditions::all(terms.basis == AccessBasis::kOpen ? now.time : TimeMs{});
}

// Turns the terms to the edition that is asked for. Before its settlement, an order gives only what it delivers.
Verdict choose_edition(const ReadView& view, const Context& now, std::uint32_t number,
                       AccessTerms& terms) {
    if (number == 0) {
        terms.edition = edition_with(view, terms.asset, terms.fingerprint);
        return kPass;
    }
    SANQUAN_TRY_PASS(require_edition(view, terms.asset, number));
    const wire::EditionRecord edition = *find_edition(view, terms.asset, number);
    terms.edition = number;
    if (terms.basis == AccessBasis::kOrder &&
        peek_order(view, terms.order).record->status() != wire::SETTLED) {
        return edition.content() == terms.fingerprint ? kPass : refuse(Code::kEditionNotIncluded);
    }
    if (edition.content() != terms.fingerprint) {
        terms.fingerprint = edition.content();
        terms.seal = nullptr;
    }
    return editions_under(view, now, terms).check(view, edition);
}

// The owner asks with a key of its own, and a server with the key that signed the request.
// SECURITY: a server sends the file to anybody if a question without a key is allowed, so that one is only about the open channel.
Verdict judge_owners_file(const ReadView& view, const Context& now, const AccessQuestion& question,
                          Access& access) {
    if (!now.has(Change::kOwnersDownload) || !access.signer) {
        return refuse(Code::kAccessNotOpen);
    }
    const std::string owner = access.signer->organisation();
    const auto servers = servers_for_owner(view, now, question.asset, owner);
    const auto server = question.asker == owner && !question.only_delivers
                            ? servers.begin()
                            : std::ranges::find_if(servers, [&](const std::string& seller) {
                                  return asks_for(view, question, seller, question.asset);
                              });
    if (server == servers.end()) {
        return refuse(Code::kAccessNotOpen);
    }
    AccessTerms& terms = access.terms.emplace(terms_of_open_channel(view, question.asset));
    terms.basis = AccessBasis::kOwner;
    terms.seller = *server;
    terms.holder = owner;
    SANQUAN_TRY_PASS(choose_edition(view, now, question.edition, terms));
    SANQUAN_TRY_PASS(check_new_owner(view, now, terms));
    return require_servable(view, now, terms);
}

bool asks_as_party(const AccessQuestion& question, const AccessTerms& terms) {
    return question.hosted_for.empty() &&
           (question.asker == terms.seller ||
            (question.asker == terms.holder && !question.only_delivers));
}

bool may_ask_about(const ReadView& view, const AccessQuestion& question, const AccessTerms& terms) {
    const bool is_party = asks_as_party(question, terms) ||
                          (!terms.calls && asks_for(view, question, terms.seller, terms.asset));
    return is_party && (question.asset.empty() || question.asset == terms.asset);
}

Verdict judge_access(const ReadView& view, const Context& now, const AccessQuestion& question,
                     Access& access) {
    if (question.is_sample) {
        return judge_sample(view, now, question, access);
    }
    if (!question.names_licence()) {
        if (!is_in_open_channel(view, question.asset)) {
            return judge_owners_file(view, now, question, access);
        }
        access.terms = terms_of_open_channel(view, question.asset);
        SANQUAN_TRY_PASS(choose_edition(view, now, question.edition, *access.terms));
        return check_open_file(view, now, *access.terms, giver_of(question), Way::kOpenChannel);
    }
    // SECURITY: somebody else's order looks like one that does not exist.
    std::optional<AccessTerms>& terms = access.terms = terms_of_licence(view, now, question);
    if (!terms || !may_ask_about(view, question, *terms)) {
        terms.reset();
        return refuse(Code::kAccessUnknown);
    }
    if (question.key && (!access.signer || access.signer->organisation() != terms->holder)) {
        return refuse(Code::kAccessWrongKey);
    }
    if (terms->meter && is_opener_removed(view, question.meter, now.time)) {
        return refuse(Code::kAccessWrongKey);
    }
    if (question.is_for_calls || terms->meter) {
        return check_calls(view, now, *terms);
    }
    // SECURITY: the licence for calls may be free, and the asset may have a file as well.
    if (terms->calls) {
        return refuse(Code::kAccessCallsOnly);
    }
    SANQUAN_TRY_PASS(choose_edition(view, now, question.edition, *terms));
    if (question.is_sealed && !terms->seal) {
        return refuse(Code::kOrderNotSealed);
    }
    // SECURITY: plain bytes before the key would cost the buyer nothing, because it could cancel the order.
    if (!question.is_sealed && terms->seal && terms->seal->key().empty()) {
        return refuse(Code::kOrderSealed);
    }
    return check_licensed_file(view, now, *terms, question.use);
}

// The key needs one of them. An office signs for a sample even when that is already public.
Powers powers_to_download(const AccessQuestion& question) {
    if (question.is_sample) {
        return power::kAll;
    }
    return question.names_licence() ? power::kSpend
                                    : power::kSpend | power::kSell | power::kPublish;
}

// A host is answered only while its hosting is in force for these very bytes. Anybody may ask about a sample or the open
// channel, so there the host has to say for whom it asks.
Verdict check_asking_host(const ReadView& view, const Context& now, const AccessQuestion& question,
                          AccessTerms& terms) {
    if (terms.basis == AccessBasis::kOpen || terms.basis == AccessBasis::kSample) {
        if (question.hosted_for.empty()) {
            return kPass;
        }
        terms.seller = question.hosted_for;
    } else if (asks_as_party(question, terms)) {
        return kPass;
    }
    return asks_for(view, question, terms.seller, terms.asset)
               ? require_hosting(view, now,
                                 {question.asker, terms.seller, terms.asset, terms.fingerprint})
               : refuse(Code::kNotHosted);
}

Verdict check_listed_file(const ReadView& view, const Context& now,
                          const wire::CreateListing& listing) {
    AccessTerms terms;
    terms.asset = listing.asset();
    if (const auto asset = peek<tables::Asset>(view, listing.asset())) {
        terms.fingerprint = asset->content();
    }
    SANQUAN_TRY_PASS(require_servable(view, now, terms));
    return require_time_permits(listing.constraints(), now);
}

}  // namespace

Code decide_listed_file(const ReadView& view, const BlockContext& block,
                        const wire::CreateListing& listing) {
    const Verdict verdict = check_listed_file(view, question_context(block), listing);
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

Code decide_edition(const ReadView& view, const BlockContext& block,
                    const wire::EditionRecord& edition) {
    const Context now = question_context(block);
    const std::string nobody;
    Verdict verdict = IncludedEditions::all(TimeMs{}).check(view, edition);
    if (verdict.passed() && now.has(Change::kWithdrawalsReachFurther)) {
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

Access decide_access(const ReadView& view, const BlockContext& block,
                     const AccessQuestion& question) {
    const Context now = question_context(block);
    Access access;
    if (question.key) {
        if (const auto key =
                find_key_with(view, *question.key, powers_to_download(question), block.time)) {
            access.signer = *key;
        }
    }
    if (const Verdict verdict = judge_access(view, now, question, access); verdict.refused()) {
        access.code = verdict.refusal().code;
        access = access_for_review(view, now, question).value_or(access);
    }
    // The holder's own employee is told why. Without a signer, a server would say that the key is unknown.
    if (access.code == Code::kAccessWrongKey && access.terms && question.key && !access.signer) {
        const auto key = find_key_with(view, *question.key, power::kRead, block.time);
        if (key && key->organisation() == access.terms->holder) {
            access.signer = *key;
            access.code = Code::kKeyLacksPower;
        }
    }
    if (access.terms) {
        if (const Verdict host = check_asking_host(view, now, question, *access.terms);
            host.refused()) {
            access.code = host.refusal().code;
            access.terms.reset();
        }
    }
    return access;
}

}  // namespace sanquan::contracts
