// A withdrawal of consent reaches all content that the asset and its twins have had, and the products made of it.
// Only content that they take on afterwards is clear. Counting withdrawals orders them even within one block.
#include <algorithm>
#include <cstdint>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rows.h"
#include "contracts/doors/content/guards.h"
#include "contracts/policy/statements.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/content_verdicts.h"
#include "contracts/rights/sources.h"
#include "ledger/model/content_keys.h"

namespace sanquan::contracts::content_door {
namespace {

// An open withdrawal from before the upgrade was never counted.
std::uint64_t withdrawals_of(const ReadView& view, const Context& context,
                             const std::string& code) {
    const std::uint64_t counted = twins_of(view, code).record.withdrawals();
    if (counted > 0) {
        return counted;
    }
    const auto open =
        live_statements(view, context.time, {"consent-withdrawal", keys::asset(code)});
    return !open.empty() && binds_twins(view, code) ? 1 : 0;
}

// The asset's own twins count, and the holders before them: a copy must not stop the original.
std::string withdrawn_from(const ReadView& view, const Context& context, const std::string& code,
                           ByteView digest) {
    const std::string first = twins_of(view, code).first;
    const bool is_decided = load_ties(view, first).title() == wire::COPY_DECIDED;
    for (const wire::ContentHolder& holder : holders_of(view, digest)) {
        const std::string& other = holder.asset();
        const bool is_own = twins_of(view, other).first == first;
        const bool is_overruled =
            !is_own && is_decided && has_ended(load_asset(view, lead_of(view, other)).status());
        if (!is_overruled && withdrawals_of(view, context, other) > holder.withdrawals()) {
            return other;
        }
        if (is_own) {
            break;
        }
    }
    return {};
}

Verdict refuse_withdrawn(const std::string& code, const std::string& withdrawn) {
    return refuse(Code::kContentWithdrawn, {fact("asset", code), fact("withdrawn_from", withdrawn)},
                  {fact("first", "process_asset")});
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

void note_withdrawal(Passage& passage, const std::string& code) {
    if (!binds_twins(passage.overlay, code)) {
        return;
    }
    Twins twins = twins_of(passage.overlay, code);
    twins.record.set_withdrawals(twins.record.withdrawals() + 1);
    twins.record.set_withdrawn_ms(passage.context.time.value);
    store_twins(passage.overlay, twins);
}

std::uint64_t settle_withdrawals(Passage& passage, const std::string& code) {
    const std::uint64_t withdrawals = withdrawals_of(passage.overlay, passage.context, code);
    if (withdrawals > twins_of(passage.overlay, code).record.withdrawals()) {
        note_withdrawal(passage, code);
    }
    return withdrawals;
}

Verdict guard_deletion(Passage& passage, const wire::StatementRecord& certificate) {
    const ReadView& view = passage.before();
    const std::string& code = certificate.asset();
    const wire::AssetRecord asset = load_asset(view, code);
    const auto withdrawal = find_statement(view, certificate.terms().answers());
    // An asset that cannot be processed is not traded either, and its owners must still be able to answer.
    if (!withdrawal || asset.content().empty() || asset.certificate().empty() ||
        has_ended(asset.status())) {
        return kPass;
    }
    const bool is_counted = twins_of(view, code).record.withdrawals() > 0;
    if (content_since(view, code, asset) < withdrawal->made_ms() ||
        (is_counted && !withdrawn_from(view, passage.context, code, asset.content()).empty())) {
        return refuse_withdrawn(code, code);
    }
    return kPass;
}

Verdict guard_derivation(Passage& passage, const Written<wire::DerivationRecord>& derivation) {
    if (derivation.before || !derivation.after) {
        return kPass;
    }
    const ReadView& view = passage.overlay;
    for (const wire::AggregationInput& input : derivation.after->inputs()) {
        const wire::AssetRecord source = load_asset(view, input.asset());
        SANQUAN_TRY_PASS(
            require_not_withdrawn(view, passage.context, input.asset(), source.content()));
        if (source.derived()) {
            SANQUAN_TRY_PASS(
                require_sources_not_withdrawn(view, passage.context, input.asset(), source));
        }
    }
    return kPass;
}

// A withdrawal stops trade only under the policy, as it does on the asset itself.
Verdict require_not_withdrawn(const ReadView& view, const Context& context, const std::string& code,
                              ByteView digest) {
    const std::string withdrawn = withdrawn_from(view, context, code, digest);
    return withdrawn.empty() || !policy_applies(view, context.height)
               ? kPass
               : refuse_withdrawn(code, withdrawn);
}

Verdict require_sources_not_withdrawn(const ReadView& view, const Context& context,
                                      const std::string& code, const wire::AssetRecord& product) {
    if (!policy_applies(view, context.height)) {
        return kPass;
    }
    const auto derivation = peek_existing<wire::DerivationRecord>(view, keys::derivation(code));
    const auto sources = sources_of(view, derivation->inputs());
    SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
    for (const wire::AggregationInput& source : *sources) {
        const std::uint64_t withdrawn_ms = twins_of(view, source.asset()).record.withdrawn_ms();
        if (withdrawn_ms > derivation->time_ms() &&
            withdrawn_ms > product_since(view, code, product)) {
            return refuse_withdrawn(code, source.asset());
        }
    }
    return kPass;
}

}  // namespace sanquan::contracts::content_door
