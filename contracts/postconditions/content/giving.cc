// A grant, a listing, an order or a delivery gives somebody the content. It must therefore respect
// the rights and duties on other assets that have the same content.
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/policy/trade_stops.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/editions/earlier_content.h"

namespace sanquan::contracts::content_postcondition {
namespace {

struct GivenRight {
    const std::string& code;
    wire::Right right = wire::USAGE;
    bool exclusive = false;
    bool leaves_owners = true;
};

Verdict check_giving(WriteSet& writes, const GivenRight& giving, const wire::AssetRecord& asset) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    const std::string& code = giving.code;
    if (!context.has(Change::kGateDecidesGiving)) {
        SANQUAN_TRY_PASS(check_giving_before_4(writes, code, asset, giving.leaves_owners));
    }
    const auto ties = peek<tables::ContentTies>(view, code);
    if (!ties) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_no_clash(view, context, code, giving.right, giving.exclusive));
    return ties->released() ? kPass : note_licensed(writes, code);
}

// Duties that a twin takes on later stop new offers and orders, but no delivery that was paid for.
Verdict check_new_giving(WriteSet& writes, const GivenRight& giving,
                         const wire::AssetRecord& asset) {
    SANQUAN_TRY_PASS(check_giving(writes, giving, asset));
    const auto ties = peek<tables::ContentTies>(writes.overlay, giving.code);
    return !ties || ties->released() ? kPass
                                     : require_duties_of_twins(writes.overlay, giving.code, asset);
}

// A batch that is another asset's content is bound by that asset's exclusive rights and stops.
Verdict check_shared_part(const ReadView& view, const Context& context, const std::string& code,
                          const std::string& other) {
    if (has_exclusive_right(view, context, other, wire::USAGE) ||
        has_exclusive_right(view, context, other, wire::OPERATION_MANAGEMENT) ||
        has_exclusive_right(view, context, code, wire::USAGE)) {
        return refuse(Code::kContentExclusive,
                      {fact("asset", code), fact("same_content_as", other)},
                      {fact("asset", other)});
    }
    SANQUAN_TRY_PASS(require_no_clash(view, context, other, wire::USAGE, /*exclusive=*/false));
    return require_no_trade_stop(own_trade_stops(view, context, other, {}));
}

Verdict check_delivered_content(const WriteSet& writes, const wire::OrderRecord& order,
                                const wire::AssetRecord& asset) {
    const ReadView& view = writes.overlay;
    const Context& context = writes.context;
    const std::string& code = order.asset();
    const Bytes& digest = order.delivered();
    if (digest != asset.content()) {
        // Otherwise a seller could use any asset to hand out content that belongs to other owners.
        const ContentClaim claim = claim_to(view, context, code, asset, digest);
        if (claim.lacks_title()) {
            return refuse_copy(code, claim.earlier, digest);
        }
        if (claim.title == wire::COPY_PART) {
            SANQUAN_TRY_PASS(check_shared_part(view, context, code, claim.earlier));
            SANQUAN_TRY_PASS(require_not_withdrawn(view, context, claim.earlier, digest));
        }
        return require_not_withdrawn(view, context, code, digest);
    }
    const Bytes ordered = ordered_content(view, order, asset);
    if (ordered == digest || context.signers.contains(order.buyer())) {
        return kPass;
    }
    return refuse(Code::kContentNotOrdered, {hex_fact("delivered", digest)},
                  {hex_fact("delivered", ordered), fact("signature_of", order.buyer())});
}

}  // namespace

Verdict guard_grant(WriteSet& writes, const Written<wire::GrantRecord>& written) {
    // The licence of an order was judged when it was delivered.
    if (written.before || !written.after || !written.after->order().empty()) {
        return kPass;
    }
    const wire::GrantRecord& grant = *written.after;
    const wire::AssetRecord asset = load_asset(writes.overlay, grant.asset());
    SANQUAN_TRY_PASS(tie_old_twin(writes, grant.asset(), asset));
    return check_new_giving(
        writes,
        {grant.asset(), grant.right(), grant.exclusive(), share_of(asset, grant.holder()) == 0},
        asset);
}

Verdict guard_listing(WriteSet& writes, const Written<wire::ListingRecord>& written) {
    if (written.before || !written.after) {
        return kPass;
    }
    const wire::CreateListing& terms = written.after->terms();
    const wire::AssetRecord asset = load_asset(writes.overlay, terms.asset());
    SANQUAN_TRY_PASS(tie_old_twin(writes, terms.asset(), asset));
    return check_new_giving(writes, {terms.asset(), wire::USAGE, terms.exclusive()}, asset);
}

Verdict guard_ordered_content(WriteSet& writes, const Written<wire::OrderRecord>& written) {
    if (!written.after) {
        return kPass;
    }
    const wire::OrderRecord& order = *written.after;
    const bool delivers =
        !order.delivered().empty() && (!written.before || written.before->delivered().empty());
    if (written.before && !delivers) {
        return kPass;
    }
    const ReadView& view = writes.overlay;
    const auto asset = peek_existing<tables::Asset>(view, order.asset());
    if (!written.before) {
        SANQUAN_TRY_PASS(tie_old_twin(writes, order.asset(), *asset));
        track_order(writes.overlay, order, *asset);
    }
    if (asset->derived() || exists<tables::ContentTies>(view, order.asset())) {
        const auto listing = peek<tables::Listing>(view, order.listing());
        const GivenRight giving{order.asset(), wire::USAGE,
                                listing && listing->terms().exclusive()};
        SANQUAN_TRY_PASS(written.before ? check_giving(writes, giving, *asset)
                                        : check_new_giving(writes, giving, *asset));
    }
    return delivers ? check_delivered_content(writes, order, *asset) : kPass;
}

}  // namespace sanquan::contracts::content_postcondition
