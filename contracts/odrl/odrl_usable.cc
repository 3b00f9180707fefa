#include "contracts/odrl/odrl_usable.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/odrl/odrl_constraint.h"

namespace sanquan::contracts {
namespace {

// All constraints on one operand. The operands are independent, so each is decided by itself.
using Conjunction = std::vector<odrl::Parsed>;

Conjunction conjunction_on(const Constraints& constraints, std::string_view operand) {
    Conjunction all;
    for (const wire::Constraint& constraint : constraints) {
        if (constraint.left_operand() == operand) {
            auto parsed = odrl::parse(constraint);
            SANQUAN_ASSERT(parsed.has_value());
            all.push_back(std::move(*parsed));
        }
    }
    return all;
}

bool all_permit(const Conjunction& all, const UseFacts& facts) {
    return std::ranges::all_of(
        all, [&](const odrl::Parsed& one) { return odrl::evaluate(one, facts) == Truth::kTrue; });
}

Amount one_above(Amount value) { return value.plus(Amount(1)).value_or(value); }

// The least number from `value` on that a conjunction of dates or payments allows.
std::optional<Amount> least_allowed(Conjunction all, Amount value) {
    using enum odrl::Operator;
    for (odrl::Parsed& one : all) {
        one.operand = odrl::Operand::kPayAmount;  // it compares the whole range of numbers
        if (one.relation == kEq || one.relation == kGteq || one.relation == kGt) {
            value = std::max(value, one.number);
        }
    }
    // Above the lower bounds, each constraint rules out at most one number, or all that follow.
    for (std::size_t tried = 0; tried <= all.size(); ++tried, value = one_above(value)) {
        const wire::Money money = make_money(all.front().unit, value);
        UseFacts facts;
        facts.paid = &money;
        if (all_permit(all, facts)) {
            return value;
        }
    }
    return std::nullopt;
}

// Nobody chooses the time of a block, so a single millisecond is no time to use anything.
bool leaves_time(const Conjunction& dates, const LicenceScope& scope) {
    const auto first = least_allowed(dates, Amount(scope.from.value));
    return first && *first < Amount(scope.until.value) &&
           least_allowed(dates, one_above(*first)).has_value();
}

bool allows_some_name(const Conjunction& all) {
    using enum odrl::Operator;
    const auto list = std::ranges::find_if(all, [](const odrl::Parsed& one) {
        return one.relation == kEq || one.relation == kIsAnyOf;
    });
    if (list != all.end()) {
        return std::ranges::any_of(list->names, [&](std::string_view name) {
            UseFacts facts;
            facts.purpose = facts.recipient = facts.spatial = name;
            return all_permit(all, facts);
        });
    }
    // Without a list, some name remains unless two roots lie apart or a whole root is excluded.
    const auto is_root = [](const odrl::Parsed& one) {
        return one.relation == kIsA || one.relation == kIsPartOf;
    };
    const auto leaves_part_of = [&](const odrl::Parsed& other, std::string_view root) {
        return std::ranges::none_of(other.names, [&](std::string_view name) {
            const odrl::Relation relation = odrl::relate(other.operand, root, name);
            return is_root(other)
                       ? relation == odrl::Relation::kApart
                       : relation == odrl::Relation::kSame || relation == odrl::Relation::kInside;
        });
    };
    return std::ranges::all_of(all, [&](const odrl::Parsed& one) {
        return !is_root(one) || std::ranges::all_of(all, [&](const odrl::Parsed& other) {
            return leaves_part_of(other, one.names.front());
        });
    });
}

bool allows_purpose(Conjunction all, std::string_view ordered) {
    if (!all.empty() && !ordered.empty()) {
        if (!odrl::is_name(odrl::Operand::kPurpose, ordered)) {
            return false;
        }
        all.push_back({odrl::Operand::kPurpose, odrl::Operator::kIsA, {}, {}, {ordered}});
    }
    return allows_some_name(all);
}

Verdict no_use_meets(Code code, const Constraints& constraints, std::string_view operand,
                     std::vector<Fact> facts = {}) {
    for (const wire::Constraint& constraint : constraints) {
        if (constraint.left_operand() == operand) {
            facts.push_back(fact("constraint", to_text(constraint)));
        }
    }
    return refuse(code, std::move(facts), {fact("constraints", "that at least one use can meet")});
}

}  // namespace

Verdict require_some_use(const Constraints& constraints, const LicenceScope& scope) {
    if (most_uses(constraints) == std::uint64_t{0}) {
        return no_use_meets(Code::kRightUnusable, constraints, "count");
    }
    if (has_operand(constraints, "payAmount") && !least_payment(constraints)) {
        return no_use_meets(Code::kRightUnusable, constraints, "payAmount");
    }
    for (const std::string_view operand : {"purpose", "recipient", "spatial"}) {
        if (!allows_some_name(conjunction_on(constraints, operand))) {
            return no_use_meets(Code::kRightUnusable, constraints, operand);
        }
    }
    if (!allows_purpose(conjunction_on(constraints, "purpose"), scope.purpose)) {
        return no_use_meets(Code::kRightUnusable, constraints, "purpose",
                            {fact("purpose", scope.purpose)});
    }
    const Conjunction dates = conjunction_on(constraints, "dateTime");
    return dates.empty() || leaves_time(dates, scope)
               ? kPass
               : no_use_meets(Code::kRightOutOfTime, constraints, "dateTime",
                              {fact("from", scope.from), fact("until", scope.until)});
}

std::optional<wire::Money> least_payment(const Constraints& constraints) {
    const Conjunction payments = conjunction_on(constraints, "payAmount");
    const auto least = payments.empty() ? std::nullopt : least_allowed(payments, Amount());
    return least ? std::optional(make_money(payments.front().unit, *least)) : std::nullopt;
}

}  // namespace sanquan::contracts
