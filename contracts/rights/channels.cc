#include "contracts/rights/channels.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/operation_rows.h"
#include "contracts/odrl/odrl.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

std::optional<wire::ChannelRecord> find_channel(const ReadView& view, const Context& context,
                                                const std::string& asset) {
    const auto channel =
        context.has(Change::kChannels) ? peek<tables::Channel>(view, asset) : nullptr;
    return channel ? std::optional(*channel) : std::nullopt;
}

Verdict channel_forbids(const std::string& asset, const wire::ChannelRecord& record, Fact needed) {
    return refuse(Code::kChannelForbids,
                  {fact("asset", asset), fact("channel", wire::Channel_Name(record.channel()))},
                  {std::move(needed)});
}

Verdict check_channel_of(const wire::CreateListing& terms, const Context& context,
                         const ReadView& view) {
    if (terms.mode() == wire::TRADE_MODE || terms.mode() == wire::COOPERATION_MODE ||
        has_operand(terms.constraints(), "payAmount")) {
        return require_channel_allows(view, context, terms.asset(), Consideration::kMoney);
    }
    return terms.mode() == wire::EXCHANGE_MODE
               ? require_channel_allows(view, context, terms.asset(), Consideration::kData)
               : kPass;
}

Verdict check_channel_of(const wire::PlaceOrder& order, const Context& context,
                         const ReadView& view) {
    const auto listing = peek_existing<tables::Listing>(view, order.listing());
    return check_channel_of(listing->terms(), context, view);
}

Verdict check_channel_of(const wire::TradeOwnership& sale, const Context& context,
                         const ReadView& view) {
    return require_channel_allows(view, context, sale.asset(), Consideration::kMoney);
}

// A product has a channel of its own, so it would carry shared data past the authorised bodies.
Verdict check_channel_of(const wire::AggregateAssets& aggregation, const Context& context,
                         const ReadView& view) {
    for (const wire::AggregationInput& input : aggregation.inputs()) {
        const auto record = find_channel(view, context, input.asset());
        if (record && record->channel() == wire::CHANNEL_SHARE) {
            return channel_forbids(input.asset(), *record, fact("first", "set_channel"));
        }
    }
    return kPass;
}

}  // namespace

Verdict require_channel_allows(const ReadView& view, const Context& context,
                               const std::string& asset, Consideration consideration) {
    const auto record = find_channel(view, context, asset);
    if (!record ||
        (record->channel() == wire::CHANNEL_EXCHANGE && consideration == Consideration::kData)) {
        return kPass;
    }
    return channel_forbids(asset, *record, fact("channel", "CHANNEL_TRADE"));
}

Verdict check_channel_of_grant(const ReadView& view, const Context& context,
                               const wire::GrantRight& terms, const std::string& grantor) {
    const auto record = find_channel(view, context, terms.asset());
    if (!record) {
        return kPass;
    }
    if (has_operand(terms.constraints(), "payAmount") || terms.has_price_min()) {
        return channel_forbids(terms.asset(), *record, fact("price", "none"));
    }
    if (record->channel() == wire::CHANNEL_OPEN && terms.exclusive() &&
        terms.right() == wire::USAGE) {
        return channel_forbids(terms.asset(), *record, fact("exclusive", "no"));
    }
    if (record->channel() != wire::CHANNEL_SHARE) {
        return kPass;
    }
    // Under a provision, the owners' consent names the recipients (postconditions/giving/provision_guard.cc).
    if (context.has(Change::kProvision) && terms.right() == wire::USAGE && terms.parent().empty()) {
        return kPass;
    }
    const wire::AssetRecord asset = load_asset(view, terms.asset());
    for (const std::string& party : {grantor, terms.holder()}) {
        if (share_of(asset, party) == 0 &&
            !std::binary_search(record->bodies().begin(), record->bodies().end(), party)) {
            return refuse(Code::kBodyNotAuthorised,
                          {fact("asset", terms.asset()), fact("organisation", party)},
                          {fact("first", "set_channel")});
        }
    }
    return kPass;
}

Verdict check_channels(const wire::Operation& operation, const Context& context,
                       const ReadView& view) {
    if (!context.has(Change::kChannels)) {
        return kPass;
    }
    return apply_if_named<columns::kChannels>(
        operation, [&](const auto& message) { return check_channel_of(message, context, view); });
}

}  // namespace sanquan::contracts
