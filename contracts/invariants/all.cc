#include "contracts/invariants/all.h"

#include <array>

namespace sanquan::contracts {
namespace {

struct Watcher {
    std::unique_ptr<Invariant> (*make)();
    // SECURITY: the invariant sees no change to a record of another type.
    std::array<std::string_view, 3> types;
};

constexpr auto kWatchers = std::to_array<Watcher>({
    {&make_money_conserved, {"balance", "escrow", "supply"}},
    {&make_custody_adds_up, {"custody", "bank-line", "payout"}},
    {&make_exclusive_franchises, {"franchise"}},
    {&make_governance_alive, {"governance", "organisation"}},
    {&make_shares_sum, {"asset", "stakes"}},
    {&make_objections_counted, {"asset", "objection"}},
    {&make_grant_within_parent, {"grant"}},  // before the next, which walks up the parents
    {&make_exclusive_grants, {"grant"}},
    {&make_escrow_of_orders, {"order", "escrow", "deposit"}},
    {&make_escrow_of_meters, {"meter", "meter-of", "escrow"}},
    {&make_one_settlement, {"order", "grant"}},
    {&make_statements_listed, {"statement"}},
    {&make_legs_together, {"agreement"}},
});

}  // namespace

std::optional<std::string> find_breach(const Changes& changes, const ReadView& view,
                                       RulesVersion rules) {
    std::array<std::unique_ptr<Invariant>, kWatchers.size()> invariants;
    for (const auto& [key, before, after] : changes) {
        if (before && after ? before->bytes() == after->bytes() : before == after) {
            continue;
        }
        const ByteView type = key.substr(0, key.find('/'));
#pragma GCC unroll 16  // turns the table into comparisons with constants
        for (std::size_t i = 0; i < kWatchers.size(); ++i) {
            const auto& [make, types] = kWatchers[i];
            if (type != types[0] && type != types[1] && type != types[2]) {
                continue;
            }
            if (!invariants[i]) {
                invariants[i] = make();
                invariants[i]->set_rules(rules);
            }
            invariants[i]->visit(key, before, after);
        }
    }
    for (const auto& invariant : invariants) {
        if (auto breach = invariant ? invariant->finalize(view) : std::nullopt) {
            return std::string(invariant->name()) + ": " + *breach;
        }
    }
    return std::nullopt;
}

}  // namespace sanquan::contracts
