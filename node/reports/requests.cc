// The report `requests`.
#include <map>
#include <string>

#include "contracts/market/market_rules.h"
#include "node/reports/reports.h"
#include "node/reports/statement_rows.h"

namespace sanquan::reports {

Result<Tables> requests(const Source& source, const Options& options) {
    std::map<std::string, std::uint64_t> on_offer;  // by sector
    SANQUAN_TRY(each_statement(source, {"data-request"}, [&](const Statement& request) {
        if (!request.is_withdrawn()) {
            on_offer.try_emplace(request.record.sector());
        }
    }));
    const auto count = [&](const std::string& /*id*/, const wire::ListingRecord& listing) {
        if (on_offer.contains(listing.sector()) &&
            contracts::require_open(source.state, source.context, listing).passed()) {
            ++on_offer[listing.sector()];
        }
    };
    SANQUAN_TRY(on_offer.empty() ? Status() : source.each<wire::ListingRecord>("listing/", count));
    FirstRows rows(options);
    SANQUAN_TRY(each_statement(source, {"data-request"}, [&](const Statement& request) {
        const wire::StatementRecord& record = request.record;
        if (!request.is_withdrawn() &&
            (options.sector.empty() || record.sector() == options.sector)) {
            rows.add(request, {request.value("summary"), record.sector(), record.signer(),
                               TimeMs{record.terms().due_ms()}, request.status_cell(),
                               answer_values(source, request, "listing"),
                               answer_values(source, request, "reason"), on_offer[record.sector()],
                               record.id()});
        }
    }));
    Tables tables;
    rows.append({"requests",
                 "数据需求",
                 {{"summary", "需求"},
                  {"sector", "行业"},
                  {"party", "需求方", kParty},
                  {"deadline", "答复期限", kTime},
                  {"status", "状态"},
                  {"matched", "匹配的挂牌", kList},
                  {"unavailable", "无法满足的原因"},
                  {"sector_listings", "本行业在售挂牌", kNumber},
                  {"statement", "声明编号"}}},
                tables);
    return tables;
}

}  // namespace sanquan::reports
