#include "contracts/gate/licensee.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/gate/gate.h"
#include "contracts/policy/withdrawn_content.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/editions/earlier_content.h"
#include "contracts/rights/editions/editions.h"
#include "contracts/rights/editions/repeats.h"
#include "contracts/rights/grants/bought.h"
#include "contracts/rights/grants/paid.h"
#include "contracts/rights/grants/use_chain.h"
#include "contracts/rights/stops/standing.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

Way way_of_taking(const ReadView& view, const Context& context, const std::vector<GrantLink>& chain,
                  const Taking& taking) {
    const bool was_paid = std::ranges::any_of(chain, [&](const GrantLink& link) {
        return is_paid(view, context, link.id, *link.record);
    });
    if (taking.kind == Taking::Kind::kCall) {
        const Way unpaid = taking.price ? Way::kPricedCall : Way::kFreeCall;
        return was_paid ? Way::kPaidCall : unpaid;
    }
    if (taking.kind == Taking::Kind::kDownloadOfPaidUse) {
        return Way::kPaidDownload;
    }
    if (taking.price) {
        return pays_agreed_fee(view, context, chain.front(), *taking.price) ? Way::kPaidDownload
                                                                            : Way::kPricedUse;
    }
    if (taking.kind == Taking::Kind::kDownload) {
        return was_paid ? Way::kPaidDownload : Way::kFreeDownload;
    }
    if (!was_paid) {
        return Way::kFreeUse;
    }
    // A stop extends the term. After the original end, a use is therefore checked as strictly as a
    // download. Otherwise data that is banned for ever could be used for ever.
    return context.time.value < chain.front().record->valid_until_ms() ? Way::kPaidUse
                                                                       : Way::kPaidDownload;
}

bool was_corrected(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    const std::string& code = order.asset();
    const auto edition =
        find_edition(view, code, delivered_edition(view, context, order, order.delivered()));
    return edition && edition->replaced_by() != 0 && is_live_data(view, code);
}

// Replaces a stopped file by its latest correction, because the licence's term runs again once a
// correction is published.
Bytes corrected_if_stopped(const ReadView& view, const Context& context,
                           const wire::OrderRecord& order, const Bytes& content) {
    const std::string& code = order.asset();
    if (!context.has(Change::kCorrectionsServeRegainedTime) ||
        require_released(view, code, content).passed()) {
        return content;
    }
    const auto edition = find_edition(view, code, delivered_edition(view, context, order, content));
    const auto latest =
        edition ? find_edition(view, code, original_of(view, *edition).latest()) : edition;
    return latest ? latest->content() : content;
}

// Only the content that stops a licence's clock (rights/stops/clock.h) may refuse its use in the time that it has regained.
// That is no file at all for calls, or once a correction has taken the delivered edition's place.
Bytes content_in_use(const ReadView& view, const Context& context, const wire::OrderRecord& order,
                     Way way) {
    if (way == Way::kPaidUse || !context.has(Change::kEditionStopsAreStops)) {
        return licensed_content(view, context, order);
    }
    if (!exists<tables::CallOffer>(view, order.listing())) {
        return was_corrected(view, context, order)
                   ? Bytes()
                   : corrected_if_stopped(view, context, order,
                                          licensed_content(view, context, order));
    }
    return is_live_data(view, order.asset()) ? Bytes() : peek_asset(view, order.asset())->content();
}

}  // namespace

Verdict may_take(const ReadView& view, const Context& context, const std::vector<GrantLink>& chain,
                 const Taking& taking) {
    const wire::GrantRecord& licence = *chain.front().record;
    const std::string seller = seller_of_use(view, licence);
    Giving giving{.way = way_of_taking(view, context, chain, taking),
                  .asset = licence.asset(),
                  .seller = seller,
                  .party = licence.holder(),
                  .grant = licence.parent(),
                  .purposes = {taking.purpose}};
    const auto order =
        licence.order().empty() ? nullptr : peek_existing<tables::Order>(view, licence.order());
    const bool is_call = taking.kind == Taking::Kind::kCall;
    if (order && taking.price && (is_call || giving.way == Way::kPricedUse)) {
        giving.listing = order->listing();
    }
    // A call is answered from the present content, and the use of a series is of no edition in particular.
    const bool is_of_delivery =
        order && !is_call && taking.content.empty() && ordered_edition(view, *order) == 0;
    const Bytes content =
        is_of_delivery ? content_in_use(view, context, *order, giving.way) : taking.content;
    giving.content = content;
    if (taking.price) {
        giving.price = order ? &order->price() : &*taking.price;
    }
    // Stops of the same content under other names spare only data that was delivered and paid for.
    const LicenseeView of_licensee(
        view, context,
        giving.way == Way::kPaidUse ? licence : wire::GrantRecord::default_instance());
    return may_give(of_licensee, context, giving);
}

Bytes licensed_content(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order) {
    const std::string& code = order.asset();
    const Bytes& delivered = order.delivered();
    const auto asset = peek_asset(view, code);
    if (!context.has(Change::kWithdrawnDeliveryReplaced) || order.status() != wire::SETTLED ||
        delivered == asset->content()) {
        return delivered;
    }
    const bool is_withdrawn =
        require_not_withdrawn(view, context, code, delivered).refused() ||
        (asset->derived() &&
         require_sources_not_withdrawn(view, context, code, *asset, delivered).refused());
    return is_withdrawn ? asset->content() : delivered;
}

}  // namespace sanquan::contracts
