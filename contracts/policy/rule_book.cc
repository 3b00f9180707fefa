#include "contracts/policy/rule_book.h"

#include <algorithm>
#include <iterator>

#include "contracts/core/rows.h"
#include "contracts/policy/requirement_syntax.h"

namespace sanquan::contracts {
namespace {

RuleBook::Rows::value_type parse_enacted(const wire::RuleRow& row, std::uint64_t version) {
    auto requirement = policy::parse_requirement(row);
    SANQUAN_ASSERT(requirement.has_value());
    requirement->version = version;
    return std::make_shared<const policy::Requirement>(std::move(*requirement));
}

const RuleBook::Rows& default_requirements() {
    static const RuleBook::Rows kParsed = [] {
        RuleBook::Rows rows;
        for (const auto& entry : default_rows(kRequirementTable)) {
            rows.push_back(parse_enacted(entry.second, 0));
        }
        return rows;
    }();
    return kParsed;
}

}  // namespace

const RuleBook::Rows& RuleBook::at(const ReadView& view, Height height, std::string_view gate) {
    if (const auto known = gates_.find(gate); known != gates_.end()) {
        return known->second;
    }
    Rows& rows = gates_[std::string(gate)];
    const wire::RuleIndexRecord enacted = load_rule_index(view, policy::gate_index(gate));
    for (const std::string& key : enacted.keys()) {
        const auto version = find_row_version(view, height, kRequirementTable, key);
        if (version && !version->row().retired()) {
            rows.push_back(parse_enacted(version->row(), version->version()));
        }
    }
    if (policy_applies(view, height)) {
        std::ranges::copy_if(
            default_requirements(), std::back_inserter(rows), [&](const auto& one) {
                return std::find(one->gates.begin(), one->gates.end(), gate) != one->gates.end() &&
                       !std::binary_search(enacted.keys().begin(), enacted.keys().end(),
                                           one->row.key());
            });
    }
    std::ranges::sort(rows,
                      [](const auto& a, const auto& b) { return a->row.key() < b->row.key(); });
    return rows;
}

}  // namespace sanquan::contracts
