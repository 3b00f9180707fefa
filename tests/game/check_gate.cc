// Checks of the gate, the meaning of "paid" and the clock. They compare one way to get data with another.
#include <algorithm>
#include <array>

#include "tests/game/calls.h"
#include "tests/game/checks.h"
#include "tests/game/deals.h"

namespace sanquan::game {
namespace {

bool is_stop(Code code) {
    constexpr std::array kStops{Code::kSubjectFrozen,    Code::kPartyFrozen,
                                Code::kAssetSuspended,   Code::kAssetObjected,
                                Code::kContentWithdrawn, Code::kAnswerOverdue,
                                Code::kStatementForbids, Code::kLevelCore};
    return std::ranges::count(kStops, code) > 0;
}

bool is_unpaid(const Board& board, const wire::OrderRecord& order) {
    return board.listing(order.listing()).terms().mode() == wire::AUTHORISE_MODE;
}

// Such an appeal pauses orders, and leaves every licence as it is.
bool is_dismissal_appealed(const Board& board, const std::string& asset) {
    return std::ranges::all_of(board.ids("objection/" + asset), [&](const std::string& objector) {
        const auto objection = board.read<wire::ObjectionRecord>(keys::objection(asset, objector));
        return objection.state() == wire::OBJECTION_DISMISSED ||
               objection.appeal().against() == wire::OBJECTION_DISMISSED;
    });
}

bool is_paused_by_appeal(const Board& board, const std::string& asset) {
    return std::ranges::any_of(sources_of(board, asset, ""), [&](const auto& source) {
        return board.asset(source.first).status() == wire::ASSET_OBJECTED &&
               is_dismissal_appealed(board, source.first);
    });
}

// The unpaid order under which the move buys calls or a use, if any.
std::optional<wire::OrderRecord> order_of_new_sale(const Board& board, const Move& move) {
    const auto& use = move.operation.record_use();
    const auto& opening = move.operation.open_meter();
    if (!use.has_paid() && !opening.has_deposit()) {
        return std::nullopt;
    }
    const auto order =
        board.order(use.has_paid() ? board.grant(use.grant()).order() : opening.order());
    return is_unpaid(board, order) ? std::optional(order) : std::nullopt;
}

contracts::Access access_under(const Board& board, const wire::OrderRecord& order,
                               std::uint64_t at_ms) {
    contracts::AccessQuestion question;
    question.asker = order.seller();
    question.order = order.id();
    question.is_for_calls = !call_offer_on(board, order.listing()).routes().empty();
    return board.access(question, at_ms);
}

}  // namespace

Check stopped_data_sold() {
    return [](Board& board, const Move& move) -> std::string {
        const auto order = order_of_new_sale(board, move);
        const Code answer =
            order ? board.try_before(make_order(board, order->buyer(), order->listing()))
                  : Code::kOk;
        if ((answer == Code::kAssetObjected || answer == Code::kParentGrantEnded) &&
            is_paused_by_appeal(board, order->asset()) && board.waives(Waiver::kMinorityAppeal)) {
            return "";
        }
        return is_stop(answer) || answer == Code::kParentGrantEnded
                   ? fill("% was sold by the call or use, although an order gets %.",
                          {order->asset(), std::string(text(answer))})
                   : "";
    };
}

Check dismissed_seller_sells() {
    return [](const Board& board, const Move& move) -> std::string {
        const auto order = order_of_new_sale(board, move);
        return order && board.grant(board.listing(order->listing()).terms().grant()).revoked_ms() !=
                            0
                   ? fill("% has lost its right, and still sells %.",
                          {order->seller(), order->asset()})
                   : "";
    };
}

Check ended_franchise_sells() {
    return [](const Board& board, const Move& move) -> std::string {
        if (!move.operation.has_place_order()) {
            return "";
        }
        const std::string product = board.order(move.subject).asset();
        for (const auto& [source, grant] : sources_of(board, product, "")) {
            const std::string id = board.grant(grant).franchise();
            const auto franchise = board.read<wire::FranchiseRecord>(keys::franchise(id));
            if (!id.empty() && franchise.valid_until_ms() <= board.now_ms() &&
                has_honest_majority(board, source)) {
                return fill("% was ordered, although the franchise for its source % is over.",
                            {product, source});
            }
        }
        return "";
    };
}

Check free_order_binds() {
    return [](Board& board, const Move& move) -> std::string {
        if (const auto order = order_delivered(board, move);
            order && is_unpaid(board, *order) &&
            board.listing(order->listing()).status() == wire::DELISTED) {
            return fill("The free order % outlasted its listing.", {order->id()});
        }
        const auto order = order_entering(board, wire::SETTLED);
        if (!order || !is_unpaid(board, *order) || !has_honest_majority(board, order->asset())) {
            return "";
        }
        const Move revocation =
            make_move("%: revoke_right { grant: '%' reason: 'r' }",
                      {honest_owners_of(board, board.asset(order->asset())), order->usage_grant()});
        return board.try_move(revocation) == Code::kNotRevoker
                   ? fill("Nobody paid for %, and the owners cannot revoke it.", {order->id()})
                   : "";
    };
}

Check fee_never_paid() {
    return [](const Board& board, const Move&) -> std::string {
        const auto order = order_entering(board, wire::DELIVERED);
        if (!order || order->has_price()) {
            return "";
        }
        const bool has_fee =
            std::ranges::count(board.listing(order->listing()).terms().constraints(), "payAmount",
                               &wire::Constraint::left_operand) > 0;
        return has_fee && access_under(board, *order, board.now_ms()).code == Code::kOk
                   ? fill("% can download % without paying its fee.",
                          {order->buyer(), order->asset()})
                   : "";
    };
}

Check complaint_costs_time() {
    return [](const Board& board, const Move&) -> std::string {
        const auto order = order_entering(board, wire::SETTLED);
        if (!order || order->usage_grant().empty() || is_unpaid(board, *order) ||
            !board.is_honest(order->buyer())) {
            return "";
        }
        const auto dispute = board.read<wire::DisputeRecord>(keys::dispute(order->id()));
        if (fen(dispute.price().amount()) <= fen(order->price().amount()) ||
            dispute.complaint().time_ms() > order->acceptance_deadline_ms()) {
            return "";
        }
        const std::uint64_t due_ms = dispute.panel().last_opinion_ms() +
                                     board.listing(order->listing()).terms().licence_term_ms();
        return access_under(board, *order, board.now_ms()).terms->until_ms < due_ms
                   ? fill("The complaint about % was upheld, and its term ran meanwhile.",
                          {order->id()})
                   : "";
    };
}

}  // namespace sanquan::game
