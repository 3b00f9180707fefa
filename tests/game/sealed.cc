#include "tests/game/sealed.h"

#include <algorithm>
#include <array>

#include "ledger/model/sealed_keys.h"
#include "tests/game/checks.h"
#include "tests/support/sealed_copies.h"

namespace sanquan::game {
namespace {

using sanquan::testing::repeated_key;
using sanquan::testing::WholeCopy;

constexpr std::size_t kSealedAssetsMax = 20;

struct GameFile {
    Bytes content;
    Bytes root;
    WholeCopy copy;
};

// Every copy in the game is one of these, under one key. A seller cheats by sending another file's copy, or another key.
const std::vector<GameFile>& game_files() {
    static const std::vector<GameFile> kFiles = [] {
        constexpr auto kLengths = std::to_array<std::size_t>(
            {0, 1, 64, kSealedChunkBytes, kSealedChunkBytes + 1, (2 * kSealedChunkBytes) + 7});
        std::vector<GameFile> files;
        for (std::uint64_t seed = 0; seed < 4 * kLengths.size(); ++seed) {
            const Bytes message = sanquan::testing::seeded_message(seed, kLengths.at(seed / 4));
            WholeCopy copy = sanquan::testing::seal_whole(repeated_key('k'), message);
            files.push_back(
                {sanquan::testing::content_of(message).bytes(), copy.root().bytes(), copy});
        }
        return files;
    }();
    return kFiles;
}

const GameFile* find_file(Bytes GameFile::* field, const Bytes& value) {
    const auto found = std::ranges::find(game_files(), value, field);
    return found == game_files().end() ? nullptr : &*found;
}

wire::SealedOrderRecord seal_of(const Board& board, const std::string& order) {
    return board.read<wire::SealedOrderRecord>(keys::sealed_order(order));
}

// Null if the buyer confirmed a root or a length that no copy has.
const GameFile* confirmed_file(const wire::SealedOrderRecord& seal) {
    const GameFile* file = find_file(&GameFile::root, seal.root());
    return file != nullptr && file->copy.layout.length == seal.length() ? file : nullptr;
}

bool is_right_copy(const wire::SealedOrderRecord& seal) {
    const GameFile* file = confirmed_file(seal);
    return file != nullptr && file->content == seal.content();
}

std::optional<std::uint64_t> bad_chunk_of(const GameFile& file,
                                          const wire::SealedOrderRecord& seal) {
    return file.copy.first_bad_chunk(*AesKey::from_bytes(seal.key()),
                                     *Digest::from_bytes(seal.content()));
}

Move make_release(const wire::SealedOrderRecord& seal, const std::string& order, char key) {
    return make_move("%: release_key { order: '%' root: % length: % key: % }",
                     {seal.seller(), order, literal(seal.root()), seal.length(),
                      literal(repeated_key(key).view())});
}

Move make_proof(const wire::OrderRecord& order, const GameFile& file, std::uint64_t index) {
    Move move = make_move("%: prove_bad_chunk {}", {order.buyer()});
    *move.operation.mutable_prove_bad_chunk() = file.copy.proof(index);
    move.operation.mutable_prove_bad_chunk()->set_order(order.id());
    return move;
}

std::optional<Move> next_funded_step(const Board& board, Dice& dice, const wire::OrderRecord& order,
                                     const wire::SealedOrderRecord& seal) {
    const bool is_confirmed = !seal.root().empty();
    if (board.now_ms() >
        (is_confirmed ? seal.release_deadline_ms() : order.delivery_deadline_ms())) {
        return make_move("%: cancel_order { order: '%' }", {order.buyer(), order.id()});
    }
    const auto cheats = [&](const std::string& side) {
        return !board.is_honest(side) && dice.one_in(3);
    };
    if (!is_confirmed) {
        const GameFile* file = cheats(order.seller()) || cheats(order.buyer())
                                   ? &game_files()[dice.below(game_files().size())]
                                   : find_file(&GameFile::content, seal.content());
        if (file == nullptr) {
            return make_move("%: cancel_order { order: '%' }", {order.seller(), order.id()});
        }
        return make_move(
            "%: confirm_copy { order: '%' root: % length: % }",
            {order.buyer(), order.id(), literal(file->root), file->copy.layout.length});
    }
    if (cheats(order.buyer()) || (board.is_honest(order.seller()) && !is_right_copy(seal))) {
        return make_move("%: cancel_order { order: '%' }",
                         {is_right_copy(seal) ? order.buyer() : order.seller(), order.id()});
    }
    return make_release(seal, order.id(), cheats(order.seller()) ? 'j' : 'k');
}

bool is_refund_waived(const Board& board, const Move& move, const wire::OrderRecord& order) {
    if (move.operation.has_prove_bad_chunk()) {
        return false;
    }
    const auto dispute = board.read<wire::DisputeRecord>(keys::dispute(order.id()));
    return move.operation.has_resolve_complaint() || dispute.panel().last_opinion_ms() != 0
               ? board.waives(Waiver::kRuledRefund)
               : is_ended_by_office(board, order.asset()) && board.waives(Waiver::kCancelledKey);
}

std::string offer_sealed(Plot& plot, const std::string& owner) {
    Move listing = make_listing(plot.board, plot.right_on(plot.target, owner), 4'900);
    if (plot.dice.one_in(4)) {
        listing.operation.mutable_create_listing()->set_acceptance_ms_max(1);
    }
    listing.operation.mutable_create_listing()->set_sealed_only(plot.board.has_five_rules() &&
                                                                plot.dice.one_in(2));
    const std::string id = plot.play(listing).subject;
    plot.play("EX: change_listing { listing: '%' change: APPROVE }", {id});
    plot.play(make_statement(owner, "sealed-consent", keys::asset(plot.target)));
    plot.play(make_statement(owner, "sealed-offer", keys::listing(id)));
    return id;
}

}  // namespace

bool sell_sealed(Plot& plot) {
    const Board& board = plot.board;
    if (board.rows("form").count("sealed-offer") == 0) {
        return false;
    }
    if (find_file(&GameFile::content, board.asset(plot.target).content()) == nullptr) {
        if (board.ids("asset").size() >= kSealedAssetsMax) {
            return false;
        }
        const std::string owner = plot.dice.word({"OW1", "OW2"});
        const Bytes content = game_files()[plot.dice.below(game_files().size())].content;
        const DryRun::Answer asset = plot.dry_run().play(plot.registration(owner, content));
        if (!asset) {
            return false;
        }
        plot.target = asset.subject;
        plot.prepare(plot.target);
    }
    const std::string seller = first_of(owners_of(board.asset(plot.target)));
    const std::string listing = offer_sealed(plot, seller);
    Move move =
        make_order(board, board.is_honest(seller) && !plot.dice.one_in(4) ? "US2" : "US", listing);
    if (board.has_five_rules() && board.is_hostile(move)) {
        plot.play(move);  // it would rather have the plain file
        renumber(move.operation, board.transactions());
    }
    move.operation.mutable_place_order()->set_sealed_content(board.asset(plot.target).content());
    if (board.has_five_rules() && plot.dice.one_in(3)) {
        move = make_ownership_order(board, plot.target, move.sender);
        move.operation.mutable_order_ownership()->set_sealed(true);
    }
    const DryRun::Answer order = plot.play(move);
    // The steps that are left come between other moves, such as stops.
    for (int steps = plot.dice.below(5); order && steps > 0; --steps) {
        if (const auto step = next_sealed_step(board, plot.dice, board.order(order.subject))) {
            plot.play(*step);
        }
    }
    return static_cast<bool>(order);
}

std::optional<Move> next_sealed_step(const Board& board, Dice& dice,
                                     const wire::OrderRecord& order) {
    const wire::SealedOrderRecord seal = seal_of(board, order.id());
    if (seal.content().empty() || order.status() >= wire::SETTLED) {
        return std::nullopt;
    }
    if (order.status() == wire::FUNDED) {
        return next_funded_step(board, dice, order, seal);
    }
    const GameFile* file = confirmed_file(seal);
    if (file == nullptr || order.status() == wire::DELIVERY_ACCEPTED) {
        return std::nullopt;
    }
    if (const auto bad = bad_chunk_of(*file, seal); bad && !dice.one_in(8)) {
        return make_proof(order, *file, *bad);
    }
    if (board.is_honest(order.buyer()) || dice.one_in(4)) {
        return std::nullopt;
    }
    if (dice.one_in(2)) {
        const GameFile& shown =
            dice.one_in(2) ? *file : game_files()[dice.below(game_files().size())];
        return make_proof(order, shown, dice.below(shown.copy.layout.chunks()));
    }
    return order.status() == wire::COMPLAINED
               ? make_move("%: cancel_order { order: '%' }", {order.buyer(), order.id()})
               : make_move("%: complain { order: '%' reason: 'r' evidence: #e }",
                           {order.buyer(), order.id()});
}

Check wrong_bytes_stand() {
    return [](Board& board, const Move&) -> std::string {
        const auto order = order_entering(board, wire::DELIVERED);
        const auto seal = order ? seal_of(board, order->id()) : wire::SealedOrderRecord();
        if (!order || seal.content().empty() || !board.is_honest(order->buyer())) {
            return "";
        }
        const GameFile* file = confirmed_file(seal);
        if (file == nullptr || seal.key().empty()) {
            return fill("The sealed order % was delivered without a copy or a key.", {order->id()});
        }
        const auto bad = bad_chunk_of(*file, seal);
        if (!bad) {
            return is_right_copy(seal)
                       ? ""
                       : fill("The wrong copy of % has no bad chunk.", {order->id()});
        }
        const Code answer =
            board.try_line({make_wait(kSecondMs), make_proof(*order, *file, *bad)}).back();
        return answer == Code::kOk ? ""
                                   : fill("% got wrong bytes under % and cannot prove it: %.",
                                          {order->buyer(), order->id(), std::string(text(answer))});
    };
}

Check sealing_skipped() {
    return [required = std::set<std::string>()](const Board& board,
                                                const Move& move) mutable -> std::string {
        if (move.operation.create_listing().sealed_only()) {
            required.insert(move.subject);
        }
        const std::string& listing = move.operation.place_order().listing();
        return required.contains(listing) &&
                       seal_of(board, order_entering(board, wire::FUNDED)->id()).content().empty()
                   ? fill("% requires sealing, and was ordered without it.", {listing})
                   : "";
    };
}

// An honest seller's key may be on its way at any moment between the confirmation and the release deadline.
Check key_given_away() {
    return [](Board& board, const Move& move) -> std::string {
        for (const std::string& id : board.ids("sealed-order")) {
            const auto seal = seal_of(board, id);
            if (!board.is_honest(seal.seller()) || !is_right_copy(seal) ||
                move.signers.contains(seal.seller())) {
                continue;
            }
            const auto was = board.read_before<wire::OrderRecord>(keys::order(id)).status();
            if (was == wire::FUNDED && board.now_ms() <= seal.release_deadline_ms()) {
                if (const Code answer = board.try_move(make_release(seal, id, 'k'));
                    answer != Code::kOk) {
                    return fill("The key of % would be refused in time: %.",
                                {id, std::string(text(answer))});
                }
            }
            const auto order = board.order(id);
            if (!seal.key().empty() && was != wire::REFUNDED && order.status() == wire::REFUNDED &&
                !is_refund_waived(board, move, order)) {
                return fill("% has the right bytes of % and its money too.", {order.buyer(), id});
            }
        }
        return "";
    };
}

}  // namespace sanquan::game
