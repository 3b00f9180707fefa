#include "contracts/market/disputes/disputes.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/periods.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/market/market_rules.h"
#include "contracts/money/deposit_records.h"
#include "contracts/policy/thresholds.h"
#include "contracts/rights/stops/stops.h"
#include "ledger/model/escrow_keys.h"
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

bool is_small_sum(const ReadView& view, const Context& context, const wire::Money& sum) {
    policy::Comparison at_most;
    at_most.relation = odrl::Operator::kLteq;
    at_most.converted = policy::Converted::kLeft;
    const std::uint64_t fen = parameter(view, context, Parameter::kSmallComplaintFen);
    return policy::compare_converted(view, context.height, at_most,
                                     amount_of(sum).to_string() + " " + sum.currency(),
                                     std::to_string(fen) + " CNY") == Truth::kTrue;
}

}  // namespace

TimeMs Ruling::final_after() const {
    return final_from.value == kUntilDecided ? final_from : TimeMs{final_from.value - 1};
}

bool is_disputed(const ReadView& view, const wire::OrderRecord& order) {
    return order.status() == wire::COMPLAINED ||
           (order.status() == wire::SETTLED &&
            deposit_status(view, order.id()) == wire::DEPOSIT_DISPUTED);
}

Verdict require_disputed(const ReadView& view, const wire::OrderRecord& order) {
    return is_disputed(view, order) ? kPass : require_order_status(order, wire::COMPLAINED);
}

TimeMs complained_at(const ReadView& view, const wire::OrderRecord& order) {
    return TimeMs{dispute_of(view, order).complaint().time_ms()};
}

wire::HearingRecord hearing_record(const ReadView& view, const wire::OrderRecord& order) {
    auto hearing =
        load<wire::HearingRecord>(view, keys::hearing(order.id())).value_or(wire::HearingRecord());
    hearing.set_buyer(order.buyer());
    hearing.set_seller(order.seller());
    hearing.set_exchange(order.exchange());
    return hearing;
}

bool is_referred(const ReadView& view, const wire::OrderRecord& order) {
    const auto hearing = peek<tables::Hearing>(view, order.id());
    return hearing && (hearing->has_buyer_referral() || hearing->has_seller_referral());
}

wire::Plea make_plea(const Context& context, const std::string& reason) {
    wire::Plea plea;
    plea.set_organisation(context.sender);
    plea.set_reason(reason);
    plea.set_time_ms(context.time.value);
    return plea;
}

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
    if (!context.has(Change::kDisputePanels) || !is_disputed(view, order)) {
        return std::nullopt;
    }
    return standing_ruling(view, dispute_of(view, order), context.chain.profile, context.time);
}

DisputeStatus dispute_status(const ReadView& view, const wire::OrderRecord& order,
                             const wire::DisputeRecord& dispute, ChainProfile profile, TimeMs now) {
    if (!is_disputed(view, order)) {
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

bool has_seat(const wire::Panel& panel, const std::string& organisation) {
    return std::any_of(panel.seats().begin(), panel.seats().end(),
                       [&](const auto& seat) { return seat.organisation() == organisation; });
}

wire::Panel& mutable_sitting_panel(wire::DisputeRecord& dispute) {
    return dispute.has_appeal() ? *dispute.mutable_appeal_panel() : *dispute.mutable_panel();
}

Verdict require_no_ruling(const ReadView& view, const Context& context,
                          const wire::OrderRecord& order, const wire::DisputeRecord& dispute) {
    const auto status = dispute_status(view, order, dispute, context.chain.profile, context.time);
    return status == DisputeStatus::kDecided || status == DisputeStatus::kFinal
               ? refuse(Code::kDisputeStatus, {fact("status", name_of(status))})
               : kPass;
}

bool are_panels_required(const ReadView& view, const Context& context) {
    return parameter(view, context, Parameter::kPanelRequired) != 0 ||
           parameter(view, context, Parameter::kPolicyYunnan) != 0;
}

bool needs_panel(const ReadView& view, const Context& context, const wire::OrderRecord& order) {
    if (!context.has(Change::kDisputePanels) || !order.has_price()) {
        return false;
    }
    const wire::DisputeRecord dispute = dispute_of(view, order);
    if (dispute.panel().seats_size() > 1 || dispute.appeal_panel().seats_size() > 1) {
        return true;
    }
    const bool is_small =
        context.has(Change::kSmallSumsNeedNoPanel) && is_small_sum(view, context, dispute.price());
    return !is_small && (dispute.has_panel() || are_panels_required(view, context));
}

}  // namespace sanquan::contracts
