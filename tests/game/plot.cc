#include "tests/game/plot.h"

#include <algorithm>

#include "tests/game/checks.h"
#include "tests/game/routine.h"

namespace sanquan::game {

DryRun::Answer Plot::play(Move move) {
    if (!board.is_hostile(move)) {
        return dry_run_.play(std::move(move));
    }
    if (dice.one_in(5)) {
        Move bent = move;
        mutator_.mutate(bent.operation);
        if (auto answer = dry_run_.play(std::move(bent))) {
            return answer;
        }
    }
    // The last signature returns the id of the draft, so an operation whose id is needed goes directly.
    const wire::Operation& operation = move.operation;
    const bool may_be_drafted = operation.has_trade_ownership() || operation.has_revoke_right() ||
                                operation.has_transfer_shares() || operation.has_process_asset();
    return may_be_drafted && dice.one_in(5) ? play_as_draft(move) : dry_run_.play(std::move(move));
}

DryRun::Answer Plot::play_as_draft(const Move& move) {
    Move shared = move;
    shared.signers.insert(move.sender == "US2" ? "OW2" : "US2");
    const DryRun::Answer draft = dry_run_.play(guide_.draft_of(shared));
    if (!draft) {
        return dry_run_.play(move);
    }
    shared.signers.erase(move.sender);
    DryRun::Answer answer;
    for (const std::string& signer : shared.signers) {
        answer = dry_run_.play("%: sign_draft { draft: '%' }", {signer, draft.subject});
    }
    return answer;
}

DryRun::Answer Plot::attempt(const wire::Operation& operation) {
    const auto asset = board.asset(target);
    const bool owners_cosign = dice.one_in(2);
    DryRun::Answer answer;
    for (const std::string& sender : dice.shuffled(board.setup().hostile)) {
        if (sender.starts_with("X-")) {
            continue;  // these hold no role and own nothing
        }
        Move move;
        move.sender = sender;
        move.signers = {sender};
        move.operation = operation;
        for (const auto& owner : asset.owners()) {
            if (owners_cosign && !board.is_honest(owner.organisation())) {
                move.signers.insert(owner.organisation());
            }
        }
        if (!is_in_game(board, move)) {
            return {Code::kRoleRequired, ""};
        }
        if (answer = dry_run_.play(std::move(move)); answer) {
            break;
        }
    }
    return answer;
}

DryRun::Answer Plot::attempt(std::string_view operation, const std::vector<Word>& words) {
    return attempt(make_move("anybody: " + std::string(operation), words).operation);
}

Move Plot::registration(const std::string& owner, const Bytes& content) {
    Move move = make_move("%: register_asset { % }",
                          {owner, guide_.registration(owner, dice.word({"S01", "S01", "S02"}))});
    if (!content.empty()) {
        move.operation.mutable_register_asset()->set_content(content);
    }
    return move;
}

void Plot::prepare(const std::string& asset) { make_ready(dry_run_, asset); }

std::string Plot::operator_of(const std::string& asset) {
    const std::string owners = hostile_owners_of(board, board.asset(asset));
    if (!owners.empty() && !dice.one_in(8)) {
        return first_of(owners);
    }
    return board.is_honest("PC") ? "OW2" : "PC";
}

std::string Plot::right_on(const std::string& asset, const std::string& holder) {
    const auto held = board.read<wire::HolderRecord>(keys::right(asset, holder));
    for (const std::string& id : held.grants()) {
        const auto grant = board.grant(id);
        if (grant.right() == wire::OPERATION_MANAGEMENT && grant.revoked_ms() == 0 &&
            grant.valid_until_ms() > in(kDayMs)) {
            return id;
        }
    }
    const auto record = board.asset(asset);
    const bool has_majority = 3 * share_of(record, board.setup().hostile) >= 2 * kBasisPointsWhole;
    const std::string terms =
        fill("exclusive: % owners_basis_points: % %",
             {dice.one_in(4) ? "true" : "false", dice.number({0, 0, 2'500, 4'500}),
              dice.one_in(5) ? "price_min " + cny(100) : ""});
    const std::string owners = has_majority ? hostile_owners_of(board, record) : owners_of(record);
    Move move = make_operation_right(board, owners, asset, holder, terms);
    if (board.setup().is_market && record.derived()) {
        // A right to a product must end before the rights to its sources.
        const std::uint64_t shorter_ms = sources_of(board, asset, "").size() * 30 * kDayMs;
        auto& grant = *move.operation.mutable_grant_right();
        grant.set_valid_until_ms(grant.valid_until_ms() - shorter_ms);
    }
    return play(std::move(move)).subject;
}

std::string Plot::relative() {
    std::vector<std::string> family;
    for (const auto& [source, grant] : sources_of(board, target, "")) {
        family.push_back(source);
    }
    for (const std::string& product : board.ids("derivation")) {
        if (product != target && sources_of(board, product, "").contains(target)) {
            family.push_back(product);
        }
    }
    return dice.pick(family);
}

std::string Plot::record_on(const std::string& table, const std::string& asset) {
    if (table == "statement") {
        return dice.pick(board.ids("statement-of/asset/" + asset));
    }
    std::vector<std::string> ids = board.ids(table);
    std::erase_if(ids, [&](const std::string& id) {
        return asset != (table == "grant"     ? board.grant(id).asset()
                         : table == "listing" ? board.listing(id).terms().asset()
                                              : board.order(id).asset());
    });
    return dice.pick(ids);
}

}  // namespace sanquan::game
