#include "contracts/governance/holidays.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/explain.h"
#include "contracts/policy/row_changes.h"
#include "ledger/model/day_span.h"

namespace sanquan::contracts {
namespace {

// BOUND: a year has about seven holidays, and as many weekend days that are worked.
constexpr int kHolidayEntriesMax = 32;

std::vector<wire::SetRuleRow> holiday_rows(const wire::SetHolidays& change) {
    std::vector<wire::SetRuleRow> rows;
    const auto add = [&](std::string_view list, const auto& spans) {
        for (const std::string& span : spans) {
            wire::RuleRow& row = *rows.emplace_back().mutable_row();
            row.set_table(std::string(list));
            row.set_key(span);
            row.mutable_title()->set_en(span);
        }
    };
    add(kHolidayList, change.holidays());
    add(kWorkdayList, change.workdays());
    return rows;
}

}  // namespace

Verdict check_holidays(const wire::SetHolidays& change, const ReadView& view,
                       const Context& context) {
    const int count = change.holidays_size() + change.workdays_size();
    if (count == 0) {
        return refuse(Code::kProposalShape, {fact("actions", std::uint64_t{0})});
    }
    if (count > kHolidayEntriesMax) {
        return refuse(Code::kTooLong, {fact("field", "holidays")},
                      {fact("at_most", std::uint64_t{kHolidayEntriesMax})});
    }
    // The lists must have room for all entries together.
    Overlay scratch(view);
    for (const wire::SetRuleRow& row : holiday_rows(change)) {
        SANQUAN_TRY_PASS(check_row_change(row, scratch, context));
        enact_row_change(row, context, scratch);
    }
    return kPass;
}

std::vector<Fact> enact_holidays(const wire::SetHolidays& change, const Context& context,
                                 Overlay& overlay) {
    for (const wire::SetRuleRow& row : holiday_rows(change)) {
        enact_row_change(row, context, overlay);
    }
    return {fact("holidays", static_cast<std::uint64_t>(change.holidays_size())),
            fact("workdays", static_cast<std::uint64_t>(change.workdays_size()))};
}

}  // namespace sanquan::contracts
