// Checks of paid calls: a meter pays what its key signed for, and neither party can keep the other's money.
#include <algorithm>

#include "ledger/model/meter_keys.h"
#include "tests/game/calls.h"
#include "tests/game/checks.h"

namespace sanquan::game {
namespace {

std::uint64_t gained_by_all(const Board& board) {
    std::uint64_t gained = 0;
    for (const std::string& account : board.changed("balance")) {
        const Bytes key = "balance/" + account;
        gained += fen(board.read<wire::BalanceRecord>(key).amount()) -
                  fen(board.read_before<wire::BalanceRecord>(key).amount());
    }
    return gained;
}

bool is_signed_by_buyer(const Board& board, const wire::MeterRecord& meter,
                        const wire::ClaimMeter& claim) {
    const Move honest = make_claim(board, meter, claim.calls(), claim.total());
    return claim.calls() <= claim.total() &&
           claim.signature() == honest.operation.claim_meter().signature();
}

// The buyer's key signs only in this game, so a meter with another key is none of an honest buyer's.
bool has_buyers_key(const Board& board, const wire::MeterRecord& meter) {
    return make_meter(board, meter.order(), 1).operation.open_meter().key().key() ==
           meter.key().key();
}

}  // namespace

Check calls_overcharged() {
    return [](const Board& board, const Move& move) -> std::string {
        const auto& claim = move.operation.claim_meter();
        const wire::MeterRecord meter = meter_on(board, claim.meter());
        if (!move.operation.has_claim_meter() || !board.is_honest(meter.buyer())) {
            return "";
        }
        const wire::CallOffer offer = call_offer_on(board, meter.listing());
        const auto before = board.read_before<wire::MeterRecord>(keys::meter(meter.id()));
        const std::uint64_t due =
            fen_for_calls(offer, claim.calls()) - fen_for_calls(offer, before.claimed());
        return is_signed_by_buyer(board, meter, claim) && gained_by_all(board) == due
                   ? ""
                   : fill("% paid % fen for calls that it had not signed for.",
                          {meter.buyer(), gained_by_all(board)});
    };
}

Check calls_unpaid() {
    return [](Board& board, const Move& move) -> std::string {
        const bool may_matter = board.is_hostile(move) || is_official(move);
        for (const std::string& id : may_matter ? board.ids("meter") : board.changed("meter")) {
            const wire::MeterRecord meter = meter_on(board, id);
            const bool has_given_up = meter.status() == wire::METER_CLOSED &&
                                      (!board.has_changed(id) || move.sender == meter.seller());
            if (!board.is_honest(meter.seller()) || has_given_up ||
                meter.claimed() == meter.calls() || board.now_ms() > meter.claim_until_ms() ||
                !has_buyers_key(board, meter)) {
                continue;
            }
            const Code answer =
                board.try_move(make_claim(board, meter, meter.calls(), meter.calls()));
            if (answer != Code::kOk) {
                return fill("% cannot claim its calls on %: %.",
                            {meter.seller(), id, std::string(text(answer))});
            }
        }
        return "";
    };
}

Check deposit_stuck() {
    return [](Board& board, const Move&) -> std::string {
        for (const std::string& id : board.changed("meter")) {
            const wire::MeterRecord meter = meter_on(board, id);
            if (meter.status() != wire::METER_OPEN || !board.is_honest(meter.buyer())) {
                continue;
            }
            const std::uint64_t due =
                board.balance(meter.buyer()) + fen(meter.deposit().amount()) -
                fen_for_calls(call_offer_on(board, meter.listing()), meter.claimed());
            Trial trial(board);
            for (int round = 0; round < 2; ++round) {
                trial.wait(kDayMs);
                trial.play("%: close_meter { meter: '%' }", {meter.buyer(), id});
            }
            if (board.balance(meter.buyer()) != due) {
                return fill("% cannot get the rest of its deposit on % back.", {meter.buyer(), id});
            }
        }
        return "";
    };
}

}  // namespace sanquan::game
