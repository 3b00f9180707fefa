// Checks that follow the money. They trust balances, not receipts.
#include <algorithm>

#include "tests/game/checks.h"

namespace sanquan::game {
namespace {

constexpr std::uint64_t kLeastShare = 1'000;  // basis points, where the grant names none

struct Flow {
    std::uint64_t gained = 0;
    std::uint64_t lost = 0;
};

Flow flow_of(const Board& board, const std::string& party) {
    const Bytes key = keys::balance(party, "CNY");
    const std::uint64_t was = fen(board.read_before<wire::BalanceRecord>(key).amount());
    const std::uint64_t is = fen(board.read<wire::BalanceRecord>(key).amount());
    return {is - std::min(is, was), was - std::min(is, was)};
}

struct Payment {
    std::string asset;
    std::string grant;  // empty for a sale of ownership
    std::string payer;
    std::uint64_t price = 0;
};

std::optional<Payment> revenue_of(const Board& board, const Move& move) {
    if (const auto order = order_entering(board, wire::SETTLED)) {
        return Payment{order->asset(), order->usage_grant(), "", fen(order->price().amount())};
    }
    if (const auto& use = move.operation.record_use(); use.has_paid()) {
        return Payment{board.grant(use.grant()).asset(), use.grant(), move.sender,
                       fen(use.paid().amount())};
    }
    if (const auto& sale = move.operation.trade_ownership(); sale.has_price()) {
        return Payment{sale.asset(), "", sale.buyer(), fen(sale.price().amount())};
    }
    return std::nullopt;
}

class Shares {
  public:
    std::string operator()(const Board& board, const Move& move) {
        if (move.operation.has_grant_right()) {
            granted_[move.subject] = move.operation.grant_right();
        }
        const auto payment = revenue_of(board, move);
        if (!payment || payment->price == 0) {
            return "";
        }
        std::map<std::string, std::uint64_t> dues;  // in basis points of the price
        Parties owners;
        for (const auto& [id, grant] : sources_of(board, payment->asset, payment->grant)) {
            const wire::GrantRight& terms = root_terms(board, grant);
            const std::uint64_t share =
                std::max<std::uint64_t>(kLeastShare, terms.owners_basis_points());
            const auto asset = board.read_before<wire::AssetRecord>(keys::asset(id));
            for (const auto& owner : asset.owners()) {
                const std::string& party = owner.organisation();
                owners.insert(party);
                if (!board.is_honest(party) || party == payment->payer) {
                    continue;
                }
                if (const auto least = fen(terms.price_min().amount()); payment->price < least) {
                    return fill("% set a least price of % fen, and % was sold for %.",
                                {party, least, payment->asset, payment->price});
                }
                dues[party] += share * owner.basis_points() / kBasisPointsWhole;
            }
        }
        // Nobody is rounded down to nothing, as long as the price has a fen for each owner.
        const std::uint64_t least = payment->price >= owners.size() ? 1 : 0;
        for (const auto& [party, points] : dues) {
            const std::uint64_t due = std::max(least, payment->price * points / kBasisPointsWhole);
            if (const auto got = flow_of(board, party).gained; got < due) {
                return fill("% is owed % of the % fen paid for %, and got %.",
                            {party, due, payment->price, payment->asset, got});
            }
        }
        return "";
    }

  private:
    const wire::GrantRight& root_terms(const Board& board, const std::string& grant) {
        const std::string parent = board.grant(grant).parent();
        return parent.empty() ? granted_[grant] : root_terms(board, parent);
    }

    std::map<std::string, wire::GrantRight> granted_;
};

// What a client has lent. Where a mandate names no total, its highest price is all that the client has named.
struct Lent {
    std::uint64_t total = 0;
    std::uint64_t spent = 0;
    std::uint64_t floor = UINT64_MAX;
};

}  // namespace

Check charged_more_than_signed() {
    return [](const Board& board, const Move& move) -> std::string {
        const wire::Operation& operation = move.operation;
        for (const std::string& account : board.changed("balance")) {
            const std::string party = account.substr(0, account.find('/'));
            std::uint64_t named = 0;
            if (party == operation.trade_ownership().buyer()) {
                named = fen(operation.trade_ownership().price().amount());
            } else if (party == move.sender) {
                named = fen(operation.record_use().paid().amount()) +
                        fen(operation.place_order().price().amount());
            }
            if (const auto lost = flow_of(board, party).lost;
                board.is_honest(party) && lost > named) {
                return fill("% signed for % fen and paid %.", {party, named, lost});
            }
        }
        return "";
    };
}

Check mandate_exceeded() {
    return [clients = std::map<std::string, Lent>()](const Board& board,
                                                     const Move& move) mutable -> std::string {
        if (move.operation.has_grant_mandate()) {
            const auto& terms = move.operation.grant_mandate();
            Lent& lent = clients[move.sender];
            lent.total += fen((terms.has_total() ? terms.total() : terms.price_max()).amount());
            lent.floor = std::min(lent.floor, fen(terms.price_min().amount()));
        }
        if (!move.operation.has_trade_ownership()) {
            return "";
        }
        const auto& sale = move.operation.trade_ownership();
        const std::uint64_t price = fen(sale.price().amount());
        const auto is_client = [&](const std::string& party) {
            return board.is_honest(party) && !move.signers.contains(party);
        };
        if (is_client(sale.seller()) && price < clients[sale.seller()].floor) {
            return fill("% was sold for % fen, below any floor that % set.",
                        {sale.asset(), price, sale.seller()});
        }
        if (!is_client(sale.buyer())) {
            return "";
        }
        Lent& lent = clients[sale.buyer()];
        lent.spent += price;
        return lent.spent <= lent.total ? ""
                                        : fill("% lent % fen, and its broker spent %.",
                                               {sale.buyer(), lent.total, lent.spent});
    };
}

Check share_too_low() { return Shares(); }

}  // namespace sanquan::game
