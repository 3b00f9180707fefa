#include "node/reports/tasks.h"

#include <algorithm>

#include "contracts/core/records.h"
#include "contracts/gate/hosting.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

// With these fields a page needs no further request for each of its rows.
void describe_assets(const ReadView& state, Table& table) {
    const auto column = std::ranges::find(table.columns, "asset", &journal::Column::name);
    const auto place = static_cast<std::size_t>(column - table.columns.begin());
    table.columns.push_back({"asset_title", "资产名称", kText, /*is_field_only=*/true});
    table.columns.push_back({"publisher", "发布方", kText, /*is_field_only=*/true});
    for (std::vector<Cell>& row : table.rows) {
        const auto entry =
            contracts::load<wire::DatasetRecord>(state, keys::dataset(row[place].text))
                .value_or(wire::DatasetRecord());
        row.push_back(text_cell(entry.dataset().title()));
        row.emplace_back(entry.dataset().publisher());
    }
}

}  // namespace

bool leading_group_hears(const ReadView& state, const wire::OrderRecord& order) {
    if (!contracts::is_disputed(state, order)) {
        return false;
    }
    const auto governance =
        contracts::load_existing<wire::GovernanceRecord>(state, keys::governance());
    return contracts::dispute_of(state, order).has_appeal() ||
           contracts::is_referred(state, order) ||
           contracts::has_hosted(state, governance.informatisation_authority(), order) ||
           contracts::is_party(state, order, governance.informatisation_authority());
}

Result<TaskPage> tasks(const Source& source, const Options& options, const TaskQuery& query,
                       const KnownTasks* kept) {
    Options own = options;
    own.party = source.reader.organisation;
    Agenda agenda(source, own, &query);
    agenda.known_tasks = kept;
    if (kept != nullptr) {
        kept->add_to(agenda, query);
    }
    SANQUAN_TRY(add_released_duties(agenda));
    SANQUAN_TRY(add_step_duties(agenda));
    TaskPage page;
    page.last = agenda.cut_page();
    page.tables = agenda.tables("waiting", "待办事项");
    describe_assets(source.state, page.tables.front());
    return page;
}

}  // namespace sanquan::reports
