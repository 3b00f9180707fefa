// The guide for shares, agreements, disputes and other statements. Version 1 has none of them.
#include "ledger/codec/agreement.pb.h"
#include "ledger/model/agreement_keys.h"
#include "tests/game/guide.h"

namespace sanquan::game {

Guide::Step Guide::buy_shares() {
    const std::string id = any("asset");
    const auto asset = board_.asset(id);
    if (!asset.level_reviewed()) {
        return {};
    }
    const std::string buyer = trader();
    const auto seller = dice_.pick(asset.owners());
    return make_move(
        "%+%: transfer_shares { asset: '%' seller: '%' buyer: '%' basis_points: % price % "
        "client_reference: 'r%' }",
        {buyer, owners_of(asset), id, seller.organisation(), buyer,
         dice_.number({1, 2'000, seller.basis_points()}), cny(20'000), fresh_number()});
}

Guide::Step Guide::propose_agreement() {
    const auto listing = board_.listing(any("listing"));
    if (listing.status() != wire::LISTED) {
        return {};
    }
    std::string legs = fill("legs { kind: LICENCE_LEG listing: '%' }", {listing.id()});
    if (listing.terms().has_price()) {
        legs += fill(" legs { kind: MONEY_LEG listing: '%' price % }",
                     {listing.id(), cny(fen(listing.terms().price().amount()))});
    }
    if (listing.terms().mode() == wire::COOPERATION_MODE) {
        legs += fill(" legs { kind: REVENUE_LEG listing: '%' basis_points: 2000 }", {listing.id()});
    }
    return make_move(
        "%: propose_agreement { reference: 'r%' to: '%' % purpose: 'research' expires_ms: % }",
        {trader(), fresh_number(), listing.seller(), legs, in(kHourMs)});
}

Guide::Step Guide::fulfil_agreement() {
    const std::string id = any("agreement");
    const auto agreement = board_.read<wire::AgreementRecord>(keys::agreement(id));
    if (id.empty()) {
        return {};
    }
    const std::string& holder = agreement.proposer();
    const std::string& seller = agreement.counterparty();
    if (agreement.status() == wire::AGREEMENT_PROPOSED) {
        // As with drafts, honest players leave a hostile player's terms alone.
        return board_.is_honest(seller) && !board_.is_honest(holder)
                   ? Step()
                   : make_move("%: sign_agreement { agreement: '%' }", {seller, id});
    }
    switch (dice_.below(8)) {
        case 0:
            return make_move(
                "%: share_revenue { agreement: '%' reference: 'r%' revenue % evidence: #e }",
                {holder, id, fresh_number(), cny(9'000)});
        case 1:
            return make_move(
                "%: make_counter_entry { agreement: '%' reference: 'r%' to: '%' money % reason: "
                "'r' }",
                {seller, id, fresh_number(), holder, cny(50)});
        case 2:
            return make_move(
                "%: change_agreement { agreement: '%' change: CLAIM_BREACH reason: 'r' evidence: "
                "#e }",
                {dice_.one_in(2) ? seller : holder, id});
        default:
            return {};
    }
}

// Whoever does not sit on the panel is refused, so the guide need not remember the seats.
Move Guide::hear_dispute(const wire::OrderRecord& order) {
    const auto state = [&](const std::string& signer, const char* form, const std::string& rest) {
        return make_move("%: make_statement { form: '%' subject: 'order/%' evidence: #e % }",
                         {signer, form, order.id(), rest});
    };
    switch (dice_.below(8)) {
        case 0:
        case 1:
            return state(dice_.word({"EX", "IA"}), "dispute-panel",
                         "addressees: ['KA', 'LG2', 'SP']");
        case 2:
            return state(dice_.one_in(2) ? order.buyer() : order.seller(), "dispute-appeal",
                         "values { name: 'reason' value: 'r' }");
        case 3:
            return make_move(
                "%: % { order: '%' }",
                {order.buyer(), dice_.word({"settle_order", "cancel_order"}), order.id()});
        default: {
            const std::uint64_t refund = dice_.number({0, 3'000, 10'000});
            return state(dice_.word({"KA", "LG2", "SP"}), "dispute-opinion",
                         fill("values { name: 'refund_basis_points' value: '%' }", {refund}));
        }
    }
}

}  // namespace sanquan::game
