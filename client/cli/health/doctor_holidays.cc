// A calendar that has run out lets deadlines end during a holiday, and nothing else would say so.
#include <algorithm>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/cli/founding/holiday_reach.h"
#include "client/cli/health/doctor.h"
#include "client/support/pages.h"

namespace sanquan::cli {

void check_holiday_list(const Chain& chain, const std::vector<NodeState>& states, TimeMs now,
                        Findings& findings) {
    const auto node = std::ranges::find_if(states, &NodeState::is_well);
    if (node == states.end() || node->rules < 5 || chain.profile == ChainProfile::kDemo) {
        return;
    }
    client::LedgerClient ledger(chain, {node->address});
    const auto answer = api::list_rule_rows(patient(ledger), "holiday");
    if (!answer && answer.error().code != Code::kNotFound) {
        return;  // a node that fails to answer is another finding
    }
    std::vector<std::string> spans;
    for (const auto& item : answer.value_or(api::RuleRows()).rows()) {
        if (item.status() == api::RuleRowEntryStatus::kInForce) {
            spans.push_back(item.row().key());
        }
    }
    if (const std::string year = year_without_holidays(spans, now); !year.empty()) {
        findings.push_back(
            {false,
             "holiday",
             bilingual("The ledger lacks the Spring Festival or National Day of {0}, so a deadline "
                       "can end during a holiday.",
                       "账本中缺少 {0} 年的春节或国庆节假期，期限可能在假期内届满。", year),
             {"Propose them: sanquan govern holidays --help",
              "请提议节假日安排：sanquan govern holidays --help"}});
    }
}

}  // namespace sanquan::cli
