// Checks of paid calls: a meter pays what its key signed for, and its seller can claim that.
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

std::vector<std::string> meters_with_new_owners(const Board& board) {
    std::vector<std::string> meters;
    for (const std::string& asset : board.changed("grant-owners")) {
        for (const std::string& id : board.ids("meter")) {
            if (sources_of(board, meter_on(board, id).asset(), "").contains(asset)) {
                meters.push_back(id);
            }
        }
    }
    return meters;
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
        const std::uint64_t due = fen_for_calls(offer, claim.calls()) -
                                  fen_for_calls(offer, before.claimed()) +
                                  drawn_from_escrow(board, meter.order());
        return is_signed_by_buyer(board, meter, claim) && gained_by_all(board) == due
                   ? ""
                   : fill("% paid % fen for calls that it had not signed for.",
                          {meter.buyer(), gained_by_all(board)});
    };
}

// A change of owners ends a meter, so the time for claims may run from then on.
Check calls_unpaid() {
    return [cut_ms = std::map<std::string, std::uint64_t>()](
               Board& board, const Move& move) mutable -> std::string {
        constexpr std::uint64_t kClaimMs = 60 * kSecondMs;  // meter.claim_ms
        for (const std::string& id : meters_with_new_owners(board)) {
            cut_ms.try_emplace(id, board.now_ms() + kClaimMs);
        }
        const bool may_matter = board.is_hostile(move) || is_official(move);
        for (const std::string& id : may_matter ? board.ids("meter") : board.changed("meter")) {
            const wire::MeterRecord meter = meter_on(board, id);
            const bool has_given_up = meter.status() == wire::METER_CLOSED &&
                                      (!board.has_changed(id) || move.sender == meter.seller());
            if (!board.is_honest(meter.seller()) || has_given_up ||
                meter.claimed() == meter.calls() || board.now_ms() > meter.claim_until_ms() ||
                (cut_ms.contains(id) && board.now_ms() > cut_ms[id]) ||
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

}  // namespace sanquan::game
