#include "node/reports/obtainable.h"

#include <algorithm>
#include <utility>

#include "contracts/access/access.h"
#include "contracts/core/records.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/policy_keys.h"
#include "node/reports/provided.h"
#include "node/reports/statement_rows.h"

namespace sanquan::reports {
namespace {

// The same bytes count once, under the widest way by which they can be had.
Status count_ways(const Source& source, ObtainableCensus& census) {
    const contracts::Context& now = source.context;
    const auto block =
        contracts::block_on(source.state, now.chain, now.height.next(), TimeMs{now.time.value + 1});
    std::map<Bytes, std::pair<ProvisionWay, std::string>> files;
    SANQUAN_TRY(source.each<wire::AssetRecord>(
        "asset/", [&](const std::string& code, const wire::AssetRecord& asset) {
            if (!contracts::exists(source.state, keys::channel(code))) {
                return;
            }
            if (const auto way = contracts::obtainable_way(source.state, block, code)) {
                const std::pair found(*way, code);
                auto& known = files.try_emplace(asset.content(), found).first->second;
                known = std::min(known, found);
            }
        }));
    for (const auto& file : files) {
        const auto& [way, code] = file.second;
        for (Obtainable* count : {&census.all, &census.sectors[std::string(sector_of(code))]}) {
            count->open += way == ProvisionWay::kOpen ? 1U : 0U;
            count->on_application += way == ProvisionWay::kApplication ? 1U : 0U;
            count->shared += way == ProvisionWay::kShared ? 1U : 0U;
        }
    }
    return {};
}

// Every reader gets the same counts, because scores rest on them.
Status count_applications(const Source& source, ObtainableCensus& census) {
    FirstRows overdue{Options()};
    const auto add = [&](const std::string& id, const wire::StatementRecord& record) {
        if (record.terms().form() != kDataApplicationForm) {
            return;
        }
        const ApplicationStatus status = application_status(source.state, source.context, record);
        for (Obtainable* count : {&census.all, &census.sectors[record.sector()]}) {
            count->applications += status != ApplicationStatus::kWithdrawn ? 1U : 0U;
            count->refused += status == ApplicationStatus::kRefused ? 1U : 0U;
            count->overdue += status == ApplicationStatus::kOverdue ? 1U : 0U;
        }
        if (status == ApplicationStatus::kOverdue && may_read(source, keys::statement(id))) {
            overdue.add({record, contracts::StatementStatus::kOverdue},
                        {provider_asked(record), record.asset(), record.signer(),
                         TimeMs{record.terms().due_ms()}, id});
        }
    };
    if (is_provision_form(source.state, source.context, kDataApplicationForm)) {
        SANQUAN_TRY(source.each<wire::StatementRecord>("statement/", add));
    }
    overdue.append({"overdue_applications",
                    "逾期未答复的申请",
                    {{"provider", "提供单位", kParty},
                     {"asset", "资产"},
                     {"applicant", "申请方", kParty},
                     {"deadline", "答复期限", kTime},
                     {"statement", "声明编号"}}},
                   census.overdue);
    return {};
}

}  // namespace

Table ObtainableCensus::by_sector() const {
    Table table{"provided",
                "可获取的数据集",
                {{"sector", "行业"},
                 {"open", "无条件开放", kNumber},
                 {"on_application", "有条件开放", kNumber},
                 {"shared", "部门间共享", kNumber},
                 {"applications", "申请数", kNumber},
                 {"refused", "已驳回", kNumber},
                 {"overdue", "逾期未答复", kNumber}}};
    for (const auto& [sector, count] : sectors) {
        table.rows.push_back({sector, count.open, count.on_application, count.shared,
                              count.applications, count.refused, count.overdue});
    }
    return table;
}

Result<ObtainableCensus> count_obtainable(const Source& source) {
    ObtainableCensus census;
    SANQUAN_TRY(count_ways(source, census));
    SANQUAN_TRY(count_applications(source, census));
    return census;
}

}  // namespace sanquan::reports
