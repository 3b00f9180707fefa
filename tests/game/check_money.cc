// Checks that follow the money. They trust balances, not receipts.
#include <algorithm>

#include "ledger/codec/agreement.pb.h"
#include "ledger/model/agreement_keys.h"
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

bool asks_price(const wire::GrantRight& terms) {
    return std::ranges::count(terms.constraints(), "payAmount", &wire::Constraint::left_operand) >
           0;
}

// Whether the owners had fewer fen to divide than the square of their number. Their balances also show
// `for_own_sources`, which some of them got first as owners of a source.
bool is_small_change(const Board& board, const Payment& payment, std::uint64_t for_own_sources) {
    const auto asset = board.read_before<wire::AssetRecord>(keys::asset(payment.asset));
    std::uint64_t of_others = for_own_sources;
    for (const std::string& account : board.changed("balance")) {
        const std::string party = account.substr(0, account.find('/'));
        of_others += share_of(asset, {party}) == 0 ? flow_of(board, party).gained : 0;
    }
    const auto owners = static_cast<std::uint64_t>(asset.owners_size());
    return owners > 1 && payment.price < of_others + owners * owners;
}

class Shares {
  public:
    std::string operator()(const Board& board, const Move& move) {
        if (move.operation.has_grant_right()) {
            for (const std::string& id : board.changed("grant")) {
                granted_.emplace(id, move.operation.grant_right());
            }
        }
        // The price of an asset belongs to those who owned the data when it was ordered.
        if (move.operation.has_order_ownership()) {
            const auto order = order_entering(board, wire::FUNDED);
            ordered_[order->id()] = claims_on(
                board, {order->asset(), "", order->buyer(), fen(order->price().amount())});
        }
        // The price of a licence belongs to those who owned the data when it was delivered.
        if (const auto order = order_delivered(board, move)) {
            // Without escrow, an owner that buys pays and is paid in the same move.
            const std::string payer = move.operation.has_sign_agreement() ? order->buyer() : "";
            delivered_[order->id()] =
                claims_on(board, {order->asset(), board.listing(order->listing()).terms().grant(),
                                  payer, fen(order->price().amount())});
        }
        if (const auto order = order_entering(board, wire::SETTLED);
            order && !order->listing().empty()) {
            Claims& claims = delivered_[order->id()];
            claims.is_owners_price = false;
            waive_for_seller(board, claims, order->seller());
            claims.refunded = claims.payment.price - fen(order->price().amount());
            return in_escrow(board, order->id()) > 0 ? "" : find_unmet(board, claims);
        }
        if (const auto& use = move.operation.record_use(); use.has_paid()) {
            Claims claims = claims_on(board, {board.grant(use.grant()).asset(), use.grant(),
                                              move.sender, fen(use.paid().amount())});
            waive_for_seller(board, claims, board.order(board.grant(use.grant()).order()).seller());
            return find_unmet(board, claims);
        }
        const auto& sale = move.operation.trade_ownership();
        if (!sale.has_price()) {
            return "";
        }
        const std::uint64_t paid = fen(sale.price().amount());
        const auto ordered = ordered_.find(move.subject);
        Claims claims = ordered == ordered_.end()
                            ? claims_on(board, {sale.asset(), "", sale.buyer(), paid})
                            : ordered->second;
        claims.refunded = claims.payment.price - paid;
        if (move.signers.contains(sale.seller())) {
            waive_for_seller(board, claims, sale.seller());
        }
        return find_unmet(board, claims);
    }

  private:
    struct Claim {
        std::uint64_t granted_points = 0;
        std::uint64_t default_points = 0;  // counts once, however many sources the owner has
        std::uint64_t minimum_price = 0;
        bool may_get_nothing = false;

        [[nodiscard]] std::uint64_t points() const {
            return std::max(granted_points, default_points);
        }
    };
    struct Claims {
        Payment payment;
        std::map<std::string, Claim> of_owners;
        std::uint64_t refunded = 0;  // by a panel's ruling
        std::uint64_t for_own_sources = 0;
        bool is_owners_price = false;  // the owners divide it, and no listing or reseller does
    };

    Claims claims_on(const Board& board, const Payment& payment) {
        Claims claims{payment, {}};
        const auto product = board.read_before<wire::AssetRecord>(keys::asset(payment.asset));
        for (const auto& [id, grant] : sources_of(board, payment.asset, payment.grant)) {
            const wire::GrantRight& terms = root_terms(board, grant);
            // A minimum price binds the holder's customers. The owners have set the holder's own price themselves.
            const bool is_direct_use =
                (terms.right() == wire::USAGE ||
                 (grant == payment.grant && payment.payer == terms.holder() &&
                  board.waives(Waiver::kOwnUse))) &&
                board.grant(grant).parent().empty();
            const std::uint64_t minimum_price = is_direct_use ? 0 : fen(terms.price_min().amount());
            const auto asset = board.read_before<wire::AssetRecord>(keys::asset(id));
            for (const auto& owner : asset.owners()) {
                Claim& claim = claims.of_owners[owner.organisation()];
                const std::uint64_t owned = owner.basis_points();
                claim.granted_points += terms.owners_basis_points() * owned / kBasisPointsWhole;
                const std::uint64_t by_default =
                    terms.owners_basis_points() > 0 ? 0 : kLeastShare * owned / kBasisPointsWhole;
                const bool is_replaced = id != payment.asset &&
                                         share_of(product, {owner.organisation()}) >= by_default &&
                                         board.waives(Waiver::kPaidAsCoOwner);
                claim.default_points = std::max(claim.default_points, is_replaced ? 0 : by_default);
                claim.minimum_price = std::max(claim.minimum_price, minimum_price);
                if (id != payment.asset && share_of(product, {owner.organisation()}) > 0) {
                    const std::uint64_t points =
                        terms.owners_basis_points() * owned / kBasisPointsWhole +
                        (is_replaced ? 0 : by_default);
                    claims.for_own_sources +=
                        (payment.price * points + kBasisPointsWhole - 1) / kBasisPointsWhole;
                }
            }
        }
        claims.is_owners_price = payment.grant.empty() ||
                                 asks_price(root_terms(board, payment.grant)) ||
                                 board.grant(payment.grant).parent().empty();
        if (product.owners_size() == 1 &&
            (payment.grant.empty() || root_terms(board, payment.grant).right() == wire::USAGE) &&
            board.waives(Waiver::kPromisedAway)) {
            waive_if_promised_away(claims, product.owners(0).organisation());
        }
        return claims;
    }

