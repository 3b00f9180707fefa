#include "contracts/invariants/all.h"

#include <array>
#include <bit>
#include <cstdint>

namespace sanquan::contracts {
namespace {

struct Watcher {
    std::unique_ptr<Invariant> (*make)();
    // SECURITY: the invariant sees no change to a record of another type.
    std::array<const char*, 3> types;  // the unused ones are null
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

// One bit for each watcher of that type of record.
constexpr std::uint32_t watchers_of(std::string_view type) {
    std::uint32_t bits = 0;
    for (std::size_t i = 0; i < kWatchers.size(); ++i) {
        for (const char* watched : kWatchers[i].types) {
            bits |= watched != nullptr && type == watched ? 1U << i : 0;
        }
    }
    return bits;
}

constexpr auto kWatchersOfTable = std::to_array<std::uint32_t>({
#define SANQUAN_TABLE(Name, word, Message, since) watchers_of(word),
#include "ledger/model/tables.def"
#undef SANQUAN_TABLE
});

}  // namespace

std::optional<std::string> find_breach(const Changes& changes, const ReadView& view,
                                       RulesVersion rules) {
    std::array<std::unique_ptr<Invariant>, kWatchers.size()> invariants;
    for (const auto& [key, before, after, table] : changes) {
        std::uint32_t watchers = table == StateTable::kNone
                                     ? watchers_of(key.substr(0, key.find('/')))
                                     : kWatchersOfTable[number_of(table)];
        if (watchers == 0 ||
            (before && after ? before->bytes() == after->bytes() : before == after)) {
            continue;
        }
        for (; watchers != 0; watchers &= watchers - 1) {
            const auto i = static_cast<std::size_t>(std::countr_zero(watchers));
            if (!invariants[i]) {
                invariants[i] = kWatchers[i].make();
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
