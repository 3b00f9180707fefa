// Checks that a buyer and an authority get the protection that they rely on.
#include <algorithm>

#include "tests/game/checks.h"
#include "tests/game/deals.h"

namespace sanquan::game {
namespace {

// The answer that the licence's grantor would have got, had it offered the licence at the exchange.
Code answer_to_listing(Board& board, const wire::GrantRecord& licence, std::uint64_t price) {
    DryRun dry_run(board, DryRun::From::kBeforeLastMove);
    std::string right = licence.parent();
    if (right.empty()) {
        right = dry_run
                    .play(make_operation_right(board, owners_of(board.asset(licence.asset())),
                                               licence.asset(), licence.grantor()))
                    .subject;
    }
    return right.empty() ? Code::kOk : dry_run.play(make_listing(board, right, price)).code;
}

// The asset of which the move has promised or given a licence to somebody who is not its owner.
std::string asset_licensed(const Board& board) {
    for (const std::string& id : board.changed("order")) {
        if (board.read_before<wire::OrderRecord>(keys::order(id)).id().empty()) {
            return board.order(id).asset();
        }
    }
    for (const std::string& id : board.changed("grant")) {
        const auto grant = board.grant(id);
        if (board.read_before<wire::GrantRecord>(keys::grant(id)).asset().empty() &&
            grant.right() == wire::USAGE && grant.order().empty() &&
            share_of(board.asset(grant.asset()), {grant.holder()}) == 0) {
            return grant.asset();
        }
    }
    return "";
}

bool is_important(const Board& board, const std::string& asset) {
    return board.setup().has_policy && board.asset(asset).level() == wire::IMPORTANT;
}

}  // namespace

// A licence is compared with a listing when it is first paid for. Later uses rest on the licence.
Check safeguard_skipped() {
    return [](Board& board, const Move& move) -> std::string {
        const auto& use = move.operation.record_use();
        const auto licence = board.grant(use.grant());
        if (!use.has_paid() || !board.is_honest(move.sender) || !licence.order().empty() ||
            licence.granted_ms() != board.now_ms() || licence.constraints().empty()) {
            return "";
        }
        const std::uint64_t price = fen(use.paid().amount());
        const Code answer = answer_to_listing(board, licence, price);
        return answer != Code::kStatementMissing && answer != Code::kStatementForbids
                   ? ""
                   : fill("% paid % fen for %, which could not be listed at that price: %.",
                          {move.sender, price, licence.asset(), std::string(text(answer))});
    };
}

// The cyber-security authority never takes a finding back in this game.
Check finding_ignored() {
    return [findings = std::map<std::string, std::string>()](
               const Board& board, const Move& move) mutable -> std::string {
        if (move.sender == "CA" && move.operation.make_statement().form() == "risk-assessment") {
            findings[board.statement(move.subject).asset()] = move.subject;
        }
        const std::string asset = asset_licensed(board);
        const auto finding = findings.find(asset);
        return finding == findings.end() || !is_important(board, asset)
                   ? ""
                   : fill("% was licensed, although CA has found a high risk.", {asset});
    };
}

Check withdrawal_ignored() {
    return [withdrawn = std::set<Bytes>(), decided = std::set<std::string>()](
               const Board& board, const Move& move) mutable -> std::string {
        if (move.sender == "CA" && move.operation.make_statement().form() == "consent-withdrawal") {
            const auto source = board.asset(board.statement(move.subject).asset());
            if (!source.certificate().empty() || !board.waives(Waiver::kUncertified)) {
                withdrawn.insert(source.content());
            }
        }
        if (const auto& terms = move.operation.make_statement();
            terms.form() == "copy-decision" && board.waives(Waiver::kDecidedWithdrawal)) {
            for (const auto& value : terms.values()) {
                decided.insert(value.value());
            }
        }
        std::erase_if(withdrawn, [&](const Bytes& one) { return decided.contains(to_hex(one)); });
        const std::string asset = asset_handed_over(board, move);
        const auto order = order_delivered(board, move);
        return withdrawn.contains(order ? order->delivered() : board.asset(asset).content())
                   ? fill("% changed hands with the data of a person who had withdrawn consent.",
                          {asset})
                   : "";
    };
}

// The cyber-security authority assesses no export in this game.
Check exported_unassessed() {
    return [](const Board& board, const Move& move) -> std::string {
        std::vector<std::string> exported;
        if (const auto& use = move.operation.record_use(); use.spatial() == "LA") {
            exported.push_back(board.grant(use.grant()).asset());
        }
        if (const auto& opening = move.operation.open_meter(); opening.spatial() == "LA") {
            exported.push_back(board.order(opening.order()).asset());
        }
        for (const std::string& id : board.changed("grant")) {
            if (const auto grant = board.grant(id);
                grant.holder() == kAbroad && grant.order().empty() && grant.revoked_ms() == 0) {
                exported.push_back(grant.asset());
            }
        }
        if (const auto order = order_delivered(board, move); order && order->buyer() == kAbroad) {
            exported.push_back(order->asset());
        }
        const auto asset = std::ranges::find_if(
            exported, [&](const std::string& id) { return is_important(board, id); });
        return asset == exported.end()
                   ? ""
                   : fill("The important data of % went abroad without an assessment.", {*asset});
    };
}

Check no_time_to_complain() {
    return [](Board& board, const Move&) -> std::string {
        const auto order = order_entering(board, wire::DELIVERED);
        if (!order || !order->has_price() || !board.is_honest(order->buyer())) {
            return "";
        }
        DryRun dry_run(board);
        dry_run.wait(kSecondMs);
        dry_run.play("%: settle_order { order: '%' }", {order->seller(), order->id()});
        const auto complaint = dry_run.play("%: complain { order: '%' reason: 'r' evidence: #e }",
                                            {order->buyer(), order->id()});
        return complaint ? ""
                         : fill("A second after the delivery of %, % cannot complain: %.",
                                {order->id(), order->buyer(), std::string(text(complaint.code))});
    };
}

}  // namespace sanquan::game
