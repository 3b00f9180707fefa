#include "tests/game/calls.h"

#include <algorithm>

#include "ledger/model/meter_keys.h"
#include "ledger/model/meter_messages.h"
#include "tests/game/deals.h"
#include "tests/game/guide.h"
#include "tests/support/sample_genesis.h"

namespace sanquan::game {
namespace {

const SigningKey& meter_key_of(const std::string& buyer) {
    static std::map<std::string, SigningKey> keys;
    if (!keys.contains(buyer)) {
        keys.emplace(buyer, sanquan::testing::key_of("meter " + buyer));
    }
    return keys.at(buyer);
}

}  // namespace

wire::CallOffer& add_call_offer(Move& listing) {
    wire::CallOffer& offer = *listing.operation.mutable_create_listing()->mutable_calls();
    wire::CallRoute& route = *offer.add_routes();
    route.set_name("rain");
    route.set_method("GET");
    offer.set_window(10);
    return offer;
}

Move make_call_listing(const Board& board, Dice& dice, const std::string& right) {
    const bool is_package = dice.one_in(4);
    Move move = make_listing(board, right, is_package ? 4'900 : 0);
    auto& terms = *move.operation.mutable_create_listing();
    wire::CallOffer& offer = add_call_offer(move);
    if (is_package) {
        auto& count = *terms.add_constraints();
        count.set_left_operand("count");
        count.set_operator_("lteq");
        count.add_right_operand("1000");
    } else {
        offer.mutable_price()->set_currency("CNY");
        offer.mutable_price()->set_amount(Amount(dice.number({1, 7, 500})).encode());
        offer.set_per_calls(static_cast<std::uint32_t>(dice.number({1, 3, 10})));
    }
    return move;
}

Move make_meter(const Board& board, const std::string& order, std::uint64_t calls) {
    const auto record = board.order(order);
    const wire::CallOffer offer = call_offer_on(board, record.listing());
    return make_move(
        "%: open_meter { reference: 't%' order: '%' calls: % % key { algorithm: ED25519 key: % } "
        "until_ms: % }",
        {record.buyer(), board.transactions(), order, calls,
         offer.has_price() ? "deposit " + cny(fen_for_calls(offer, calls)) : "",
         literal(meter_key_of(record.buyer()).public_key().bytes), board.now_ms() + kHourMs});
}

Move make_claim(const Board& board, const wire::MeterRecord& meter, std::uint64_t calls,
                std::uint64_t total) {
    const Bytes message = total_message(board.chain().id, meter.id(), total);
    return make_move("%: claim_meter { meter: '%' calls: % total: % signature: % }",
                     {meter.seller(), meter.id(), calls, total,
                      literal(meter_key_of(meter.buyer()).sign(message))});
}

wire::MeterRecord meter_on(const Board& board, const std::string& id) {
    return board.read<wire::MeterRecord>(keys::meter(id));
}

wire::CallOffer call_offer_on(const Board& board, const std::string& listing) {
    return board.read<wire::CallOffer>(keys::call_offer(listing));
}

std::uint64_t fen_for_calls(const wire::CallOffer& offer, std::uint64_t calls) {
    const std::uint64_t per_calls = std::max(offer.per_calls(), 1U);
    return ((fen(offer.price().amount()) * calls) + per_calls - 1) / per_calls;
}

// The buyer signs one window ahead, and the seller claims what it has answered.
Guide::Step Guide::call() {
    const wire::MeterRecord meter = meter_on(board_, any("meter"));
    if (meter.status() == wire::METER_OPEN) {
        if (dice_.one_in(5) || meter.claimed() == meter.calls()) {
            return dice_.one_in(2)
                       ? make_move("%: close_meter { meter: '%' }", {meter.buyer(), meter.id()})
                       : make_move("%: close_meter { meter: '%' all_claimed: true }",
                                   {meter.seller(), meter.id()});
        }
        const std::uint64_t answered =
            std::min(meter.calls(), meter.claimed() + dice_.number({1, 2, 40}));
        const std::uint64_t window = call_offer_on(board_, meter.listing()).window();
        return make_claim(board_, meter, answered, std::min(meter.calls(), answered + window));
    }
    const auto order = board_.order(any("order"));
    if (order.status() == wire::SETTLED &&
        !call_offer_on(board_, order.listing()).routes().empty()) {
        return make_meter(board_, order.id(), dice_.number({1, 50, 600}));
    }
    return {};
}

}  // namespace sanquan::game
