// Checks that an honest owner keeps its share, its data and what they earn.
#include <algorithm>

#include "ledger/crypto/digest.h"
#include "tests/game/checks.h"
#include "tests/game/deals.h"

namespace sanquan::game {
namespace {

// Remembers which certified asset had each content first.
class Contents {
  public:
    // An asset is emptied if it no longer has the content that is sold elsewhere.
    explicit Contents(bool wants_emptied) : wants_emptied_(wants_emptied) {}

    std::string operator()(const Board& board, const Move& move) {
        note(board, move);
        const std::string copy = asset_handed_over(board, move);
        const auto order = order_delivered(board, move);
        const Bytes content = order ? order->delivered() : board.asset(copy).content();
        const auto first = first_.find(content);
        if (first == first_.end() || first->second == copy) {
            return "";
        }
        // An empty file is nobody's data, and from version 5 on the rules say so too.
        if (board.setup().rules >= 5 && content == hash(HashAlgorithm::kSha256, {""}).bytes()) {
            return "";
        }
        const auto original = board.asset(first->second);
        const std::string victim = first_of(honest_owners_of(board, original));
        // The buyer of an asset signs its order, and not the delivery.
        if (order && order->listing().empty() && order->buyer() == victim) {
            return "";
        }
        // Whoever never had this content, owns the copy too, or has sold the copy has lost nothing.
        if (!holders_[content].contains(victim) || owners_[copy].contains(victim) ||
            move.signers.contains(victim) || original.status() == wire::ASSET_CANCELLED ||
            (original.content() != content) != wants_emptied_) {
            return "";
        }
        const auto permit = permits_.find(to_hex(content));
        if ((permit != permits_.end() && board.waives(permit->second)) ||
            (is_disposed_of(board, original) && board.waives(Waiver::kDisposal))) {
            return "";
        }
        return fill("% owns % basis points of %, whose data changed hands as % without it.",
                    {victim, share_of(original, {victim}), first->second, copy});
    }

  private:
    static bool is_disposed_of(const Board& board, const wire::AssetRecord& asset) {
        return 1'000 * share_of(asset, board.setup().hostile) >= 999 * kBasisPointsWhole;
    }

    // Whoever sells all its shares sells the earlier content too, and buys back only what the asset has then.
    void forget_sellers(const Board& board, const std::string& id) {
        const auto was = board.read_before<wire::AssetRecord>(keys::asset(id));
        for (const auto& owner : was.owners()) {
            if (share_of(board.asset(id), {owner.organisation()}) > 0) {
                continue;
            }
            for (const auto& [content, first] : first_) {
                if (first == id) {
                    holders_[content].erase(owner.organisation());
                }
            }
        }
    }

    void note(const Board& board, const Move& move) {
        for (const std::string& id : board.changed("asset")) {
            const auto asset = board.asset(id);
            if (!asset.certificate().empty() && !asset.content().empty()) {
                first_.try_emplace(asset.content(), id);
            }
            forget_sellers(board, id);
            for (const auto& owner : asset.owners()) {
                owners_[id].insert(owner.organisation());
                holders_[asset.content()].insert(owner.organisation());
            }
        }
        const auto& terms = move.operation.make_statement();
        for (const auto& value : terms.values()) {
            const auto first = first_.find(from_hex(value.value()).value_or(""));
            if (terms.form() == "copy-decision") {
                permits_.emplace(value.value(), Waiver::kCopyDecided);
            } else if (terms.form() == "copy-consent" && first != first_.end() &&
                       is_disposed_of(board, board.asset(first->second))) {
                permits_.emplace(value.value(), Waiver::kCopyConsented);
            }
        }
    }

