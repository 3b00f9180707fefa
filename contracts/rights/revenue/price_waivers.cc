#include "contracts/rights/revenue/price_waivers.h"

#include <algorithm>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content/content_ties.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/revenue/minority.h"
#include "contracts/rights/revenue/revenue_terms.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/split_keys.h"

namespace sanquan::contracts {
namespace {

std::vector<RoyaltySource> priced_sources(const ReadView& view, const std::string& code) {
    std::vector<RoyaltySource> sources = royalty_sources_of(view, code, {});
    std::erase_if(sources, [&](const RoyaltySource& source) {
        return !source.terms ||
               !(source.terms->has_price_min() ||
                 or_blank(peek<tables::RevenuePromise>(view, source.grant))->has_call_price_min());
    });
    return sources;
}

}  // namespace

void note_waivers(Overlay& overlay, const Context& context, const std::string& code,
                  ByteView sample) {
    const Bytes key = keys::price_waiver(code, sample);
    const auto earlier = or_blank(peek<wire::WaiverRecord>(overlay, key));
    wire::WaiverRecord record;
    for (const RoyaltySource& source : priced_sources(overlay, code)) {
        if (std::ranges::count(earlier->grants(), source.grant) > 0 ||
            (require_owner_signatures(overlay, context, *source.record).passed() &&
             require_pact_allows_gift(overlay, context, source.asset).passed())) {
            insert_ascending(*record.mutable_grants(), source.grant);
        }
    }
    if (!record.grants().empty()) {
        store(overlay, key, record);
    }
}

Verdict require_minimum_prices_waived(const ReadView& view, const Context& context,
                                      const std::string& code, ByteView sample) {
    if (!context.has(Change::kMinimumPriceBindsPublication)) {
        return kPass;
    }
    const auto waived = or_blank(peek<wire::WaiverRecord>(view, keys::price_waiver(code, sample)));
    const auto product = peek_asset(view, code);
    for (const RoyaltySource& source : priced_sources(view, code)) {
        // Every owner of the product consents to a sample, but a majority opens the channel.
        const bool has_consented = have_same_owners(*source.record, *product) &&
                                   (!sample.empty() || product->owners_size() == 1);
        if (!has_consented && std::ranges::count(waived->grants(), source.grant) == 0) {
            return refuse(Code::kBelowLeastPrice, {fact("asset", source.asset)},
                          {fact("signature_of", source.record->owners_size() == 1
                                                    ? largest_owner(*source.record)
                                                    : "the owners")});
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts
