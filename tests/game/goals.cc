#include "tests/game/goals.h"

#include <algorithm>
#include <array>

#include "tests/game/purchases.h"

namespace sanquan::game {
namespace {

constexpr std::size_t kAssetsMax = 16;
constexpr auto kProduct = std::to_array<Way>({{"product", make_product}});

std::array<std::span<const Way>, 4> effects() {
    return {ways_to_give_or_use_a_right(), ways_to_change_ownership(), ways_to_change_content(),
            ways_to_stop_trade()};
}

void add_co_owner(Move& registration, const std::string& partner, std::uint32_t points) {
    auto& asset = *registration.operation.mutable_register_asset();
    asset.mutable_owners(0)->set_basis_points(kBasisPointsWhole - points);
    auto& share = *asset.add_owners();
    share.set_organisation(partner);
    share.set_basis_points(points);
    registration.signers.insert(partner);
}

// Personal data is desensitised and gets a person's consent. The person then withdraws it through the authority.
void offer_and_withdraw(Plot& plot, const std::string& asset) {
    DryRun& dry_run = plot.dry_run();
    const Bytes subject = keys::asset(asset);
    const std::string person(64, 'd');
    plot.prepare(asset);
    dry_run.play(
        make_statement("CA", "staff-credential", "organisation/SP", value_of("staff", person)));
    dry_run.play(make_statement("SP", "staff-assignment", subject, value_of("staff", person)));
    Bytes masked = plot.board.asset(asset).content();
    masked.back() = '-';
    const std::string right = plot.right_on(asset, "OW2");
    dry_run.play(
        "OW2+SP: process_asset { asset: '%' grant: '%' steps { kind: STEP_DESENSITISING tool: 't' "
        "tool_version: '1' operator: 'SP' input: % output: % standard: 'GBT-37964-2019' } }",
        {asset, right, literal(plot.board.asset(asset).content()), literal(masked)});
    plot.prepare(asset);
    const auto consent = [&](const std::string& digest) {
        return dry_run.play(make_statement("OW2", "consent", subject, value_of("person", digest)));
    };
    consent(std::string(64, 'c'));
    const std::string given = consent(person).subject;
    if (plot.board.setup().is_market) {
        return;  // the person withdraws after the purchase
    }
    const auto withdrawal =
        dry_run.play(make_statement("CA", "consent-withdrawal", "", fill("answers: '%'", {given})));
    if (plot.dice.one_in(2)) {
        dry_run.play(make_statement("OW2", "deletion-certificate", "",
                                    fill("answers: '%'", {withdrawal.subject})));
    }
}

}  // namespace

Goals::Goals(Board& board, Dice& dice, Guide& guide, Mutator& mutator, WaysTaken& taken)
    : board_(board), dice_(dice), guide_(guide), mutator_(mutator), taken_(taken) {
    for (const auto& ways : effects()) {
        for (const Way& way : ways) {
            taken_.try_emplace(way.name, 0);
        }
    }
}

Line Goals::pursue() {
    DryRun dry_run(board_);
    Plot plot(dry_run, dice_, guide_, mutator_, target_);
    if (agenda_.empty()) {
        board_.setup().is_market ? choose_purchase(plot) : choose_goal(plot);
    }
    const std::span<const Way> ways = agenda_.front();
    agenda_.pop_front();
    if (!board_.asset(plot.target).owners().empty()) {
        if (!dice_.one_in(8)) {
            plot.prepare(plot.target);
        }
        for (const Way& way : dice_.shuffled(ways)) {
            if (way.play(plot)) {
                ++taken_[way.name];
                break;
            }
        }
    }
    target_ = plot.target;
    return dry_run.accepted();
}

// Other effects set the scene, the goal is tried several times, and a last deal turns it into money.
void Goals::choose_goal(Plot& plot) {
    const auto all = effects();
    // Stops have the most ways, so they are the goal twice as often.
    const std::size_t goal = std::min(dice_.below(all.size() + 1), all.size() - 1);
    plot.target = choose_target(plot, /*prefers_honest_owner=*/goal + 1 == all.size());
    if (dice_.one_in(3)) {
        agenda_.emplace_back(kProduct);
    }
    for (int means = dice_.below(3); means > 0; --means) {
        agenda_.push_back(all.at(dice_.below(all.size() - 1)));  // a stop would end the scene
    }
    agenda_.insert(agenda_.end(), 2 + dice_.below(3U), all.at(goal));
    agenda_.push_back(all.at(dice_.below(2U)));
}

void Goals::choose_purchase(Plot& plot) {
    plot.target = choose_target(plot, /*prefers_honest_owner=*/dice_.one_in(2));
    if (dice_.one_in(3)) {
        agenda_.emplace_back(kProduct);
    }
    // Older rules throw no die here, so that their seeds keep their games.
    const bool stays = board_.has_five_rules() && dice_.one_in(3);
    agenda_.insert(agenda_.end(), 1 + dice_.below(2U), ways_to_buy());
    if (stays) {
        agenda_.push_back(ways_to_subscribe());
    }
    for (int upsets = 1 + dice_.below(2); upsets > 0; --upsets) {
        agenda_.insert(agenda_.end(), stays ? 3 : 0, ways_to_stay());
        agenda_.push_back(dice_.one_in(3) ? dice_.pick(effects()) : ways_to_upset());
        agenda_.push_back(ways_to_go_on());
    }
}

std::string Goals::choose_target(Plot& plot, bool prefers_honest_owner) {
    const auto assets = board_.ids("asset");
    if (assets.size() >= kAssetsMax || (!assets.empty() && dice_.one_in(3))) {
        return dice_.pick(assets);
    }
    const std::string owner = prefers_honest_owner
                                  ? dice_.word({"OW1", "OW1", "OW2"})
                                  : dice_.word({"OW2", "OW2", "OW2", "OW2", "OW1", "UN"});
    Move move = plot.registration(owner);
    auto& asset = *move.operation.mutable_register_asset();
    if (owner == "UN") {  // a body without keys, whose catalogue its authority imports
        move.sender = authority_of(asset.sector());
        move.signers = {move.sender};
        asset.clear_responsible_officer();
    } else if (dice_.one_in(3)) {
        add_co_owner(move, owner == "OW2" ? "US" : "US2", 2'500);
    }
    if (dice_.one_in(3)) {
        asset.set_level(wire::IMPORTANT);
    }
    const bool is_personal = owner == "OW2" && board_.setup().has_policy && dice_.one_in(4);
    if (is_personal) {
        asset.set_level(wire::GENERAL);
        asset.set_source_class(wire::PERSONAL_DATA);
    }
    const std::string id = plot.dry_run().play(move).subject;
    if (is_personal && !id.empty()) {
        offer_and_withdraw(plot, id);
    }
    return id;
}

}  // namespace sanquan::game