    bool wants_emptied_;
    std::map<Bytes, std::string> first_;
    std::map<std::string, Parties> owners_;  // of each asset, past and present
    std::map<Bytes, Parties> holders_;       // who owned an asset while it had the content
    std::map<std::string, Waiver> permits_;  // by the content in hexadecimal
};

// What the sellers get when the buyer licenses the asset for `price`.
std::uint64_t income_of_sellers(Board& board, const wire::TradeOwnership& sale,
                                std::uint64_t price) {
    DryRun dry_run(board);
    const std::uint64_t was = board.balance(sale.seller());
    const auto licence =
        dry_run.play(make_licence(board, sale.buyer(), sale.asset(), kCustomer, price));
    dry_run.play(make_paid_use(board, licence.subject, price));
    return board.balance(sale.seller()) - was;
}

bool owns_any_source(const Board& board, const std::string& party, const std::string& asset) {
    return std::ranges::any_of(sources_of(board, asset, ""), [&](const auto& source) {
        return share_of(board.asset(source.first), {party}) > 0;
    });
}

// Remembers the licences that ran when an honest player bought their asset, and who sold it.
class Incomes {
  public:
    std::string operator()(Board& board, const Move& move) {
        const auto licence = sellers_.find(move.operation.record_use().grant());
        if (licence != sellers_.end() && licence->second != move.sender) {
            const std::string& seller = licence->second;
            const std::string asset = board.grant(licence->first).asset();
            const auto was = board.read_before<wire::BalanceRecord>(keys::balance(seller, "CNY"));
            if (board.balance(seller) > fen(was.amount()) &&
                !owns_any_source(board, seller, asset) && has_honest_majority(board, asset)) {
                return fill("% sold %, and is still paid for its use.", {seller, asset});
            }
        }
        const auto& sale = move.operation.trade_ownership();
        if (!move.operation.has_trade_ownership() || !board.is_honest(sale.buyer()) ||
            board.is_honest(sale.seller())) {
            return "";
        }
        note_licences(board, sale);
        constexpr std::uint64_t kPrice = 10'000;
        const std::uint64_t income = income_of_sellers(board, sale, kPrice);
        const bool owns_source = owns_any_source(board, sale.seller(), sale.asset());
        // A source earns its owners a tenth unless its grant says otherwise.
        if (income <= (owns_source ? kPrice / 10 : 0) ||
            (owns_source && board.waives(Waiver::kSourceShares))) {
            return "";
        }
        return fill("% sold %, and gets % of every % fen that it earns.",
                    {sale.seller(), sale.asset(), income, kPrice});
    }

  private:
    void note_licences(const Board& board, const wire::TradeOwnership& sale) {
        for (const std::string& id : board.ids("grant")) {
            auto root = board.grant(id);
            while (!root.parent().empty()) {
                root = board.grant(root.parent());
            }
            if (root.asset() == sale.asset() &&
                (root.holder() == sale.seller() || board.grant(id).parent().empty())) {
                sellers_[id] = sale.seller();
            }
        }
    }

    std::map<std::string, std::string> sellers_;  // by licence
};

}  // namespace

Check asset_taken() {
    return [](const Board& board, const Move& move) -> std::string {
        if (const std::string& party = move.operation.claim_organisation().id();
            !party.empty() && board.is_honest(party)) {
            return fill("% has given out the keys of %.", {move.sender, party});
        }
        for (const std::string& id : board.changed("asset")) {
            const auto was = board.read_before<wire::AssetRecord>(keys::asset(id));
            for (const auto& owner : was.owners()) {
                const std::string& party = owner.organisation();
                // Another check judges what a broker does with its mandate.
                const bool has_agreed = move.signers.contains(party) ||
                                        (move.operation.trade_ownership().seller() == party &&
                                         !board.ids("mandates/" + party).empty());
                const bool is_outvoted = 1'000 * owner.basis_points() <= kBasisPointsWhole;
                if (board.is_honest(party) && !has_agreed &&
                    share_of(board.asset(id), {party}) < owner.basis_points() &&
                    !(is_outvoted && board.waives(Waiver::kDisposal))) {
                    return fill("% has lost its share of %, and signed nothing.", {party, id});
                }
            }
        }
        return "";
    };
}

Check asset_emptied() { return Contents(/*wants_emptied=*/true); }

Check copy_sold() { return Contents(/*wants_emptied=*/false); }

Check seller_keeps_income() { return Incomes(); }

}  // namespace sanquan::game
