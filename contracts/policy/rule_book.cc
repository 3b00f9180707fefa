#include "contracts/policy/rule_book.h"

#include <algorithm>

#include "contracts/core/rows.h"
#include "contracts/policy/requirement_syntax.h"

namespace sanquan::contracts {
namespace {

// A later grammar reads every row of an earlier one in the same way.
RuleBook::Rows::value_type parse_enacted(const wire::RuleRow& row, std::uint64_t version) {
    auto requirement = policy::parse_requirement(row, kNewestRules);
    SANQUAN_ASSERT(requirement.has_value());
    requirement->version = version;
    return std::make_shared<const policy::Requirement>(std::move(*requirement));
}

RuleBook::Rows parse_defaults(RulesVersion rules) {
    RuleBook::Rows rows;
    for (const auto& entry : default_rows(rules, kRequirementTable)) {
        if (!entry.second.retired()) {
            rows.push_back(parse_enacted(entry.second, 0));
        }
    }
    return rows;
}

const RuleBook::Rows& default_requirements(RulesVersion rules) {
    if (rules <= kFirstRowRules) {
        static const RuleBook::Rows kParsedOf2 = parse_defaults(kFirstRowRules);
        return kParsedOf2;
    }
    static const RuleBook::Rows kParsedOf3 = parse_defaults(3);
    return kParsedOf3;
}

bool stands_at(const policy::Requirement& requirement, std::string_view hook) {
    return std::ranges::count(requirement.hooks, hook) != 0;
}

}  // namespace

const RuleBook::Rows& RuleBook::at(const ReadView& view, Height height, std::string_view hook) {
    if (const auto known = hooks_.find(hook); known != hooks_.end()) {
        return known->second;
    }
    Rows& rows = hooks_[std::string(hook)];
    const wire::RuleIndexRecord at_hook = load_rule_index(view, policy::hook_index(hook));
    for (const std::string& key : at_hook.keys()) {
        const auto version = find_row_version(view, height, kRequirementTable, key);
        if (version && version->version() != 0 && !version->row().retired()) {
            rows.push_back(parse_enacted(version->row(), version->version()));
        }
    }
    if (policy_applies(view, height)) {
        // An enacted row hides the default with its key, even if a later rules version gave that default other hooks.
        const wire::RuleIndexRecord enacted = load_rule_index(view, kRequirementTable);
        const auto is_hidden = [&](const std::string& key) {
            return std::binary_search(enacted.keys().begin(), enacted.keys().end(), key) &&
                   find_row_version(view, height, kRequirementTable, key)->version() != 0;
        };
        for (const auto& one : default_requirements(rules_at(view, height))) {
            if (stands_at(*one, hook) && is_switched_on(view, height, one->row.key()) &&
                !is_hidden(one->row.key())) {
                rows.push_back(one);
            }
        }
    }
    std::ranges::sort(rows,
                      [](const auto& a, const auto& b) { return a->row.key() < b->row.key(); });
    return rows;
}

RuleBook::Rows::value_type RuleBook::set_aside(std::string_view key) {
    Rows::value_type dropped;
    for (auto& [hook, rows] : hooks_) {
        const auto found =
            std::ranges::find_if(rows, [&](const auto& one) { return one->row.key() == key; });
        if (found != rows.end()) {
            dropped = *found;
            rows.erase(found);
        }
    }
    return dropped;
}

}  // namespace sanquan::contracts