    // The seller of a product gets what is left by the shares that it has signed for.
    static void waive_for_seller(const Board& board, Claims& claims, const std::string& seller) {
        const auto own = claims.of_owners.find(seller);
        if (own != claims.of_owners.end() && board.asset(claims.payment.asset).derived() &&
            board.waives(Waiver::kPromisedAway)) {
            own->second = {.minimum_price = own->second.minimum_price, .may_get_nothing = true};
        }
    }

    // A product's only owner has accepted the shares of its sources. From a price of its own it gets
    // what they leave, so it cannot expect the least share once they take the rest.
    static void waive_if_promised_away(Claims& claims, const std::string& seller) {
        std::uint64_t of_others = 0;
        for (const auto& [party, claim] : claims.of_owners) {
            of_others += party == seller ? 0 : claim.points();
        }
        if (of_others + kLeastShare >= kBasisPointsWhole) {
            claims.of_owners[seller].default_points = 0;
            claims.of_owners[seller].may_get_nothing = true;
        }
    }

    static bool may_round_away(const Board& board, const Claims& claims, const std::string& party) {
        const auto asset = board.read_before<wire::AssetRecord>(keys::asset(claims.payment.asset));
        return claims.is_owners_price && share_of(asset, {party}) > 0 &&
               is_small_change(board, claims.payment, claims.for_own_sources) &&
               board.waives(Waiver::kSmallChange);
    }

    static std::string find_unmet(const Board& board, const Claims& claims) {
        const Payment& payment = claims.payment;
        // The order has already paid the minimum price for its licence.
        const bool is_extra = !board.grant(payment.grant).order().empty();
        // Nobody is rounded down to nothing, as long as the price has a fen for each owner.
        const std::uint64_t paid = payment.price - claims.refunded;
        const std::uint64_t least = paid >= claims.of_owners.size() ? 1 : 0;
        for (const auto& [party, claim] : claims.of_owners) {
            if (!board.is_honest(party) || party == payment.payer) {
                continue;
            }
            if (payment.price < claim.minimum_price && !is_extra) {
                return fill("% set a minimum price of % fen, and % was sold for %.",
                            {party, claim.minimum_price, payment.asset, payment.price});
            }
            const std::uint64_t exact = paid * claim.points() / kBasisPointsWhole;
            const std::uint64_t due = std::max(claim.may_get_nothing ? 0 : least, exact);
            const std::uint64_t got = flow_of(board, party).gained;
            if (got < due && (exact > 0 || !may_round_away(board, claims, party))) {
                return fill("% is owed % of the % fen paid for %, and got %.",
                            {party, due, payment.price, payment.asset, got});
            }
        }
        return "";
    }

    const wire::GrantRight& root_terms(const Board& board, const std::string& grant) {
        const std::string parent = board.grant(grant).parent();
        return parent.empty() ? granted_[grant] : root_terms(board, parent);
    }

    std::map<std::string, wire::GrantRight> granted_;
    std::map<std::string, Claims> ordered_;
    std::map<std::string, Claims> delivered_;
};

// What a client has lent. Where a mandate names no total, its highest price is all that the client has named.
struct Lent {
    std::uint64_t total = 0;
    std::uint64_t spent = 0;
    std::uint64_t floor = UINT64_MAX;
};

// The most that the party has agreed to pay for the move.
std::uint64_t named_by(const Board& board, const Move& move, const std::string& party) {
    const wire::Operation& operation = move.operation;
    if (party == operation.trade_ownership().buyer()) {
        return fen(operation.trade_ownership().price().amount());
    }
    if (party == operation.order_ownership().buyer() && move.signers.contains(party)) {
        return fen(operation.order_ownership().price().amount());
    }
    if (party == operation.transfer_shares().buyer() && move.signers.contains(party)) {
        return fen(operation.transfer_shares().price().amount());
    }
    const auto agreement = board.read_before<wire::AgreementRecord>(
        keys::agreement(operation.sign_agreement().agreement()));
    std::uint64_t named = 0;
    for (const auto& licence : agreement.licences()) {
        const bool has_signed = party == agreement.proposer() || move.signers.contains(party);
        named += has_signed && party == licence.holder() ? fen(licence.price().amount()) : 0;
    }
    named += move.signers.contains(party) ? fen(operation.refund_order().money().amount()) : 0;
    if (party == move.sender) {
        named +=
            fen(operation.record_use().paid().amount()) +
            fen(operation.place_order().price().amount()) +
            fen(operation.open_meter().deposit().amount()) +
            fen(operation.make_counter_entry().money().amount()) +
            fen(operation.share_revenue().revenue().amount()) / 5;  // the guide agrees to a fifth
    }
    return named;
}

}  // namespace

Check charged_more_than_signed() {
    return [](const Board& board, const Move& move) -> std::string {
        for (const std::string& account : board.changed("balance")) {
            const std::string party = account.substr(0, account.find('/'));
            const std::uint64_t named = named_by(board, move, party);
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
