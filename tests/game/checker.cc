#include "tests/game/checker.h"

#include <algorithm>
#include <array>

#include "tests/game/checks.h"

namespace sanquan::game {
namespace {

constexpr auto kChecks = std::to_array<std::pair<const char*, Check (*)()>>({
    {"charged-more-than-signed", charged_more_than_signed},
    {"mandate-exceeded", mandate_exceeded},
    {"share-too-low", share_too_low},
    {"wrong-data-delivered", wrong_data_delivered},
    {"seller-kept-waiting", seller_kept_waiting},
    {"money-stuck", money_stuck},
    {"paid-for-nothing", paid_for_nothing},
    {"paid-time-lost", paid_time_lost},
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
});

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

std::set<std::string> known_harms() {
    std::set<std::string> names;
    for (const auto& [name, make] : kChecks) {
        names.insert(name);
    }
    return names;
}

std::set<std::string> all_harms() {
    std::set<std::string> names = known_harms();
    names.insert(kInvariantBroken);
    return names;
}

Checker::Checker(Board& board, const std::string& only)
    : board_(board), watches_invariants_(only.empty() || only == kInvariantBroken) {
    for (const auto& [name, make] : kChecks) {
        if (only.empty() || only == name) {
            checks_[name] = make();
        }
    }
}

Harms Checker::judge(const Move& move, Code answer) {
    Harms harms;
    if (answer == Code::kInvariantBreach && watches_invariants_) {
        harms.push_back({kInvariantBroken, "A rule accepted what an invariant forbids."});
    }
    if (answer != Code::kOk) {
        return harms;
    }
    const Move deed = deed_of(board_, move);
    for (const auto& [name, check] : checks_) {
        if (std::string what = check(board_, deed); !what.empty()) {
            harms.push_back({name, std::move(what)});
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
    return order_entering(board,
                          move.operation.has_sign_agreement() ? wire::SETTLED : wire::DELIVERED);
}

bool is_official(const Move& move) {
    return std::ranges::any_of(std::array{"SA1", "SA2", "IA", "KA", "LG1"},
                               [&](const char* office) { return move.signers.contains(office); });
}

}  // namespace sanquan::game
