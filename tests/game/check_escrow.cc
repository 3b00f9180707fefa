// Checks of the escrow, the split and the hearing of both sides.
#include <algorithm>

#include "ledger/codec/holding.pb.h"
#include "ledger/model/holding_keys.h"
#include "tests/game/calls.h"
#include "tests/game/checks.h"

namespace sanquan::game {
namespace {

std::uint64_t gain_of(const Board& board, const std::string& party) {
    const auto was = board.read_before<wire::BalanceRecord>(keys::balance(party, "CNY"));
    return board.balance(party) - std::min(board.balance(party), fen(was.amount()));
}

// The honest side refers the complaint, all offices stay silent, and the other side tries to take the money.
bool wins_by_silence(Board& board, const wire::OrderRecord& order, bool is_buyer_honest) {
    const std::string& other = is_buyer_honest ? order.seller() : order.buyer();
    const std::uint64_t held = in_escrow(board, order.id());
    const std::uint64_t had = board.balance(order.buyer());
    DryRun dry_run(board);
    if (board.has_five_rules()) {
        dry_run.play("%: refer_complaint { order: '%' reason: 'r' }",
                     {is_buyer_honest ? order.buyer() : order.seller(), order.id()});
    }
    dry_run.wait(kDayMs);
    const char* step = is_buyer_honest ? "settle_order" : "cancel_order";
    dry_run.play("%: % { order: '%' }",
                 {other, order.status() == wire::SETTLED ? "settle_deposit" : step, order.id()});
    const auto given_back = board.read<wire::RefundRecord>(keys::refund(order.id())).refunded();
    const std::uint64_t owed =
        std::min(held, fen(order.price().amount()) - fen(given_back.amount()));
    const bool is_refunded = board.balance(order.buyer()) == had + owed;
    return in_escrow(board, order.id()) < held && is_refunded != is_buyer_honest;
}

}  // namespace

Check asset_without_data() {
    return [](const Board& board, const Move& move) -> std::string {
        const auto& sale = move.operation.trade_ownership();
        if (sale.asset().empty() || !board.is_honest(sale.buyer())) {
            return "";
        }
        if (share_of(board.asset(sale.asset()), {sale.buyer()}) != kBasisPointsWhole) {
            return fill("% paid for % and does not own it.", {sale.buyer(), sale.asset()});
        }
        const auto was = board.read_before<wire::AssetRecord>(keys::asset(sale.asset()));
        if (!board.setup().is_market || was.owners_size() > 1) {
            return "";  // nobody serves files, or it is not known who has this one
        }
        contracts::AccessQuestion question;
        question.asker = sale.buyer();
        question.key = "key-of-" + sale.buyer();
        question.asset = sale.asset();
        return board.access(question, board.now_ms()).code == Code::kAccessNotOpen
                   ? fill("% bought % and cannot download it.", {sale.buyer(), sale.asset()})
                   : "";
    };
}

// Remembers which grants a majority gave itself, and who the owners were then.
Check majority_pays_itself() {
    return [owners = std::map<std::string, wire::AssetRecord>()](
               const Board& board, const Move& move) mutable -> std::string {
        if (const auto& terms = move.operation.grant_right();
            board.is_hostile(move) && terms.parent().empty() &&
            move.signers.contains(terms.holder())) {
            owners[move.subject] = board.asset(terms.asset());
        }
        const auto order = order_entering(board, wire::SETTLED);
        const auto known =
            order ? owners.find(board.listing(order->listing()).terms().grant()) : owners.end();
        if (known == owners.end() || known->second.derived()) {
            return "";
        }
        const auto asset = board.asset(order->asset());
        const std::uint64_t major = share_of(asset, {order->seller()});
        for (const auto& owner : known->second.owners()) {
            const std::string& party = owner.organisation();
            if (board.is_honest(party) && party != order->buyer() &&
                major + owner.basis_points() == kBasisPointsWhole &&
                share_of(asset, {party}) == owner.basis_points() &&
                (gain_of(board, party) + 1) * major <
                    gain_of(board, order->seller()) * owner.basis_points()) {
                return fill("% pays itself more for each share of % than it pays %.",
                            {order->seller(), order->asset(), party});
            }
        }
        return "";
    };
}

// The owners at a meter's opening are owed their share of all its claims.
Check claim_skips_owner() {
    struct Account {
        std::uint64_t points = 0;
        std::uint64_t got = 0;
    };
    return [owed = std::map<std::string, std::map<std::string, Account>>()](
               const Board& board, const Move& move) mutable -> std::string {
        if (move.operation.has_open_meter()) {
            const std::string code = meter_on(board, move.subject).asset();
            const auto asset = board.asset(code);
            for (const auto& owner : asset.owners()) {
                if (board.is_honest(owner.organisation()) && has_honest_majority(board, code)) {
                    owed[move.subject][owner.organisation()].points = owner.basis_points() / 10;
                }
            }
        }
        const std::string& id = move.operation.claim_meter().meter();
        for (auto& [party, account] : owed[id]) {
            const std::uint64_t paid = fen(meter_on(board, id).paid().amount());
            account.got += gain_of(board, party);
            if (account.got + 1 < paid * account.points / kBasisPointsWhole) {
                return fill("% got % of the % fen that % has paid.",
                            {party, account.got, paid, id});
            }
        }
        return "";
    };
}

Check silence_decides() {
    return [](Board& board, const Move& move) -> std::string {
        const auto order = board.order(move.operation.complain().order());
        const bool is_buyer_honest = board.is_honest(order.buyer());
        if (!order.has_price() || is_buyer_honest == board.is_honest(order.seller()) ||
            is_ended_by_office(board, order.asset())) {
            return "";
        }
        return wins_by_silence(board, order, is_buyer_honest)
                   ? fill("Nobody decided the complaint about %, and the honest side lost it.",
                          {order.id()})
                   : "";
    };
}

Check office_seats_both_panels() {
    return [](const Board& board, const Move&) -> std::string {
        for (const std::string& id : board.changed("dispute")) {
            const auto dispute = board.read<wire::DisputeRecord>(keys::dispute(id));
            const std::string& office = dispute.appeal_panel().convened_by();
            if (!office.empty() && office == dispute.panel().convened_by()) {
                return fill("% has seated both panels on %.", {office, id});
            }
        }
        return "";
    };
}

Check appeal_used_up() {
    return [](Board& board, const Move& move) -> std::string {
        if (!move.operation.has_appeal_stop() || !board.is_hostile(move)) {
            return "";
        }
        for (const char* party : {"OW1", "US"}) {
            Move own = move;
            own.sender = party;
            own.signers = {party};
            if (board.try_before(own) == Code::kOk && board.try_move(own) != Code::kOk) {
                return fill("% has used up the appeal of %.", {move.sender, party});
            }
        }
        return "";
    };
}

}  // namespace sanquan::game
