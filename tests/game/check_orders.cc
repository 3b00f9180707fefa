// Checks of orders: the buyer gets the data or its money back, and the seller gets paid.
#include <algorithm>

#include "ledger/model/sealed_keys.h"
#include "tests/game/checks.h"
#include "tests/game/routine.h"

namespace sanquan::game {
namespace {

constexpr std::uint64_t kSellersPatienceMs = 31 * kDayMs;
constexpr std::uint64_t kDecisionMs = 300 * kSecondMs;  // order.complaint_periods

Move make_order_move(const std::string& sender, const char* operation,
                     const wire::OrderRecord& order) {
    return make_move("%: % { order: '%' }", {sender, operation, order.id()});
}

bool is_honest_purchase(const Board& board, const wire::OrderRecord& order) {
    return order.has_price() && board.is_honest(order.buyer());
}

bool is_honest_licence(const Board& board, const wire::OrderRecord& order) {
    return is_honest_purchase(board, order) && board.listing(order.listing()).terms().has_price();
}

// Whether the party can end the order after the wait, while everybody else stays silent.
bool can_end(Board& board, const std::string& party, const wire::OrderRecord& order,
             std::uint64_t wait_ms) {
    Line line;
    line.push_back(make_wait(wait_ms));
    line.push_back(make_order_move(party, "settle_order", order));
    line.push_back(make_order_move(party, "cancel_order", order));
    const std::vector<Code> answers = board.try_line(std::move(line));
    return answers[answers.size() - 2] == Code::kOk ||
           (party == order.buyer() && answers.back() == Code::kOk);
}

// Whether the order waits only for the decision on a complaint or an objection.
bool ends_once_decided(Board& board, const std::string& party, const wire::OrderRecord& order) {
    if (!board.has_five_rules()) {
        return false;
    }
    DryRun dry_run(board);
    dry_run.play(make_order_move(order.buyer(), "withdraw_complaint", order));
    seek_remedy(dry_run, order.asset(), party);
    return can_end(board, party, order, kYearMs) && board.waives(Waiver::kUndecided);
}

// Whether an office has cancelled the asset, and only the decision on the appeal stands between the seller and its price.
bool is_paid_after_appeal(Board& board, const wire::OrderRecord& order) {
    if (!is_ruling_appealed(board, order.asset())) {
        return false;
    }
    DryRun dry_run(board);
    seek_remedy(dry_run, order.asset(), order.seller());
    dry_run.wait(kSellersPatienceMs - kDayMs);  // the remedy has taken a day
    return dry_run.play(make_order_move(order.seller(), "settle_order", order)).code == Code::kOk;
}

// A freeze of the buyer is no fault of the licence, if the leading group can end it.
Code try_licence(Board& board, const wire::OrderRecord& order) {
    const Move use = make_use(board, order.usage_grant());
    DryRun dry_run(board);
    const Code answer = dry_run.play(use).code;
    const bool is_lifted = answer == Code::kPartyFrozen &&
                           dry_run.play("LG1+LG2+LG3: decide_stop { subject: '%' reason: 'r' }",
                                        {keys::organisation(order.buyer())});
    return is_lifted ? dry_run.play(use).code : answer;
}

}  // namespace

Check wrong_data_delivered() {
    // An open order keeps the content that was ordered, even if the asset is processed meanwhile.
    return [ordered = std::map<std::string, Bytes>()](const Board& board,
                                                      const Move& move) mutable -> std::string {
        for (const std::string& id : board.changed("order")) {
            ordered.try_emplace(id, board.asset(board.order(id).asset()).content());
        }
        const auto order = order_delivered(board, move);
        if (!order || !board.is_honest(order->buyer()) ||
            order->delivered() == ordered[order->id()] ||
            order->delivered() == board.asset(order->asset()).content() ||
            board.read<wire::DatasetRecord>(keys::dataset(order->asset())).dataset().real_time()) {
            return "";
        }
        return fill("% was sent something other than the content of %.",
                    {order->buyer(), order->asset()});
    };
}

Check seller_kept_waiting() {
    return [](Board& board, const Move& move) -> std::string {
        const auto order = order_entering(board, wire::DELIVERED);
        if (!order || !board.is_honest(order->seller()) ||
            can_end(board, order->seller(), *order, kSellersPatienceMs) ||
            (move.operation.has_release_key() &&
             board.asset(order->asset()).appeal_ends_ms() == 0 &&
             ends_once_decided(board, order->seller(), *order))) {
            return "";
        }
        // An office may cancel the asset while the key of a sealed order is on its way.
        if (move.operation.has_release_key() &&
            (board.asset(order->asset()).appeal_ends_ms() != 0 ||
             is_paid_after_appeal(board, *order)) &&
            board.waives(Waiver::kCancelledKey)) {
            return "";
        }
        return fill("% delivered % and cannot settle it 31 days later.",
                    {order->seller(), order->id()});
    };
}

Check paid_for_nothing() {
    return [](Board& board, const Move&) -> std::string {
        const auto order = order_entering(board, wire::SETTLED);
        if (!order || !is_honest_licence(board, *order)) {
            return "";
        }
        const Code answer = try_licence(board, *order);
        // No buyer chooses a date that has passed.
        const bool is_constrained =
            std::ranges::any_of(board.grant(order->usage_grant()).constraints(),
                                [](const auto& one) { return one.left_operand() != "dateTime"; }) &&
            board.waives(Waiver::kConstraints);
        const bool waits = answer == Code::kAssetObjected &&
                           board.now_ms() > order->acceptance_deadline_ms() + kDecisionMs &&
                           board.waives(Waiver::kHoldEnds);
        const bool has_key =
            (answer == Code::kAssetObjected || answer == Code::kAssetEnded) &&
            !board.read<wire::SealedOrderRecord>(keys::sealed_order(order->id())).key().empty() &&
            board.waives(Waiver::kKeyIsOut);
        // Banned data is not used in the time that the ban adds. Without the ban, this term would be over.
        const bool is_overtime =
            (answer == Code::kLevelCore || answer == Code::kReviewNegative ||
             answer == Code::kAnswerOverdue || answer == Code::kContentWithdrawn) &&
            board.now_ms() >= order->acceptance_deadline_ms() +
                                  board.listing(order->listing()).terms().licence_term_ms() &&
            board.waives(Waiver::kLateSettlement);
        // The referee judges the end of the licence.
        return is_overtime || is_constrained || has_key || waits || answer == Code::kOk ||
                       answer == Code::kGrantExpired
                   ? ""
                   : fill("% paid for a licence on % and cannot use it: %.",
                          {order->buyer(), order->asset(), std::string(text(answer))});
    };
}

Check voucher_withheld() {
    return [](Board& board, const Move&) -> std::string {
        const auto order = order_entering(board, wire::SETTLED);
        if (!order || !(board.is_honest(order->buyer()) || board.is_honest(order->seller()))) {
            return "";
        }
        Line line;
        if (board.is_honest(order->buyer())) {
            line.push_back(make_application(*order));
        }
        line.push_back(make_wait(kSellersPatienceMs));
        line.push_back(
            make_order_move(board.is_honest("EX") ? "EX" : "IA", "issue_voucher", *order));
        const Code answer = board.try_line(line).back();
        return answer == Code::kOk
                   ? ""
                   : fill("31 days later, % cannot issue the voucher for %: %.",
                          {line.back().sender, order->id(), std::string(text(answer))});
    };
}

}  // namespace sanquan::game
