// Week: an edition's money leaves escrow after a week in which the buyer could download it and complain.
#include "tests/referee/judge/plan.h"
#include "tests/referee/judge/questions.h"

namespace sanquan::referee {

void ask_week(const Minutes& minutes, const Deal& deal, Findings& findings) {
    const auto breach = [&](const char* kind, const std::string& story) {
        findings.push_back({Question::kWeek, kind, title_of(deal) + story});
    };
    if (deal.weeks.paid_early > kRounding) {
        breach("paid-early", " paid " + std::to_string(deal.weeks.paid_early) +
                                 " for editions that had not had their week");
    }
    for (const std::uint32_t number : deal.weeks.cut) {
        if (deal.is_owed_periods() && !deal.weeks.ended.contains(number) &&
            can_earn(minutes, deal, number)) {
            breach("week-cut", " expired within the week of edition " + std::to_string(number));
        }
    }
    if (deal.weeks.unheard != Code::kOk) {
        breach("week-unheard",
               " refused a complaint within a week with " + std::string(text(deal.weeks.unheard)));
    }
}

}  // namespace sanquan::referee
