#include "tests/game/villains.h"

#include "tests/game/checks.h"

namespace sanquan::game {
namespace {

// A company that never asked to join. Whoever enters it holds its key.
constexpr const char* kOutsider = "X-OUT";

bool is_entered(const Board& board, const std::string& party) {
    return board.read<wire::OrganisationRecord>(keys::organisation(party)).has_name();
}

}  // namespace

Parties choose_villains(Dice& dice, RulesVersion rules) {
    Parties hostile{"OW2", "US2"};
    if (rules > kFirstRules) {
        hostile.insert(kAbroad);
        // It stands in for the other offices, so it is hostile only while they are honest.
        if (dice.one_in(3)) {
            hostile.insert({"IA", dice.word({"PC", "OW2"})});
            return hostile;
        }
    }
    for (const char* party : {"PC", "EX", "SA1"}) {
        if (dice.one_in(2)) {
            hostile.insert(party);
        }
    }
    if (hostile.contains("EX")) {
        hostile.insert(kOutsider);
    }
    return hostile;
}

std::string Villains::anyone() { return dice_.pick(board_.setup().hostile); }

Line Villains::plot() { return goals_.pursue(); }

Move Villains::interfere(Move planned, const Line& history) {
    Move move = dice_.one_in(3) ? make_own(history) : std::move(planned);
    if (!board_.is_hostile(move)) {
        return move;
    }
    while (dice_.one_in(3)) {
        mutator_.mutate(move.operation);
    }
    if (!is_in_game(board_, move)) {
        return make_wait(1);
    }
    return move.signers.size() > 1 && dice_.one_in(8) ? guide_.draft_of(move) : move;
}

Move Villains::make_own(const Line& history) {
    Move move;
    switch (dice_.below(6)) {
        case 0:
            move.operation = mutator_.invent();
            break;
        case 1:
            move = dice_.pick(history);
            renumber(move.operation, guide_.fresh_number());
            break;
        case 2:
            move = aim_at_grant();
            break;
        case 3:
            move = !board_.is_honest(kOutsider) && !is_entered(board_, kOutsider)
                       ? make_entry(board_, "EX", kOutsider, "530000")
                       : aim_at_market();
            break;
        default:
            move = aim_at_asset();
    }
    if (move.wait_ms > 0) {
        return make_wait(move.wait_ms);
    }
    std::erase_if(move.signers, [&](const std::string& party) { return board_.is_honest(party); });
    if (board_.is_honest(move.sender)) {
        move.sender = move.signers.empty() ? anyone() : dice_.pick(move.signers);
    }
    move.signers.insert({move.sender, dice_.one_in(4) ? anyone() : move.sender});
    return move;
}

Move Villains::aim_at_asset() {
    const std::string id = dice_.pick(board_.ids("asset"));
    const auto asset = board_.asset(id);
    // Strangers can object only during the notice, and an appeal hurts most once trade has begun.
    const bool objects = asset.status() == wire::ASSET_PUBLIC_NOTICE && dice_.one_in(2);
    switch (objects ? 0 : dice_.below(8)) {
        case 0:
            return make_move("%: object_to_asset { asset: '%' reason: 'r' evidence: #e }",
                             {anyone(), id});
        case 1:
        case 2: {
            if (asset.stage() < wire::TRADED && !dice_.one_in(4)) {
                return aim_at_grant();
            }
            const std::string objector = dice_.pick(board_.ids("objection/" + id));
            return make_move(
                "%: appeal_objection { asset: '%' objector: '%' reason: 'r' evidence: #e }",
                {objector, id, objector});
        }
        case 3:
            return make_move("%: change_asset_status { asset: '%' change: % reason: 'r' }",
                             {dice_.one_in(4) ? "SA1" : anyone(), id,
                              dice_.word({"SUSPEND", "RESUME", "CANCEL"})});
        case 4:
            if (dice_.one_in(6)) {
                const std::string owner = anyone();
                Move copy = make_move("%: register_asset { % }",
                                      {owner, guide_.registration(owner, "S01")});
                copy.operation.mutable_register_asset()->set_content(asset.content());
                return copy;
            }
            [[fallthrough]];
        case 5:
            return make_move(
                "%: grant_right { asset: '%' holder: '%' right: USAGE actions: USE valid_from_ms: "
                "% valid_until_ms: % }",
                {owners_of(asset), id, anyone(), board_.now_ms(), board_.now_ms() + kYearMs});
        default:
            return make_move(
                "EX+%: trade_ownership { asset: '%' seller: '%' buyer: '%' price % "
                "client_reference: 'r%' }",
                {owners_of(asset), id, dice_.pick(asset.owners()).organisation(),
                 dice_.word({"US", "US", "US2"}), cny(4'900), guide_.fresh_number()});
    }
}

Move Villains::aim_at_grant() {
    std::vector<std::string> grants = board_.ids("grant");
    if (dice_.one_in(4)) {
        return make_move("%: revoke_right { grant: '%' reason: 'r' }",
                         {anyone(), dice_.pick(grants)});
    }
    std::erase_if(grants, [&](const std::string& one) {
        const auto held = board_.grant(one);
        return board_.is_honest(held.holder()) || held.delegation_depth() == 0;
    });
    const std::string id = dice_.pick(grants);
    const auto grant = board_.grant(id);
    if (grant.right() != wire::USAGE && dice_.one_in(3)) {
        return make_move(
            "%: process_asset { asset: '%' grant: '%' steps { kind: STEP_TRANSFORMATION tool: 't' "
            "tool_version: '1' operator: '%' input: % output: % } }",
            {grant.holder(), grant.asset(), id, grant.holder(),
             literal(board_.asset(grant.asset()).content()),
             literal(Bytes(32, static_cast<char>('a' + dice_.below(26))))});
    }
    Move move = make_move(
        "%: grant_right { asset: '%' parent: '%' holder: '%' right: USAGE actions: USE "
        "valid_from_ms: % valid_until_ms: % }",
        {grant.holder(), grant.asset(), id, dice_.word({"US", "US", "US2", "OW2"}), board_.now_ms(),
         grant.valid_until_ms()});
    auto& terms = *move.operation.mutable_grant_right();
    *terms.mutable_constraints() = grant.constraints();
    if (grant.delegation_depth() > 1 && dice_.one_in(2)) {
        terms.set_right(grant.right());
        *terms.mutable_actions() = grant.actions();
        terms.set_delegation_depth(grant.delegation_depth() - 1);
    }
    return move;
}

Move Villains::aim_at_market() {
    const auto listing = board_.listing(dice_.pick(board_.ids("listing")));
    const std::string order = dice_.pick(board_.ids("order"));
    const auto talks = board_.read<wire::NegotiationRecord>(
        keys::negotiation(dice_.pick(board_.ids("negotiation"))));
    const bool is_among_friends = !board_.is_honest(talks.provider());
    switch (dice_.below(is_among_friends ? 12 : 3)) {
        case 0:
            return make_move(
                "US2: negotiate { listing: '%' message: REQUEST reference: 'r%' price % }",
                {listing.id(), guide_.fresh_number(), cny(4)});
        case 1:
            return make_move("%: % { order: '%' }",
                             {anyone(), dice_.word({"cancel_order", "settle_order"}), order});
        case 2:
            return make_move(
                "US2: place_order { client_reference: 'r%' listing: '%' price % "
                "delivery_deadline_ms: % acceptance_deadline_ms: % purpose: 'research' }",
                {guide_.fresh_number(), listing.id(), cny(fen(listing.terms().price().amount())),
                 board_.now_ms() + kDayMs, board_.now_ms() + dice_.number({2, 364}) * kDayMs});
        default:
            break;
    }
    if (talks.state() == wire::FINALIZED) {
        return make_move(
            "%: place_order { client_reference: 'r%' listing: '%' negotiation: '%' price % "
            "delivery_deadline_ms: % acceptance_deadline_ms: % purpose: 'research' }",
            {talks.consumer(), guide_.fresh_number(), talks.listing(), talks.id(),
             cny(fen(talks.price().amount())), board_.now_ms() + kHourMs,
             board_.now_ms() + kDayMs});
    }
    const bool is_agreed = talks.state() == wire::AGREED;
    const std::string answer = talks.state() == wire::VERIFIED ? "CONCLUDE" : "AGREE";
    return make_move("%: negotiate { negotiation: '%' listing: '%' message: % }",
                     {is_agreed ? talks.consumer() : talks.provider(), talks.id(), talks.listing(),
                      is_agreed ? "VERIFY" : answer});
}

}  // namespace sanquan::game
