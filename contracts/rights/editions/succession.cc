#include "contracts/rights/editions/succession.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/holding.pb.h"

namespace sanquan::contracts {

std::vector<OrderHandover> handovers_of(const ReadView& view, const wire::OrderRecord& order) {
    const auto succession = peek<tables::Succession>(view, order.asset());
    if (!succession || order.listing().empty() ||
        !or_blank(peek<tables::Plan>(view, order.listing()))->plan().subscription()) {
        return {};
    }
    // A delegate's right ends with that of its principal.
    const std::vector<GrantLink> chain =
        term_chain(view, peek_existing<tables::Listing>(view, order.listing())->terms().grant());
    std::vector<OrderHandover> handovers;
    bool has_left = false;
    for (const wire::SeriesHandover& handover : succession->handovers()) {
        if (handover.time_ms() >= order.placed_ms()) {
            has_left = has_left || std::ranges::any_of(chain, [&](const GrantLink& link) {
                           return std::ranges::count(handover.left(), link.record->holder()) > 0;
                       });
            handovers.push_back({handover, has_left});
        }
    }
    return handovers;
}

std::vector<Heir> heirs_of(const ReadView& view, const wire::OrderRecord& order) {
    std::vector<Heir> heirs;
    for (const auto& [handover, has_seller_left] : handovers_of(view, order)) {
        if (has_seller_left) {
            heirs.push_back({handover.heir(), handover.time_ms(), handover.editions()});
        }
    }
    return heirs;
}

std::string server_of(const ReadView& view, const wire::OrderRecord& order) {
    const std::vector<Heir> heirs = heirs_of(view, order);
    return heirs.empty() ? order.seller() : heirs.back().organisation;
}

}  // namespace sanquan::contracts
