// The guide for sellers, buyers and the exchange.
#include "tests/game/calls.h"
#include "tests/game/deals.h"
#include "tests/game/guide.h"
#include "tests/game/sealed.h"

namespace sanquan::game {

Guide::Step Guide::list() {
    const std::string id = any("grant");
    const auto right = board_.grant(id);
    if (right.right() != wire::OPERATION_MANAGEMENT || right.revoked_ms() != 0 ||
        board_.asset(right.asset()).reviews().empty()) {
        return {};
    }
    if (board_.setup().rules >= kFirstRulesWithCalls && dice_.one_in(4)) {
        return make_call_listing(board_, dice_, id);
    }
    const std::string mode = !is_first_version() && dice_.one_in(8)
                                 ? "mode: COOPERATION_MODE"
                                 : "mode: TRADE_MODE price " + cny(dice_.number({101, 4'900}));
    const std::string price =
        dice_.one_in(8)
            ? "mode: AUTHORISE_MODE"
            : fill("% %", {mode, split_of(board_, right.asset(), right.holder(), 2'500)});
    return make_move(
        "%: create_listing { reference: 'r%' asset: '%' grant: '%' % actions: USE licence_term_ms: "
        "% valid_until_ms: % exchange: 'EX' purposes: 'research' }",
        {right.holder(), fresh_number(), right.asset(), id, price,
         dice_.number({100 * kSecondMs, kDayMs}), in(kYearMs)});
}

Guide::Step Guide::buy_licence() {
    const auto listing = board_.listing(any("listing"));
    if (listing.status() == wire::COMPLIANCE_CHECK) {
        return make_move("EX: change_listing { listing: '%' change: APPROVE }", {listing.id()});
    }
    if (listing.status() != wire::LISTED) {
        return {};
    }
    return make_move(
        "%: place_order { client_reference: 'r%' listing: '%' % delivery_deadline_ms: % "
        "acceptance_deadline_ms: % purpose: 'research' }",
        {trader(), fresh_number(), listing.id(),
         listing.terms().has_price() ? "price " + cny(fen(listing.terms().price().amount())) : "",
         in(60 * kSecondMs), in(120 * kSecondMs)});
}

Guide::Step Guide::fulfil_order() {
    const std::string id = any("order");
    const auto order = board_.order(id);
    if (Step step = next_sealed_step(board_, dice_, order)) {
        return step;
    }
    const Bytes content = content_to_deliver(board_, order);
    if (order.status() == wire::FUNDED) {
        return in(0) > order.delivery_deadline_ms()
                   ? make_move("%: cancel_order { order: '%' }", {order.buyer(), id})
                   : make_move("%: deliver { order: '%' delivered: % }",
                               {order.seller(), id, literal(content)});
    }
    if (order.status() == wire::DELIVERED && in(0) <= order.acceptance_deadline_ms()) {
        return order.delivered() != content || dice_.one_in(10)
                   ? make_move("%: complain { order: '%' reason: 'r' evidence: #e }",
                               {order.buyer(), id})
                   : make_move("%: accept_delivery { order: '%' received: % }",
                               {order.buyer(), id, literal(content)});
    }
    if (order.status() == wire::DELIVERED || order.status() == wire::DELIVERY_ACCEPTED) {
        return make_move("%: settle_order { order: '%' }", {order.seller(), id});
    }
    if (order.status() == wire::COMPLAINED && !is_first_version() && !dice_.one_in(6)) {
        return hear_dispute(order);
    }
    if (order.status() == wire::COMPLAINED) {
        return make_move("%: resolve_complaint { order: '%' refund: true reason: 'r' }",
                         {dice_.word({"EX", "IA"}), id});
    }
    if (order.status() != wire::SETTLED || !order.voucher().empty() || !dice_.one_in(8)) {
        return {};
    }
    return order.applications() == 0 ? make_application(order)
                                     : make_move("EX: issue_voucher { order: '%' }", {id});
}

Guide::Step Guide::use() {
    const std::string id = any("grant");
    const auto right = board_.grant(id);
    if (right.right() != wire::USAGE) {
        return {};
    }
    return make_move("%: record_use { grant: '%' action: USE count: 1 purpose: 'research' % }",
                     {right.holder(), id,
                      right.constraints().empty() && !dice_.one_in(4)
                          ? ""
                          : "paid " + cny(dice_.number({500, 500, 1'000}))});
}

// The buyer signs first and names no content, as programs for version 1 do.
Guide::Step Guide::buy_asset() {
    const std::string id = any("asset");
    const auto asset = board_.asset(id);
    if (!asset.level_reviewed()) {
        return {};
    }
    const std::string buyer = trader();
    const Move sale = make_move(
        "%+%: trade_ownership { asset: '%' seller: '%' buyer: '%' price % client_reference: 'r%' }",
        {buyer, owners_of(asset), id, asset.owners(0).organisation(), buyer, cny(50'000),
         fresh_number()});
    return dice_.one_in(3) ? sale : draft_of(sale);
}

Guide::Step Guide::sign_draft() {
    const std::string id = any("draft");
    const auto draft = board_.read<wire::DraftRecord>(keys::draft(id));
    wire::SubmitDraft terms;
    if (draft.status() != wire::DRAFT_OPEN || !terms.ParseFromString(draft.draft())) {
        return {};
    }
    const std::string signer = dice_.pick(terms.signers());
    // A hostile player's draft may say anything, so honest players leave it alone.
    return board_.is_honest(signer) && !board_.is_honest(draft.submitter())
               ? Step()
               : make_move("%: sign_draft { draft: '%' }", {signer, id});
}

// The client means to spend 5,000 fen in all, and says so where the rules let it.
Guide::Step Guide::lend() {
    return make_move(
        "%: grant_mandate { reference: 'r%' broker: 'EX' may_buy: true may_sell: true price_max % "
        "price_min % % valid_until_ms: % }",
        {trader(), fresh_number(), cny(5'000), cny(4'950),
         is_first_version() ? "" : "total " + cny(5'000), in(kDayMs)});
}

}  // namespace sanquan::game
