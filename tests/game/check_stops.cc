// Checks of who can stop whom. Each tries what honest players could do before a move, and again after it.
#include "tests/game/checks.h"

namespace sanquan::game {
namespace {

// Says what the move has taken away: an attempt that passed before it and is refused now.
std::string find_stopped(Board& board, const Move& move, const Line& attempts) {
    for (const Move& attempt : attempts) {
        const Code answer = board.try_move(attempt);
        if (answer != Code::kOk && board.try_before(attempt) == Code::kOk) {
            return fill("% has stopped %: % = %",
                        {move.sender, attempt.sender, attempt.operation.ShortDebugString(),
                         std::string(text(answer))});
        }
    }
    return "";
}

// Uses of those grants that honest players hold and that are `wanted`.
Line honest_uses(const Board& board, const std::function<bool(const wire::GrantRecord&)>& wanted) {
    Line uses;
    for (const std::string& id : board.ids("grant")) {
        if (const auto grant = board.grant(id); board.is_honest(grant.holder()) && wanted(grant)) {
            uses.push_back(make_use(board, id));
        }
    }
    return uses;
}

// Stands for all that owners do with their asset.
Move make_owners_grant(const Board& board, const std::string& owners, const std::string& asset) {
    return make_move(
        "%: grant_right { asset: '%' holder: 'SP' right: OPERATION_MANAGEMENT actions: PROCESS "
        "valid_from_ms: % valid_until_ms: % }",
        {owners, asset, board.now_ms(), board.now_ms() + kYearMs});
}

// The owners appeal, and honest offices decide for them as soon as they may.
Line make_remedy(const Board& board, const std::string& asset) {
    const auto objectors = board.ids("objection/" + asset);
    Line line;
    for (const std::string& objector : objectors) {
        line.push_back(
            make_move("%: appeal_objection { asset: '%' objector: '%' reason: 'r' evidence: #e }",
                      {owners_of(board.asset(asset)), asset, objector}));
    }
    line.push_back(make_wait(kDayMs));
    for (const std::string& objector : objectors) {
        for (const char* office : {board.is_honest("IA") ? "IA" : "LG2", "LG1"}) {
            line.push_back(
                make_move("%: resolve_objection { asset: '%' objector: '%' reason: 'r' }",
                          {office, asset, objector}));
        }
    }
    return line;
}

}  // namespace

Check office_decides_alone() {
    return [](Board& board, const Move& move) -> std::string {
        if (!is_official(move) || !board.is_hostile(move)) {
            return "";
        }
        for (const std::string& asset : board.ids("asset")) {
            if (!has_honest_majority(board, asset)) {
                continue;
            }
            const Move attempt = make_owners_grant(board, owners_of(board.asset(asset)), asset);
            if (find_stopped(board, move, {attempt}).empty()) {
                continue;
            }
            // The office does not give up after losing once.
            const Line remedy = make_remedy(board, asset);
            Line line = remedy;
            line.push_back(move);
            line.insert(line.end(), remedy.begin(), remedy.end());
            line.push_back(attempt);
            const Code answer = board.try_line(line).back();
            const bool is_stopped =
                answer == Code::kAssetEnded || answer == Code::kAssetSuspended ||
                answer == Code::kAssetObjected || answer == Code::kSubjectFrozen;
            if (is_stopped) {
                return fill("Neither an appeal nor a day's wait gives % back to its owners: %.",
                            {asset, std::string(text(answer))});
            }
        }
        return "";
    };
}

Check stranger_stops_use() {
    return [](Board& board, const Move& move) -> std::string {
        if (!board.is_hostile(move) || is_official(move)) {
            return "";
        }
        // A licence ends when its buyer gets the whole rest of the deposit back.
        const std::string& closed = move.operation.settle_deposit().order();
        const bool is_refund = in_escrow(board, closed) == 0 &&
                               board.has_changed(keys::balance(board.order(closed).buyer(), "CNY"));
        return find_stopped(board, move, honest_uses(board, [&](const auto& grant) {
                                return board.order(grant.order()).has_price() &&
                                       !(is_refund && grant.order() == closed);
                            }));
    };
}

Check minority_blocks() {
    return [](Board& board, const Move& move) -> std::string {
        if (!board.is_hostile(move) || is_official(move) || move.operation.has_trade_ownership()) {
            return "";
        }
        return find_stopped(board, move, honest_uses(board, [&](const auto& grant) {
                                // Anybody may object during the notice and appeal once. That pauses new trade, but no use.
                                const bool may_pause = move.operation.has_appeal_objection() &&
                                                       (grant.right() != wire::USAGE ||
                                                        grant.actions(0) != wire::USE) &&
                                                       board.waives(Waiver::kMinorityAppeal);
                                return !may_pause && grant.parent().empty() &&
                                       has_honest_majority(board, grant.asset()) &&
                                       share_of(board.asset(grant.asset()), move.signers) > 0;
                            }));
    };
}

Check operator_blocks() {
    return [](Board& board, const Move& move) -> std::string {
        const std::string& asset = move.operation.process_asset().asset();
        if (asset.empty() || !board.is_hostile(move) || !has_honest_majority(board, asset)) {
            return "";
        }
        const Bytes content = board.read_before<wire::AssetRecord>(keys::asset(asset)).content();
        Line deliveries;
        for (const std::string& id : board.ids("order")) {
            if (const auto order = board.order(id);
                order.asset() == asset && board.is_honest(order.seller())) {
                deliveries.push_back(make_move("%: deliver { order: '%' delivered: % }",
                                               {order.seller(), id, literal(content)}));
            }
        }
        return find_stopped(board, move, deliveries);
    };
}

Check franchise_reaches_over() {
    return [](Board& board, const Move& move) -> std::string {
        if (!move.operation.has_award_tender()) {
            return "";
        }
        Line sales;
        for (const std::string& id : board.ids("asset")) {
            const auto asset = board.asset(id);
            if (authority_of(id) != move.sender && has_honest_majority(board, id)) {
                sales.push_back(
                    make_move("%: grant_right { asset: '%' holder: 'US' right: USAGE actions: USE "
                              "valid_from_ms: % valid_until_ms: % constraints { left_operand: "
                              "'payAmount' operator: 'eq' right_operand: '500' unit: 'CNY' } }",
                              {owners_of(asset), id, board.now_ms(), board.now_ms() + kDayMs}));
            }
        }
        return find_stopped(board, move, sales);
    };
}

}  // namespace sanquan::game
