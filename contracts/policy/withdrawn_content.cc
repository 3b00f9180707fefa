#include "contracts/policy/withdrawn_content.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/records.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content_claims.h"
#include "contracts/rights/content_verdicts.h"
#include "contracts/rights/sources.h"

namespace sanquan::contracts {
namespace {

// The latest withdrawal on the holder that came after it took the content; empty if there is none.
std::string withdrawal_after(const ReadView& view, const Context& context,
                             const wire::ContentHolder& holder) {
    const wire::TwinsRecord twins = twins_of(view, holder.asset()).record;
    if (twins.withdrawals() == 0) {
        const auto open = uncounted_withdrawals(view, context, holder.asset());
        return open.empty() ? "" : open.back().id();
    }
    const auto latest = twins.standing().rbegin();
    return latest != twins.standing().rend() && latest->number() > holder.withdrawals()
               ? latest->statement()
               : "";
}

// A step that leaves the digest as it is does not make the product younger.
std::uint64_t product_since(const ReadView& view, const std::string& code,
                            const wire::AssetRecord& product) {
    for (const wire::ContentHolder& holder : holders_of(view, product.content())) {
        if (holder.asset() == code) {
            return holder.since_ms();
        }
    }
    return content_since(view, code, product);
}

}  // namespace

// Withdrawals from before the upgrade, or before the data was classed as personal, were never counted.
std::vector<wire::StatementMark> uncounted_withdrawals(const ReadView& view, const Context& context,
                                                       const std::string& code) {
    auto open = live_statements(view, context.time, {kWithdrawalForm, keys::asset(code)});
    if (!open.empty() &&
        (load_asset(view, code).source_class() != wire::PERSONAL_DATA ||
         load_ties(view, code).released() || twin_rests(view, code, load_asset(view, code)))) {
        open.clear();
    }
    return open;
}

// The asset's own twins count, and the holders before them: a copy must not stop the original.
// Those who lost a decision bind neither its winner nor the winner's copies.
std::string withdrawal_of(const ReadView& view, const Context& context, const std::string& code,
                          ByteView digest) {
    const ContentHolders holders = holders_of(view, digest);
    const std::string first = twins_of(view, code).first;
    const auto own = std::ranges::find_if(
        holders, [&](const auto& holder) { return twins_of(view, holder.asset()).first == first; });
    const auto end = own == holders.end() ? own : own + 1;
    const auto origin = std::find_if(holders.begin(), end, [&](const auto& holder) {
        return own != holders.end() && holder.asset() == own->origin();
    });
    for (auto holder = origin == end ? holders.begin() : origin; holder != end; ++holder) {
        if (std::string statement = withdrawal_after(view, context, *holder); !statement.empty()) {
            return statement;
        }
    }
    return {};
}

std::string withdrawal_of_source(const ReadView& view, const std::string& code,
                                 const wire::AssetRecord& product) {
    const auto derivation = peek_existing<wire::DerivationRecord>(view, keys::derivation(code));
    const auto sources = sources_of(view, derivation->inputs());
    SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
    for (const wire::AggregationInput& source : *sources) {
        const wire::TwinsRecord twins = twins_of(view, source.asset()).record;
        const auto latest = twins.standing().rbegin();
        if (latest != twins.standing().rend() && latest->time_ms() > derivation->time_ms() &&
            latest->time_ms() > product_since(view, code, product)) {
            return latest->statement();
        }
    }
    return {};
}

}  // namespace sanquan::contracts
