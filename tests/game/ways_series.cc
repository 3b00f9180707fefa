// A subscription and its second month: editions come or are stopped, the buyer renews, and the seller reprices or refunds.
#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "ledger/codec/edition.pb.h"
#include "ledger/model/edition_keys.h"
#include "tests/game/purchases.h"

namespace sanquan::game {
namespace {

std::string owners_of_target(const Plot& plot) { return owners_of(plot.board.asset(plot.target)); }

std::uint32_t some_edition(Plot& plot) {
    const auto series = plot.board.read<wire::SeriesRecord>(keys::series(plot.target));
    return series.editions() == 0 ? 1 : 1 + plot.dice.below(series.editions());
}

bool publish_replacing(Plot& plot, std::uint32_t replaced) {
    Bytes content = "edition " + std::to_string(plot.board.transactions());
    content.resize(kDigestBytes, '.');
    return static_cast<bool>(
        plot.play("%: record_collection { asset: '%' content: % edition { size: 1 replaces: % } }",
                  {owners_of_target(plot), plot.target, literal(content), replaced}));
}

bool publish_edition(Plot& plot) { return publish_replacing(plot, 0); }

bool correct_edition(Plot& plot) { return publish_replacing(plot, some_edition(plot)); }

bool subscribe(Plot& plot) {
    const auto asset = plot.board.asset(plot.target);
    plot.play(
        "%: revise_dataset { asset: '%' reason: 'r' dataset { real_time: true "
        "accrual_periodicity: 'R/PT30S' } }",
        {owners_of(asset), plot.target});
    plot.play("%: review_grading { asset: '%' level: % evidence: #e }",
              {authority_of(plot.target), plot.target, wire::Level_Name(asset.level())});
    plot.play(
        "KA: record_review { asset: '%' kind: SECRECY passed: true evidence: #e valid_until_ms: % "
        "}",
        {plot.target, plot.in(kYearMs)});
    plot.prepare(plot.target);
    publish_edition(plot);
    Move listing = draft_listing(plot, 4'900);
    listing.operation.mutable_create_listing()->mutable_plan()->set_subscription(true);
    return complete_order(plot, list_and_order(plot, listing).subject);
}

bool change_some_edition(Plot& plot) {
    const std::string change =
        plot.dice.word({"APPROVE_EDITION", "STOP_EDITION", "WITHDRAW_EDITION", "APPEAL_EDITION"});
    const bool is_of_office = change == "APPROVE_EDITION" || change == "STOP_EDITION";
    return static_cast<bool>(
        plot.play("%: change_edition { asset: '%' edition: % change: % reason: 'r' }",
                  {is_of_office ? std::string("KA") : owners_of_target(plot), plot.target,
                   some_edition(plot), change}));
}

bool renew(Plot& plot) {
    const auto earlier = plot.board.order(plot.record_on("order", plot.target));
    if (earlier.usage_grant().empty()) {
        return false;
    }
    Move order = make_order(plot.board, earlier.buyer(), earlier.listing());
    order.operation.mutable_place_order()->set_renews(earlier.id());
    return complete_order(plot, plot.play(order).subject);
}

bool refund(Plot& plot) {
    const auto order = plot.board.order(plot.record_on("order", plot.target));
    return !order.id().empty() &&
           plot.play("%: refund_order { reference: 't%' order: '%' money % }",
                     {order.seller(), plot.board.transactions(), order.id(),
                      cny(plot.dice.number({1, 1'000, 3'000, 4'900}))});
}

bool reprice(Plot& plot) {
    const auto earlier = plot.board.listing(plot.record_on("listing", plot.target));
    if (plot.board.grant(earlier.terms().grant()).holder().empty()) {
        return false;
    }
    Move listing = make_listing(plot.board, earlier.terms().grant(), 5'900);
    listing.operation.mutable_create_listing()->mutable_plan()->set_replaces(earlier.id());
    return complete_order(plot, list_and_order(plot, listing).subject);
}

bool take_private_offer(Plot& plot) {
    const auto listing = plot.board.listing(plot.record_on("listing", plot.target));
    const std::uint64_t price = fen(listing.terms().price().amount()) / 2;
    if (price == 0) {
        return false;
    }
    const std::string buyer = plot.dice.word({"US", "US2"});
    const DryRun::Answer offer = plot.play(
        "%: make_private_offer { reference: 't%' listing: '%' buyer: '%' price % valid_until_ms: % "
        "}",
        {listing.seller(), plot.board.transactions(), listing.id(), buyer, cny(price),
         plot.in(kDayMs)});
    Move order = make_order(plot.board, buyer, listing.id());
    order.operation.mutable_place_order()->set_negotiation(offer.subject);
    order.operation.mutable_place_order()->mutable_price()->set_amount(Amount(price).encode());
    return complete_order(plot, plot.play(order).subject);
}

constexpr auto kWaysToSubscribe = std::to_array<Way>({{"subscription", subscribe}});

constexpr auto kWaysToStay = std::to_array<Way>({{"next edition", publish_edition},
                                                 {"correction", correct_edition},
                                                 {"change of an edition", change_some_edition},
                                                 {"renewal", renew},
                                                 {"refund", refund},
                                                 {"change of price", reprice},
                                                 {"private offer", take_private_offer}});

}  // namespace

std::span<const Way> ways_to_subscribe() { return kWaysToSubscribe; }

std::span<const Way> ways_to_stay() { return kWaysToStay; }

}  // namespace sanquan::game
