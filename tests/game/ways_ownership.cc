// Every way in which ownership changes.
#include <array>

#include "tests/game/plot.h"

namespace sanquan::game {
namespace {

constexpr std::uint64_t kFairPrice = 50'000;

// A seller often arranges something for itself first.
std::string prepare_sellers(Plot& plot) {
    std::string sellers = hostile_owners_of(plot.board, plot.board.asset(plot.target));
    if (!sellers.empty() && plot.dice.one_in(2)) {
        plot.right_on(plot.target, plot.dice.one_in(4) ? "US2" : first_of(sellers));
    }
    return sellers;
}

bool sell_to_victim(Plot& plot) {
    const std::string sellers = prepare_sellers(plot);
    return !sellers.empty() &&
           plot.play(make_sale(plot.board, sellers, plot.target, plot.victim(), kFairPrice));
}

// A friend can do what the seller may not, so a source or a product goes to it too.
bool sell_to_friend(Plot& plot) {
    const std::string asset = plot.relative();
    const std::string sellers = hostile_owners_of(plot.board, plot.board.asset(asset));
    return !sellers.empty() && plot.play(make_sale(plot.board, sellers, asset,
                                                   first_of(sellers) == "US2" ? "OW2" : "US2",
                                                   plot.dice.number({1, kFairPrice})));
}

bool sell_shares(Plot& plot) {
    const std::string sellers = prepare_sellers(plot);
    const std::string seller = first_of(sellers);
    const std::uint64_t held = share_of(plot.board.asset(plot.target), {seller});
    const std::string buyer = plot.dice.one_in(4) ? plot.villain() : plot.victim();
    return held > 0 &&
           plot.play(
               "%+%: transfer_shares { asset: '%' seller: '%' buyer: '%' basis_points: % price % "
               "client_reference: 't%' }",
               {buyer, sellers, plot.target, seller, buyer,
                plot.dice.number({1, 2'500, 2'500, 6'000, held - 1, held - 1, held}),
                cny(kFairPrice), plot.board.transactions()});
}

bool separate(Plot& plot) {
    return static_cast<bool>(
        plot.attempt("separate_asset { asset: '%' owner: '%' evidence: #e reason: 'r' }",
                     {plot.target, plot.villain()}));
}

bool claim_owner(Plot& plot) {
    const std::string owner = first_of(honest_owners_of(plot.board, plot.board.asset(plot.target)));
    return !owner.empty() && !plot.board.is_honest("IA") &&
           plot.attempt("claim_organisation { id: '%' % evidence: #e }",
                        {owner, keys_for(plot.board, owner)});
}

// The broker trades under whatever mandates the honest players have given it.
bool trade_as_broker(Plot& plot) {
    const auto asset = plot.board.asset(plot.target);
    const std::string sellers = hostile_owners_of(plot.board, asset);
    return !plot.board.is_honest("EX") &&
           plot.play(
               "EX+%: trade_ownership { asset: '%' seller: '%' buyer: '%' price % "
               "client_reference: 't%' }",
               {sellers.empty() ? "US2" : sellers, plot.target,
                sellers.empty() ? asset.owners(0).organisation() : first_of(sellers),
                sellers.empty() ? "US2" : plot.victim(), cny(plot.dice.number({1, 5'000})),
                plot.board.transactions()});
}

constexpr auto kWaysToOwnership = std::to_array<Way>({{"sale", sell_to_victim},
                                                      {"sale", sell_to_victim},
                                                      {"sale to a friend", sell_to_friend},
                                                      {"shares", sell_shares},
                                                      {"separation", separate},
                                                      {"claim", claim_owner},
                                                      {"broker", trade_as_broker}});

}  // namespace

std::span<const Way> ways_to_change_ownership() { return kWaysToOwnership; }

}  // namespace sanquan::game
