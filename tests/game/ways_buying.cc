// Every way to buy, from honest and hostile sellers, and what buyer and seller do afterwards.
#include <algorithm>
#include <array>

#include "tests/game/calls.h"
#include "tests/game/purchases.h"
#include "tests/game/sealed.h"

namespace sanquan::game {
namespace {

constexpr std::uint64_t kUseFee = 500;

void constrain(Move& listing, const char* operand, const char* relation, std::uint64_t value,
               const char* unit = "") {
    auto& constraint = *listing.operation.mutable_create_listing()->add_constraints();
    constraint.set_left_operand(operand);
    constraint.set_operator_(relation);
    constraint.add_right_operand(std::to_string(value));
    constraint.set_unit(unit);
}

// The seller moves to the exchange for one delivery, and back, so that it can still sell calls and sealed copies.
bool deliver_through_host(Plot& plot, const wire::OrderRecord& order) {
    plot.play("EX: offer_hosting { address: 'host.example.org:443' tls_key: #t }", {});
    plot.play("%: publish_service { }", {order.seller()});
    plot.play("%: host_asset { asset: '%' host: 'EX' }", {order.seller(), order.asset()});
    const DryRun::Answer delivered =
        plot.play("EX: deliver { order: '%' delivered: % }",
                  {order.id(), literal(content_to_deliver(plot.board, order))});
    plot.play("%: end_hosting { }", {order.seller()});
    plot.play("%: publish_service { address: 'files.example.org:443' tls_key: #t }",
              {order.seller()});
    return static_cast<bool>(delivered);
}

bool deliver_order(Plot& plot, const std::string& id) {
    const auto order = plot.board.order(id);
    if (!id.empty() && plot.board.setup().rules >= 4 && plot.dice.one_in(4) &&
        deliver_through_host(plot, order)) {
        return true;
    }
    return !id.empty() &&
           plot.play("%: deliver { order: '%' delivered: % }",
                     {order.seller(), id, literal(content_to_deliver(plot.board, order))});
}

bool claim_some(Plot& plot, const std::string& id) {
    const wire::MeterRecord meter = meter_on(plot.board, id);
    const std::uint64_t calls =
        std::min(meter.calls(), meter.claimed() + plot.dice.number({1, 150}));
    return !id.empty() && plot.play(make_claim(plot.board, meter, calls, calls));
}

// `kPrice` is paid in advance and `kCallPrice` for each call. A package has `kCount` calls.
template <std::uint64_t kPrice, std::uint64_t kCallPrice, std::uint64_t kCount>
bool buy_calls(Plot& plot) {
    Move listing = draft_listing(plot, kPrice);
    wire::CallOffer& offer = add_call_offer(listing);
    if constexpr (kCallPrice > 0) {
        offer.mutable_price()->set_currency("CNY");
        offer.mutable_price()->set_amount(Amount(kCallPrice).encode());
        offer.set_per_calls(1);
    }
    if constexpr (kCount > 0) {
        constrain(listing, "count", "lteq", kCount);
    }
    const std::string order = list_and_order(plot, listing).subject;
    if (!complete_order(plot, order)) {
        return false;
    }
    const DryRun::Answer meter = plot.play(make_meter(plot.board, order, 300));
    if (plot.dice.one_in(2)) {
        claim_some(plot, meter.subject);
    }
    return static_cast<bool>(meter);
}

bool buy_uses(Plot& plot) {
    Move listing = draft_listing(plot, plot.dice.number({0, 0, 100, 4'900}));
    constrain(listing, "payAmount", "eq", kUseFee, "CNY");
    const bool adds_fee = plot.board.has_five_rules() && plot.dice.one_in(2);
    const std::string order = list_and_order(plot, listing, adds_fee ? kUseFee : 0).subject;
    return complete_order(plot, order) &&
           plot.play(make_paid_use(plot.board, plot.board.order(order).usage_grant(), kUseFee));
}

bool buy_file(Plot& plot) { return complete_order(plot, order_file(plot).subject); }

bool order_for_free(Plot& plot) {
    return static_cast<bool>(list_and_order(plot, draft_listing(plot, 0)));
}

// The order stays open while the plot goes on.
bool buy_asset_with_data(Plot& plot) {
    if (!plot.board.has_five_rules()) {
        return false;
    }
    const bool is_hostile =
        plot.board.is_honest(first_of(owners_of(plot.board.asset(plot.target))));
    const DryRun::Answer order =
        plot.play(make_ownership_order(plot.board, plot.target, is_hostile ? "US2" : "US"));
    if (plot.dice.one_in(2)) {
        deliver_order(plot, order.subject);
    }
    return static_cast<bool>(order);
}

// Each order for the target takes its next step.
bool go_on(Plot& plot) {
    const Board& board = plot.board;
    const std::size_t moves = plot.dry_run().accepted().size();
    for (const std::string& id : board.ids("meter")) {
        if (meter_on(board, id).asset() == plot.target) {
            claim_some(plot, id);
        }
    }
    for (const std::string& id : board.ids("order")) {
        const auto order = board.order(id);
        if (order.asset() != plot.target) {
            continue;
        }
        if (const auto step = next_sealed_step(board, plot.dice, order)) {
            plot.play(*step);
        } else if (order.status() < wire::SETTLED) {
            complete_order(plot, id);
        } else if (!call_offer_on(board, order.listing()).routes().empty()) {
            plot.play(make_meter(board, id, 100));
        } else if (!board.grant(order.usage_grant()).constraints().empty()) {
            plot.play(make_paid_use(board, order.usage_grant(), kUseFee));
        }
    }
    return plot.dry_run().accepted().size() > moves;
}

bool wait_and_collect(Plot& plot) {
    plot.dry_run().wait(plot.dice.number({20, 100, 400}) * kSecondMs);
    for (const std::string& id : plot.board.ids("deposit")) {
        plot.play("%: settle_deposit { order: '%' }", {plot.board.order(id).seller(), id});
    }
    return go_on(plot);
}

constexpr auto kWaysToBuy = std::to_array<Way>({{"file", buy_file},
                                                {"sealed order", sell_sealed},
                                                {"free order", order_for_free},
                                                {"fee per use", buy_uses},
                                                {"single calls", buy_single_calls},
                                                {"single calls", buy_single_calls},
                                                {"package", buy_calls<4'900, 0, 1'000>},
                                                {"flat rate", buy_calls<4'900, 0, 0>},
                                                {"entry fee", buy_calls<4'900, 70, 0>},
                                                {"sale with delivery", buy_asset_with_data}});

constexpr auto kWaysToGoOn =
    std::to_array<Way>({{"next steps", go_on}, {"next steps after a wait", wait_and_collect}});

}  // namespace

Move draft_listing(Plot& plot, std::uint64_t price) {
    const std::string seller =
        plot.dice.one_in(2) ? "PC" : first_of(owners_of(plot.board.asset(plot.target)));
    const std::string right = plot.right_on(plot.target, seller);
    Move move = make_listing(plot.board, right, price, plot.dice.number({2'500, 4'500}));
    move.operation.mutable_create_listing()->set_licence_term_ms(
        plot.dice.number({200 * kSecondMs, 30 * kDayMs}));
    return move;
}

DryRun::Answer list_and_order(Plot& plot, const Move& listing, std::uint64_t first_fee) {
    if (listing.sender.empty()) {  // the seller got no right
        return {Code::kRoleRequired, ""};
    }
    const std::string id = plot.play(listing).subject;
    plot.play("EX: change_listing { listing: '%' change: APPROVE }", {id});
    const bool is_hostile = plot.board.is_honest(listing.sender) != plot.dice.one_in(4);
    Move order = make_order(plot.board, is_hostile ? "US2" : "US", id);
    if (first_fee > 0) {
        wire::Money& price = *order.operation.mutable_place_order()->mutable_price();
        price.set_currency("CNY");
        price.set_amount(Amount(fen(price.amount()) + first_fee).encode());
    }
    return plot.play(order);
}

bool complete_order(Plot& plot, const std::string& id) {
    deliver_order(plot, id);
    const auto order = plot.board.order(id);
    if (order.delivered().empty()) {
        return false;
    }
    plot.play("%: accept_delivery { order: '%' received: % }",
              {order.buyer(), id, literal(order.delivered())});
    return static_cast<bool>(plot.play("%: settle_order { order: '%' }", {order.seller(), id}));
}

DryRun::Answer order_file(Plot& plot) {
    DryRun::Answer order =
        list_and_order(plot, draft_listing(plot, plot.dice.number({4'900, 9'000'000})));
    deliver_order(plot, order.subject);
    return order;
}

bool buy_single_calls(Plot& plot) { return buy_calls<0, 70, 0>(plot); }

std::span<const Way> ways_to_buy() { return kWaysToBuy; }

std::span<const Way> ways_to_go_on() { return kWaysToGoOn; }

}  // namespace sanquan::game
