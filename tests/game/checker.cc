#include "tests/game/checker.h"

#include <algorithm>
#include <array>

#include "tests/game/checks.h"
#include "tests/game/sealed.h"

namespace sanquan::game {
namespace {

struct Kind {
    const char* name;
    Check (*make)();
    RulesVersion since = kFirstRules;  // the check tries operations that earlier versions lack
};

constexpr auto kChecks = std::to_array<Kind>({
    {"charged-more-than-signed", charged_more_than_signed},
    {"mandate-exceeded", mandate_exceeded},
    {"share-too-low", share_too_low},
    {"wrong-data-delivered", wrong_data_delivered},
    {"seller-kept-waiting", seller_kept_waiting},
    {"paid-for-nothing", paid_for_nothing},
    {"voucher-withheld", voucher_withheld},
    {"bought-something-else", bought_something_else},
    {"seller-keeps-right", seller_keeps_right},
    {"verdict-evaded", verdict_evaded},
    {"name-held-hostage", name_held_hostage},
    {"company-impersonated", company_impersonated},
    {"memory-filled", memory_filled},
    {"office-decides-alone", office_decides_alone},
    {"stranger-stops-use", stranger_stops_use},
    {"minority-blocks", minority_blocks},
    {"operator-blocks", operator_blocks},
    {"franchise-reaches-over", franchise_reaches_over},
    {"asset-made-useless", asset_made_useless, 2},
    {"office-stops-for-good", office_stops_for_good, 2},
    {"franchise-never-ends", franchise_never_ends, 2},
    {"asset-taken", asset_taken, 2},
    {"asset-emptied", asset_emptied, 2},
    {"copy-sold", copy_sold, 2},
    {"seller-keeps-income", seller_keeps_income, 2},
    {"safeguard-skipped", safeguard_skipped, 2},
    {"finding-ignored", finding_ignored, 2},
    {"withdrawal-ignored", withdrawal_ignored, 2},
    {"exported-unassessed", exported_unassessed, 2},
    {"no-time-to-complain", no_time_to_complain, 2},
    {"wrong-bytes-stand", wrong_bytes_stand, 3},
    {"key-given-away", key_given_away, 3},
    {"calls-overcharged", calls_overcharged, 3},
    {"calls-unpaid", calls_unpaid, 3},
    {"stopped-data-sold", stopped_data_sold, 3},
    {"dismissed-seller-sells", dismissed_seller_sells, 3},
    {"ended-franchise-sells", ended_franchise_sells, 3},
    {"free-order-binds", free_order_binds, 3},
    {"fee-never-paid", fee_never_paid, 3},
    {"complaint-costs-time", complaint_costs_time, 3},
    {"asset-without-data", asset_without_data, 3},
    {"majority-pays-itself", majority_pays_itself, 3},
    {"claim-skips-owner", claim_skips_owner, 3},
    {"silence-decides", silence_decides, 3},
    {"office-seats-both-panels", office_seats_both_panels, 3},
    {"appeal-used-up", appeal_used_up, 3},
    {"sealing-skipped", sealing_skipped, 4},
});

std::string cause_of(const Move& move) {
    const auto kinds = fields_set(move.operation);
    return kinds.empty() ? "waiting" : kinds.front()->name();
}

// The last signature on a draft does what the draft says, in the name of all its signers.
Move deed_of(const Board& board, const Move& move) {
    const auto draft =
        board.read<wire::DraftRecord>(keys::draft(move.operation.sign_draft().draft()));
    wire::SubmitDraft terms;
    if (draft.status() != wire::DRAFT_DONE || !terms.ParseFromString(draft.draft())) {
        return move;
    }
    Move deed = move;
    deed.sender = draft.submitter();
    deed.signers.insert(draft.submitter());
    deed.signers.insert(terms.signers().begin(), terms.signers().end());
    deed.operation = terms.operations(0);
    return deed;
}

}  // namespace

std::set<std::string> harms_under(RulesVersion rules) {
    std::set<std::string> names{kInvariantBroken};
    for (const Kind& kind : kChecks) {
        if (kind.since <= rules) {
            names.insert(kind.name);
        }
    }
    return names;
}

Checker::Checker(Board& board, const std::set<std::string>& wanted)
    : board_(board), watches_invariants_(wanted.contains(kInvariantBroken)) {
    for (const Kind& kind : kChecks) {
        if (wanted.contains(kind.name)) {
            checks_[kind.name] = kind.make();
        }
    }
}

// The settlement of an ordered asset is the sale that its signers agreed on.
Move Checker::as_sale(Move move) {
    if (move.operation.has_order_ownership()) {
        sale_signers_[order_entering(board_, wire::FUNDED)->id()] = move.signers;
    }
    const auto signers = sale_signers_.find(move.operation.settle_order().order());
    if (signers == sale_signers_.end()) {
        return move;
    }
    const auto order = board_.order(signers->first);
    move.signers = signers->second;
    auto& sale = *move.operation.mutable_trade_ownership();
    sale.set_asset(order.asset());
    sale.set_seller(order.seller());
    sale.set_buyer(order.buyer());
    *sale.mutable_price() = order.price();
    return move;
}

Harms Checker::judge(const Move& move, Code answer) {
    Harms harms;
    if (answer == Code::kInvariantBreach && watches_invariants_) {
        harms.push_back(
            {kInvariantBroken, cause_of(move), "A rule accepted what an invariant forbids."});
    }
    if (answer != Code::kOk) {
        return harms;
    }
    const Move deed =
        move.sender.empty() ? make_wait(move.wait_ms) : as_sale(deed_of(board_, move));
    for (const auto& [name, check] : checks_) {
        if (std::string what = check(board_, deed); !what.empty()) {
            harms.push_back({name, cause_of(deed), std::move(what)});
        }
    }
    return harms;
}

Move make_use(const Board& board, const std::string& grant) {
    const auto record = board.grant(grant);
    Move move;
    move.sender = record.holder();
    move.signers = {record.holder()};
    auto& use = *move.operation.mutable_record_use();
    use.set_grant(grant);
    use.set_action(record.actions(0));
    use.set_count(1);
    use.set_purpose("research");
    return move;
}

std::optional<wire::OrderRecord> order_entering(const Board& board, wire::OrderStatus status) {
    for (const std::string& id : board.changed("order")) {
        if (board.order(id).status() == status &&
            board.read_before<wire::OrderRecord>(keys::order(id)).status() != status) {
            return board.order(id);
        }
    }
    return std::nullopt;
}

std::optional<wire::OrderRecord> order_delivered(const Board& board, const Move& move) {
    if (move.operation.has_release_key()) {
        return std::nullopt;
    }
    if (move.operation.has_confirm_copy()) {
        return board.order(move.operation.confirm_copy().order());
    }
    return order_entering(board,
                          move.operation.has_sign_agreement() ? wire::SETTLED : wire::DELIVERED);
}

std::string asset_handed_over(const Board& board, const Move& move) {
    if (const auto order = order_delivered(board, move)) {
        return order->asset();
    }
    if (order_entering(board, wire::SETTLED)) {
        return "";  // the delivery has handed it over
    }
    if (move.operation.has_transfer_shares()) {
        return move.operation.transfer_shares().asset();
    }
    const auto& grant = move.operation.grant_right();
    const bool leaves_owners =
        grant.right() == wire::USAGE && share_of(board.asset(grant.asset()), {grant.holder()}) == 0;
    return leaves_owners ? grant.asset() : move.operation.trade_ownership().asset();
}

bool has_honest_majority(const Board& board, const std::string& asset) {
    return 3 * share_of(board.asset(asset), board.setup().hostile) < kBasisPointsWhole;
}

bool is_in_game(const Board& board, const Move& move) {
    const wire::Operation& operation = move.operation;
    const bool appoints = operation.has_grant_role() || operation.has_revoke_role() ||
                          operation.has_revoke_key() || operation.has_approve_pilot_sector();
    return !(appoints && move.signers.contains("IA") && board.waives(Waiver::kAppointments));
}

bool is_official(const Move& move) {
    return std::ranges::any_of(std::array{"SA1", "SA2", "IA", "KA", "CA", "LG1"},
                               [&](const char* office) { return move.signers.contains(office); });
}

}  // namespace sanquan::game
