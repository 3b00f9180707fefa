#include "contracts/market/disputes.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// A panel rules once its missing opinions cannot change the result, or once they are overdue.
std::optional<Ruling> ruling_of_panel(const ReadView& view, const wire::Panel& panel,
                                      ChainProfile profile, TimeMs now) {
    std::vector<std::uint32_t> refunds;
    for (const wire::PanelSeat& seat : panel.seats()) {
        if (!seat.opinion().empty()) {
            refunds.push_back(seat.refund_basis_points());
        }
    }
    const std::size_t majority = (static_cast<std::size_t>(panel.seats_size()) / 2) + 1;
    if (refunds.size() < majority) {
        return std::nullopt;
    }
    std::ranges::sort(refunds);
    const std::uint32_t supported = refunds[refunds.size() - majority];
    const TimeMs ruled{supported == refunds[majority - 1]
                           ? panel.last_opinion_ms()
                           : std::max(panel.last_opinion_ms(), panel.opinions_due_ms())};
    if (now < ruled) {
        return std::nullopt;
    }
    return Ruling{supported, panel.appeal_periods() == 0
                                 ? ruled
                                 : add_periods(view, profile, ruled, panel.appeal_periods())};
}

}  // namespace

std::string_view name_of(DisputeStatus status) {
    constexpr auto kNames = std::to_array<std::string_view>(
        {"OPENED", "PANEL", "DECIDED", "APPEALED", "FINAL", "CLOSED"});
    return kNames[static_cast<std::size_t>(status)];
}

wire::DisputeRecord dispute_of(const ReadView& view, const wire::OrderRecord& order) {
    if (auto recorded = load<wire::DisputeRecord>(view, keys::dispute(order.id()))) {
        return std::move(*recorded);
    }
    wire::DisputeRecord dispute;
    dispute.set_buyer(order.buyer());
    dispute.set_seller(order.seller());
    dispute.set_exchange(order.exchange());
    if (order.has_price()) {
        *dispute.mutable_price() = order.price();
    }
    dispute.mutable_complaint()->set_organisation(order.buyer());
    dispute.mutable_complaint()->set_evidence(order.complaint());
    return dispute;
}

std::optional<Ruling> standing_ruling(const ReadView& view, const wire::DisputeRecord& dispute,
                                      ChainProfile profile, TimeMs now) {
    if (auto second = ruling_of_panel(view, dispute.appeal_panel(), profile, now)) {
        return second;
    }
    auto first = ruling_of_panel(view, dispute.panel(), profile, now);
    if (first && dispute.has_appeal()) {
        first->final_from = TimeMs{dispute.appeal_lapses_ms()};
    }
    return first;
}

std::optional<Ruling> pending_ruling(const ReadView& view, const Context& context,
                                     const wire::OrderRecord& order) {
    if (!context.has(Change::kDisputePanels) || order.status() != wire::COMPLAINED) {
        return std::nullopt;
    }
    return standing_ruling(view, dispute_of(view, order), context.chain.profile, context.time);
}

DisputeStatus dispute_status(const ReadView& view, const wire::OrderRecord& order,
                             const wire::DisputeRecord& dispute, ChainProfile profile, TimeMs now) {
    if (order.status() != wire::COMPLAINED) {
        return DisputeStatus::kClosed;
    }
    const auto ruling = standing_ruling(view, dispute, profile, now);
    if (!ruling) {
        return dispute.has_panel() ? DisputeStatus::kPanel : DisputeStatus::kOpened;
    }
    if (now >= ruling->final_from) {
        return DisputeStatus::kFinal;
    }
    return dispute.has_appeal() ? DisputeStatus::kAppealed : DisputeStatus::kDecided;
}

const wire::Panel& sitting_panel(const wire::DisputeRecord& dispute) {
    return dispute.has_appeal() ? dispute.appeal_panel() : dispute.panel();
}

bool needs_panel(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    return context.has(Change::kDisputePanels) && order.has_price() &&
           (parameter(view, context, Parameter::kPanelRequired) != 0 ||
            parameter(view, context, Parameter::kPolicyYunnan) != 0 ||
            dispute_of(view, order).has_panel());
}

}  // namespace sanquan::contracts
