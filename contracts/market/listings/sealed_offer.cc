#include "contracts/market/listings/sealed_offer.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/listings/plans.h"
#include "contracts/market/orders/first_fee.h"
#include "contracts/money/meter_records.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_claims.h"
#include "contracts/rights/content/content_verdicts.h"
#include "contracts/rights/grants/rights_query.h"
#include "contracts/rights/sources.h"
#include "ledger/codec/escrow.pb.h"
#include "ledger/model/escrow_keys.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

constexpr std::string_view kSealedOfferForm = "sealed-offer";
constexpr std::string_view kSealedConsentForm = "sealed-consent";

// BOUND: each source costs an order several more reads.
constexpr std::size_t kSealedSourcesMax = 16;

bool is_among_signers(const std::vector<wire::StatementMark>& marks, const std::string& signer) {
    return std::ranges::any_of(
        marks, [&](const auto& mark) { return mark.signer() == signer && !mark.negative(); });
}

std::vector<std::string> asset_and_sources(const ReadView& view, const std::string& code) {
    std::vector<std::string> codes{code};
    if (const auto derivation = peek<tables::Derivation>(view, code)) {
        for (const wire::AggregationInput& source :
             sources_of(view, derivation->inputs())
                 .value_or(std::vector<wire::AggregationInput>())) {
            codes.push_back(source.asset());
        }
    }
    return codes;
}

bool has_no_persons(const wire::AssetRecord& asset) {
    return asset.source_class() == wire::ENTERPRISE_DATA ||
           asset.source_class() == wire::PUBLIC_DATA;
}

// A product's level already follows its sources.
// SECURITY: the refusals name no source and no owner, because any member may try an order out.
Verdict require_harmless(const ReadView& view, const Context& context,
                         const std::vector<std::string>& codes) {
    const auto is_impersonal = [&](const std::string& code) {
        return has_no_persons(load_asset(view, code));
    };
    return is_general_without_persons(view, context, codes.front(),
                                      load_asset(view, codes.front())) &&
                   std::ranges::all_of(codes, is_impersonal)
               ? kPass
               : refuse(Code::kSealedNotAllowed, {},
                        {fact("level", "GENERAL"),
                         fact("source_class", "ENTERPRISE_DATA, PUBLIC_DATA")});
}

Verdict require_owners_consent(const ReadView& view, const Context& context,
                               const std::string& code) {
    const Bytes subject = keys::asset(code);
    const auto consents = live_statements(view, context.time, {kSealedConsentForm, subject});
    const wire::AssetRecord asset = load_asset(view, code);
    for (const wire::OwnershipShare& owner : asset.owners()) {
        if (!is_among_signers(consents, owner.organisation())) {
            return refuse(Code::kSealedConsentMissing, {}, {fact("form", kSealedConsentForm)});
        }
    }
    return kPass;
}

Verdict require_sealable_content(const ReadView& view, const std::string& code,
                                 const Bytes& content) {
    if (!content.empty() && content == load_asset(view, code).content()) {
        return kPass;
    }
    const auto batches = peek<tables::Collection>(view, code);
    if (!batches || std::ranges::count(batches->contents(), content) == 0) {
        return refuse(Code::kContentNotRegistered,
                      {fact("asset", code), hex_fact("content", content)});
    }
    // A batch that is another asset's content has owners and a level of its own.
    const bool is_foreign = std::ranges::any_of(
        holders_of(view, content), [&](const auto& holder) { return holder.asset() != code; });
    return is_foreign || exists<tables::DigestVerdicts>(view, in_hex(content))
               ? refuse(Code::kSealedNotAllowed, {hex_fact("content", content)})
               : kPass;
}

// A bad chunk is proven with the inner states of SHA-256, which cannot lead to an SM3 fingerprint.
Verdict require_sealing_suite(const Context& context, std::string_view field) {
    return context.chain.suite == Suite::kSm ? refuse(Code::kNotInSuite, {fact("field", field)})
                                             : kPass;
}

}  // namespace

