#include "tests/game/guide.h"

#include <array>

#include "tests/game/calls.h"
#include "tests/game/deals.h"

namespace sanquan::game {

Line make_opening(const Board& board) {
    constexpr std::uint64_t kFortune = 10'000'000'000;
    const bool is_first_version = board.setup().rules == kFirstRules;
    Line line;
    for (const char* party : {"US", "US2"}) {
        line.push_back(make_move("IA: grant_role { organisation: '%' role: DATA_USER }", {party}));
    }
    for (const char* party : {"US", "US2", "OW1", "OW2", "PC"}) {
        line.push_back(make_move("BANK: issue_money { to: '%' money % reference: '%' }",
                                 {party, cny(is_first_version ? 1'000'000 : kFortune), party}));
    }
    if (is_first_version) {
        return line;
    }
    for (const auto& [party, region] : {std::pair(kCustomer, "530000"), {kAbroad, "LA"}}) {
        line.push_back(make_entry(board, "IA", party, region));
        line.push_back(make_move("IA: grant_role { organisation: '%' role: DATA_USER }", {party}));
        line.push_back(make_move("BANK: issue_money { to: '%' money % reference: '%' }",
                                 {party, cny(kFortune), party}));
    }
    for (const char* party : {"SP", "US2"}) {
        line.push_back(make_move(
            "IA: grant_role { organisation: '%' role: SERVICE_PROVIDER provider_kind: SECURITY }",
            {party}));
    }
    line.push_back(make_move(
        "IA: grant_role { organisation: 'SP' role: SERVICE_PROVIDER provider_kind: VALUATION }",
        {}));
    if (board.setup().is_market) {
        for (const char* party : {"US", "US2", "OW1", "OW2", "PC"}) {
            line.push_back(make_move(
                "%: publish_service { address: 'files.example.org:443' tls_key: #t }", {party}));
        }
    }
    return line;
}

Move Guide::next() {
    struct Habit {
        Step (Guide::*step)();
        int percent;
        RulesVersion since = kFirstRules;
    };
    static constexpr auto kHabits = std::to_array<Habit>({{&Guide::register_asset, 10},
                                                          {&Guide::prepare_asset, 100},
                                                          {&Guide::hear_objection, 25},
                                                          {&Guide::supervise, 2},
                                                          {&Guide::grant, 14},
                                                          {&Guide::aggregate, 40},
                                                          {&Guide::hold_tender, 20},
                                                          {&Guide::list, 30},
                                                          {&Guide::buy_licence, 25},
                                                          {&Guide::fulfil_order, 100},
                                                          {&Guide::use, 15},
                                                          {&Guide::buy_asset, 3},
                                                          {&Guide::sign_draft, 15},
                                                          {&Guide::lend, 1},
                                                          {&Guide::buy_shares, 2, 2},
                                                          {&Guide::propose_agreement, 10, 2},
                                                          {&Guide::fulfil_agreement, 30, 2}});
    if (board_.setup().rules >= kFirstRulesWithCalls && dice_.one_in(6)) {
        if (Step step = call()) {
            return std::move(*step);
        }
    }
    while (!dice_.one_in(100)) {
        const Habit habit = dice_.pick(kHabits);
        const bool is_due = habit.since <= board_.setup().rules && dice_.below(100) < habit.percent;
        if (Step step = is_due ? (this->*habit.step)() : Step()) {
            return std::move(*step);
        }
    }
    return make_wait(pace_ms_ * (dice_.one_in(40) ? 700 : dice_.number({1, 2, 2, 5, 20})));
}

Move Guide::draft_of(const Move& move) {
    Move draft = make_move("%: submit_draft { reference: 'r%' expires_ms: % }",
                           {move.sender, fresh_number(), in(kHourMs / 2)});
    auto& terms = *draft.operation.mutable_submit_draft();
    *terms.add_operations() = move.operation;
    for (const std::string& signer : move.signers) {
        if (signer != move.sender) {
            terms.add_signers(signer);
        }
    }
    return draft;
}

}  // namespace sanquan::game
