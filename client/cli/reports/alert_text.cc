#include "client/cli/reports/alert_text.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "client/api/reports.h"
#include "client/api/requests.h"
#include "client/support/aliases.h"
#include "client/support/shell_word.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

// Otherwise every member's inbox would leave a refused request for alerts in the access log.
bool supervises_market(Context& context, client::LedgerClient& ledger, const std::string& as) {
    const auto id = organisation_named(context, as);
    if (!id) {
        return false;
    }
    const auto record = api::get_organisation(ledger, *id);
    return record && std::ranges::any_of(record->roles(), [](const auto& one) {
               const std::string role = one.role();
               return role == "auditor" || role == "informatisation-authority" ||
                      role.starts_with("sector-authority");
           });
}

}  // namespace

std::string load_open_alerts_text(Context& context, client::LedgerClient& ledger,
                                  const std::string& as) {
    if (!supervises_market(context, ledger, as)) {
        return {};
    }
    const std::string command = "sanquan case list --status open" + visible(flag_with("as", as));
    // A node that refuses `deals` would count too few, so it is not asked again without that.
    const auto answer =
        api::ListAlertCases().deals(true).status("open").limit(1).lang("zh").get(ledger);
    if (!answer) {
        return context.say("This node could not count the open alerts. Try: {0}\n",
                           "该节点未能统计待处理的预警。请尝试：{0}\n", command);
    }
    std::uint64_t total = 0;
    std::string lines;
    for (const auto& source : answer->tables()) {
        for (const auto& row : api::ListOfAlertCountRow(source.rows())) {
            if (source.name() == "counts" && row.status() == "open") {
                total += row.alerts();
                // An older node gives no Chinese name.
                const std::string rule =
                    context.chinese && row.has_rule_zh() ? row.rule_zh() : row.rule();
                lines +=
                    context.say("  {0}: {1}\n", "  {0}：{1} 条\n", visible(rule), row.alerts());
            }
        }
    }
    return total == 0
               ? ""
               : context.say("Open alerts: {0}\n{1}To list them: {2}\n",
                             "待处理的预警：{0} 条\n{1}查看预警：{2}\n", total, lines, command);
}

std::string ranking_text(const Context& context, const api::Tables& ranking,
                         const ScreenLayout& layout) {
    const api::ListOfView rows = ranking.tables().front().rows();
    if (rows.empty()) {
        return tables_screen(context, ranking, layout);
    }
    const std::string heading =
        context.say("The most unusual pairs of parties. A rank proves no offence.",
                    "异常交易关系排名。名次只是核查线索，并不证明违规。");
    const api::PairRow first(rows.front());
    const std::string asset = first.asset();
    return paint(context, 'g', heading) + "\n\n" + tables_screen(context, ranking, layout) +
           context.say("To look into the first pair: sanquan deals{0}\n",
                       "查看第一对买卖双方的交易：sanquan deals{0}\n",
                       visible(flag_with("party", first.buyer()) +
                               (asset.empty() ? "" : flag_with("asset", asset)) +
                               (layout.as.empty() ? "" : flag_with("as", layout.as))));
}

}  // namespace sanquan::cli
