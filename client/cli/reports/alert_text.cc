#include "client/cli/reports/alert_text.h"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "client/support/aliases.h"
#include "client/support/answer.h"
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
    const auto record = ledger.get("/v1/organisations/" + client::percent_encode(*id));
    return record && std::ranges::any_of(member_objects(*record, "roles"), [](const auto& one) {
               const std::string role = member_text(one, "role");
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
    const auto answer = ledger.get("/v1/alert-cases?deals=true&status=open&limit=1&lang=zh");
    if (!answer) {
        return context.say("This node could not count the open alerts. Try: {0}\n",
                           "该节点未能统计待处理的预警。请尝试：{0}\n", command);
    }
    std::uint64_t total = 0;
    std::string lines;
    for (const auto& source : member_objects(*answer, "tables")) {
        for (const auto& row : member_objects(source, "rows")) {
            if (member_text(source, "name") == "counts" && member_text(row, "status") == "open") {
                total += member_number(row, "alerts");
                // An older node gives no Chinese name.
                const char* name = context.chinese && row.contains("rule_zh") ? "rule_zh" : "rule";
                lines += context.say("  {0}: {1}\n", "  {0}：{1} 条\n",
                                     visible(member_text(row, name)), member_number(row, "alerts"));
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
    const auto first = rows.front().json();
    const std::string asset = member_text(first, "asset");
    return paint(context, 'g', heading) + "\n\n" + tables_screen(context, ranking, layout) +
           context.say("To look into the first pair: sanquan deals{0}\n",
                       "查看第一对买卖双方的交易：sanquan deals{0}\n",
                       visible(flag_with("party", member_text(first, "buyer")) +
                               (asset.empty() ? "" : flag_with("asset", asset)) +
                               (layout.as.empty() ? "" : flag_with("as", layout.as))));
}

}  // namespace sanquan::cli
