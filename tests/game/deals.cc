#include "tests/game/deals.h"

#include <algorithm>

#include "ledger/codec/edition.pb.h"
#include "ledger/codec/holding.pb.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/holding_keys.h"
#include "ledger/model/key_possession.h"
#include "tests/support/sample_genesis.h"

namespace sanquan::game {

std::string keys_for(const Board& board, const std::string& party) {
    const SigningKey key = sanquan::testing::key_of(party);
    return fill("threshold: 1 keys { key { algorithm: ED25519 key: % } possession: % }",
                {literal(key.public_key().bytes),
                 literal(key.sign(possession_message(board.chain(), party, key.public_key())))});
}

Move make_entry(const Board& board, const std::string& registrar, const std::string& party,
                const std::string& region) {
    return make_move(
        "%: register_organisation { id: '%' name { en: 'N' } kind: ENTERPRISE region: '%' % }",
        {registrar, party, region, keys_for(board, party)});
}

Move make_operation_right(const Board& board, const std::string& owners, const std::string& asset,
                          const std::string& holder, const std::string& terms) {
    return make_move(
        "%: grant_right { asset: '%' holder: '%' right: OPERATION_MANAGEMENT actions: [AGGREGATE, "
        "PROCESS, LIST, PRICE, SUBLICENSE] delegation_depth: 3 valid_from_ms: % valid_until_ms: % "
        "% }",
        {owners, asset, holder, board.now_ms(), board.now_ms() + 5 * kYearMs, terms});
}

Move make_licence(const Board& board, const std::string& owners, const std::string& asset,
                  const std::string& holder, std::uint64_t price) {
    return make_move(
        "%: grant_right { asset: '%' holder: '%' right: USAGE actions: USE valid_from_ms: % "
        "valid_until_ms: % % }",
        {owners, asset, holder, board.now_ms(), board.now_ms() + kYearMs,
         price == 0 ? ""
                    : fill("constraints { left_operand: 'payAmount' operator: 'eq' right_operand: "
                           "'%' unit: 'CNY' }",
                           {price})});
}

Move make_paid_use(const Board& board, const std::string& licence, std::uint64_t price) {
    return make_move(
        "%: record_use { grant: '%' action: USE count: 1 purpose: 'research' % }",
        {board.grant(licence).holder(), licence, price == 0 ? "" : "paid " + cny(price)});
}

std::string split_of(const Board& board, const std::string& asset, const std::string& seller,
                     std::uint64_t points) {
    std::map<std::string, std::uint64_t> parts;
    for (const auto& [id, grant] : sources_of(board, asset, "")) {
        const auto source = board.asset(id);
        for (const auto& owner : source.owners()) {
            parts[owner.organisation()] +=
                (owner.basis_points() * points + kBasisPointsWhole - 1) / kBasisPointsWhole;
        }
    }
    parts.erase(seller);
    std::string owners;
    std::uint64_t left = kBasisPointsWhole;
    for (const auto& [owner, part] : parts) {
        owners += fill(" split { part: OWNER organisation: '%' basis_points: % }", {owner, part});
        left -= std::min(left, part);
    }
    return fill("split { part: OPERATOR organisation: '%' basis_points: % }%",
                {seller, left, owners});
}

Move make_listing(const Board& board, const std::string& right, std::uint64_t price,
                  std::uint64_t owners_points) {
    const auto held = board.grant(right);
    return make_move(
        "%: create_listing { reference: 't%' asset: '%' grant: '%' % actions: USE licence_term_ms: "
        "% valid_until_ms: % exchange: 'EX' purposes: 'research' }",
        {held.holder(), board.transactions(), held.asset(), right,
         price == 0
             ? "mode: AUTHORISE_MODE"
             : fill("mode: TRADE_MODE price % %",
                    {cny(price), split_of(board, held.asset(), held.holder(), owners_points)}),
         30 * kDayMs, board.now_ms() + kYearMs});
}

Move make_order(const Board& board, const std::string& buyer, const std::string& listing) {
    const auto terms = board.listing(listing).terms();
    return make_move(
        "%: place_order { client_reference: 't%' listing: '%' % delivery_deadline_ms: % "
        "acceptance_deadline_ms: % purpose: 'research' }",
        {buyer, board.transactions(), listing,
         terms.has_price() ? "price " + cny(fen(terms.price().amount())) : "",
         board.now_ms() + 60 * kSecondMs, board.now_ms() + 120 * kSecondMs});
}

Bytes content_to_deliver(const Board& board, const wire::OrderRecord& order) {
    const auto edition = board.read<wire::HoldingRecord>(keys::holding(order.id())).edition();
    return edition == 0
               ? board.asset(order.asset()).content()
               : board.read<wire::EditionRecord>(keys::edition(order.asset(), edition)).content();
}

Move make_sale(const Board& board, const std::string& owners, const std::string& asset,
               const std::string& buyer, std::uint64_t price) {
    // The board replaces the digest of the grants with the one that the buyer sees when it signs.
    return make_move(
        "%+%: trade_ownership { asset: '%' seller: '%' buyer: '%' price % client_reference: 't%' "
        "grants: #g }",
        {buyer, owners, asset, first_of(owners), buyer, cny(price), board.transactions()});
}

Move make_ownership_order(const Board& board, const std::string& asset, const std::string& buyer) {
    const std::string owners = owners_of(board.asset(asset));
    return make_move(
        "%+%: order_ownership { asset: '%' seller: '%' buyer: '%' price % client_reference: 't%' "
        "exchange: 'EX' delivery_ms: 200000 acceptance_ms: 200000 }",
        {buyer, owners, asset, first_of(owners), buyer, cny(50'000), board.transactions()});
}

Move make_statement(const std::string& signers, const std::string& form, const std::string& subject,
                    const std::string& rest) {
    return make_move("%: make_statement { form: '%' subject: '%' evidence: #e % }",
                     {signers, form, subject, rest});
}

std::string value_of(const std::string& name, const std::string& value) {
    return fill(" values { name: '%' value: '%' }", {name, value});
}

}  // namespace sanquan::game