bool is_general_without_persons(const ReadView& view, const Context& context,
                                const std::string& code, const wire::AssetRecord& asset) {
    return has_no_persons(asset) &&
           with_all_verdicts(view, context, code, asset).level() == wire::GENERAL;
}

Verdict check_sealed_offer(const ReadView& view, const Context& context,
                           const wire::ListingRecord& listing, const Bytes& content) {
    SANQUAN_TRY_PASS(require_sealing_suite(context, "sealed_content"));
    const Bytes subject = keys::listing(listing.id());
    const bool is_offered =
        is_sealed_only(view, listing.id()) ||
        is_among_signers(live_statements(view, context.time, {kSealedOfferForm, subject}),
                         listing.seller());
    if (!is_offered || find_call_offer(view, listing.id())) {
        return refuse(Code::kSealedNotOffered, {fact("listing", listing.id())},
                      {fact("form", kSealedOfferForm)});
    }
    if (const auto chosen = chosen_host(view, listing.seller())) {
        return refuse(Code::kSealedNotOffered, {fact("host", chosen->host())});
    }
    // Only the first of its editions would be sealed.
    if (plan_of(view, listing.id())->plan().subscription()) {
        return refuse(Code::kSealedNotAllowed, {fact("subscription", "yes")});
    }
    // The key would open the file before any use is paid.
    if (context.has(Change::kFirstDownloadPaysFee) &&
        fee_exceeds_price(listing.terms(), listing.terms().price())) {
        return refuse(Code::kSealedNotAllowed, {}, {fact("price", "at least the fee per use")});
    }
    // A free delivery can be settled at once, which would leave no time for a proof. An agreement delivers as it is signed.
    if (listing.terms().mode() != wire::TRADE_MODE || !listing.terms().has_price()) {
        return refuse(Code::kSealedNotAllowed, {fact("price", "none")});
    }
    return check_sealable(view, context, listing.terms().asset(), content);
}

Verdict check_sealable(const ReadView& view, const Context& context, const std::string& asset,
                       const Bytes& content) {
    SANQUAN_TRY_PASS(require_sealing_suite(context, "sealed_content"));
    const std::vector<std::string> codes = asset_and_sources(view, asset);
    if (codes.size() - 1 > kSealedSourcesMax) {
        return refuse(Code::kSealedNotAllowed, {fact("sources", codes.size() - 1)},
                      {fact("at_most", kSealedSourcesMax)});
    }
    SANQUAN_TRY_PASS(require_harmless(view, context, codes));
    for (const std::string& code : codes) {
        SANQUAN_TRY_PASS(require_owners_consent(view, context, code));
    }
    return require_sealable_content(view, codes.front(), content);
}

Code decide_sealed_offer(const ReadView& view, const BlockContext& block,
                         const wire::ListingRecord& listing) {
    const auto asset = peek<tables::Asset>(view, listing.terms().asset());
    const Verdict verdict = check_sealed_offer(view, question_context(block), listing,
                                               asset ? asset->content() : Bytes());
    return verdict.refused() ? verdict.refusal().code : Code::kOk;
}

bool is_sealed_only(const ReadView& view, const std::string& listing) {
    return exists<tables::Sealing>(view, listing);
}

Verdict check_sealed_only(const wire::CreateListing& listing, const Context& context) {
    if (!listing.sealed_only()) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_sealing_suite(context, "sealed_only"));
    return listing.mode() == wire::TRADE_MODE && !listing.has_calls() &&
                   !fee_exceeds_price(listing, listing.price())
               ? kPass
               : refuse(Code::kSealedNotAllowed, {fact("field", "sealed_only")},
                        {fact("mode", "TRADE_MODE"), fact("calls", "none")});
}

void store_sealed_only(Overlay& overlay, wire::ListingRecord& listing) {
    if (listing.terms().sealed_only()) {
        wire::SealingRecord record;
        record.set_sealed_only(true);
        store(overlay, keys::sealing(listing.id()), record);
        listing.mutable_terms()->clear_sealed_only();
    }
}

}  // namespace sanquan::contracts
