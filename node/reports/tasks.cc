#include "node/reports/tasks.h"

#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/dispute_steps.h"
#include "contracts/market/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/stranded_orders.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/state_keys.h"
#include "node/reports/agenda.h"

namespace sanquan::reports {
namespace {

// The parts in a complaint that the released rows of `waiting` leave out.
void add_complaint_parts(Agenda& agenda, const std::string& id, const wire::OrderRecord& order) {
    if (order.status() != wire::COMPLAINED) {
        return;
    }
    const std::string& reader = agenda.party_in_question();
    const contracts::Context now = agenda.as(reader);
    const TimeMs ends = decision_deadline(agenda.state, now, order);
    const auto ruling = pending_ruling(agenda.state, now, order);
    const auto dispute = contracts::dispute_of(agenda.state, order);
    Item item{keys::order(id), id, order.asset(), 0, {}, order.price()};
    item.deadline_ms = ruling ? ruling->final_from.value : ends.value;
    if (agenda.now_ms >= item.deadline_ms || (ruling && !dispute.has_appeal())) {
        return;
    }
    if (reader == order.seller()) {
        agenda.add(Duty::kComplained, reader, item);
    }
    if (reader == agenda.governance.informatisation_authority() ||
        !holds_role(agenda.state, now, reader, wire::LEADING_GROUP) ||
        !leading_group_hears(agenda.state, order)) {
        return;
    }
    item.key = keys::governance();  // the group reads this order only as its hearing
    if (!needs_panel(agenda.state, now, order)) {
        if (require_arbiter(agenda.state, now, order).passed()) {
            agenda.add(Duty::kComplaint, reader, item);
        }
    } else if (may_convene(agenda.state, now, order, dispute).passed()) {
        agenda.add(Duty::kPanel, reader, item);
    }
}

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
    if (order.status() != wire::COMPLAINED) {
        return false;
    }
    const auto governance =
        contracts::load_existing<wire::GovernanceRecord>(state, keys::governance());
    return contracts::dispute_of(state, order).has_appeal() ||
           contracts::is_party(state, order, governance.informatisation_authority());
}

Result<TaskPage> tasks(const Source& source, const Options& options, const TaskQuery& query) {
    Options own = options;
    own.party = source.reader.organisation;
    Agenda agenda(source, own, &query);
    SANQUAN_TRY(add_released_duties(agenda));
    SANQUAN_TRY(add_each(agenda, "order/", add_complaint_parts));
    SANQUAN_TRY(add_step_duties(agenda));
    TaskPage page;
    page.last = agenda.cut_page();
    page.tables = agenda.tables("waiting", "待办事项");
    describe_assets(source.state, page.tables.front());
    return page;
}

}  // namespace sanquan::reports
