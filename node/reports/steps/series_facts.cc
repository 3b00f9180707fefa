#include "node/reports/steps/series_facts.h"

#include <algorithm>
#include <set>
#include <string>

#include "contracts/core/checks.h"
#include "contracts/rights/editions/calendar.h"
#include "contracts/rights/editions/editions.h"
#include "ledger/model/asset_code.h"
#include "node/reports/steps/dry_run.h"

namespace sanquan::steps {

SeriesLacks series_lacks(const ReadView& state, const contracts::Context& now,
                         const std::string& code) {
    if (!now.has(contracts::Change::kEditionsNumbered)) {
        return {};
    }
    const contracts::SeriesApproval approval = approval_of_series(state, now, code);
    return {approval.is_live && !approval.is_graded, approval.is_live && !approval.is_reviewed};
}

std::uint64_t overdue_since_ms(const ReadView& state, const std::string& code, TimeMs now) {
    const TimeMs due = contracts::next_edition_due(state, code, *contracts::series_of(state, code));
    return now > due ? due.value : 0;
}

std::uint32_t count_repeats(const ReadView& state, const std::string& code, std::uint32_t newest) {
    const std::uint32_t last = contracts::series_of(state, code)->editions();
    std::set<Bytes> seen;
    std::uint32_t repeats = 0;
    for (std::uint32_t before = last - std::min(last, newest); before < last; ++before) {
        const auto edition = contracts::find_edition(state, code, before + 1);
        if (edition && !seen.insert(edition->content()).second && edition->replaces() == 0) {
            ++repeats;
        }
    }
    return repeats;
}

std::uint32_t repeated_edition(const ReadView& state, const wire::EditionRecord& edition) {
    if (edition.replaces() != 0) {
        return 0;
    }
    for (std::uint32_t back = 1; back < std::min(edition.number(), kRecentEditions); ++back) {
        const auto earlier =
            contracts::find_edition(state, edition.asset(), edition.number() - back);
        if (earlier && earlier->content() == edition.content()) {
            return earlier->number();
        }
    }
    return 0;
}

bool holds_office_for(const ReadView& state, const contracts::Context& office,
                      const std::string& code, wire::Role role) {
    return holds_role(state, office, office.sender, role,
                      role == wire::SECTOR_AUTHORITY ? std::string(sector_of(code)) : "");
}

wire::Operation edition_approval(const std::string& code, std::uint32_t number) {
    wire::Operation operation;
    wire::ChangeEdition& change = *operation.mutable_change_edition();
    change.set_asset(code);
    change.set_edition(number);
    change.set_change(wire::APPROVE_EDITION);
    return operation;
}

bool may_decide_edition(const ReadView& state, const contracts::Context& office,
                        const std::string& code, std::uint32_t number) {
    const auto edition = contracts::find_edition(state, code, number);
    // The office that stopped an edition may lift the stop too, but the appeal is not its task.
    const bool is_its_task = edition->status() == wire::EDITION_WAITING ||
                             (office.sender != edition->stop().by() &&
                              holds_role(state, office, office.sender, wire::LEADING_GROUP));
    return is_its_task && would_be_done(state, office, edition_approval(code, number));
}

}  // namespace sanquan::steps
