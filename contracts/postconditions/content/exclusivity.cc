// Across assets, an exclusive right clashes with every running right of its kind, whatever their actions and constraints.
#include <algorithm>

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/postconditions/content/guards.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"

namespace sanquan::contracts::content_postcondition {
namespace {

// An asset that an appeal can bring back brings its rights back too.
bool is_over(const ReadView& view, const Context& context, const std::string& code) {
    const auto asset = peek_existing<tables::Asset>(view, code);
    return has_ended(asset->status()) && context.time.value >= asset->appeal_ends_ms();
}

Verdict refuse_clash(const std::string& code, const std::string& other, bool exclusive) {
    return refuse(Code::kContentExclusive, {fact("asset", code), fact("same_content_as", other)},
                  {exclusive ? fact("exclusive", "no") : fact("asset", other)});
}

// A copy that the owners consented to has other owners, so neither side can promise to be the only source.
Verdict require_only_source(const ReadView& view, const Context& context, const std::string& code,
                            const Twins& twins) {
    for (const std::string& copy : twins.record.copies()) {
        if (!is_over(view, context, copy)) {
            return refuse_clash(code, copy, /*exclusive=*/true);
        }
    }
    // Its owners' feed may have delivered the content as a batch. Once the asset is sold, the feed no longer can.
    const wire::AssetRecord asset = load_asset(view, code);
    for (const wire::ContentHolder& holder : holders_of(view, asset.content())) {
        if (holder.ceded() && holder.asset() != code &&
            have_same_owners(asset, load_asset(view, holder.asset())) &&
            has_running_right(view, context, holder.asset(), wire::USAGE)) {
            return refuse_clash(code, holder.asset(), /*exclusive=*/true);
        }
    }
    const wire::ContentTiesRecord first = load_ties(view, twins.first);
    const bool is_second = first.title() == wire::COPY_CONSENTED && !first.released() &&
                           !is_over(view, context, lead_of(view, first.copy_of()));
    return is_second ? refuse_clash(code, first.copy_of(), /*exclusive=*/true) : kPass;
}

}  // namespace

bool has_running_right(const ReadView& view, const Context& context, const std::string& code,
                       wire::Right right) {
    const auto index = peek<tables::Grants>(view, code);
    if (!index || is_over(view, context, code)) {
        return false;
    }
    return right == wire::USAGE
               ? context.time.value < index->usage_until_ms() || is_sold(view, context, code)
               : context.time.value < index->operation_until_ms();
}

bool has_exclusive_right(const ReadView& view, const Context& context, const std::string& code,
                         wire::Right right) {
    if (!has_running_right(view, context, code, right)) {
        return false;
    }
    const auto index = peek_existing<tables::Grants>(view, code);
    return (right == wire::USAGE && index->open_exclusive_deliveries() > 0) ||
           std::ranges::any_of(index->exclusive(), [&](const std::string& grant) {
               return peek_term(view, grant)->right() == right &&
                      context.time.value < running_term(view, context, grant).until;
           });
}

Verdict require_no_clash(const ReadView& view, const Context& context, const std::string& code,
                         wire::Right right, bool exclusive) {
    const Twins twins = twins_of(view, code);
    for (const std::string& other : twins.record.licensed()) {
        if (other == code) {
            continue;
        }
        if (has_exclusive_right(view, context, other, right)) {
            return refuse_clash(code, other, /*exclusive=*/false);
        }
        if (exclusive && has_running_right(view, context, other, right)) {
            return refuse_clash(code, other, exclusive);
        }
    }
    return exclusive && right == wire::USAGE ? require_only_source(view, context, code, twins)
                                             : kPass;
}

}  // namespace sanquan::contracts::content_postcondition
