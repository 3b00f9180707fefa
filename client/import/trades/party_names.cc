#include "client/import/trades/party_names.h"

#include "client/api/answers.h"
#include "client/api/requests.h"
#include "client/import/sheets/cell_values.h"
#include "client/support/aliases.h"
#include "client/support/pages.h"
#include "client/support/progress.h"
#include "ledger/model/organisation_id.h"

namespace sanquan::imports {

Status PartyNames::load_register() {
    Progress progress(session_, session_.say("Reading names", "读取机构名称"));
    std::string cursor;
    do {
        const auto page = api::ListOrganisations().limit(500).cursor(cursor).get(patient(ledger_));
        if (!page) {  // half a register could hide that a name is ambiguous
            return fail(Code::kUnreachable, to_string(page.error()));
        }
        for (const auto& entry : page->organisations()) {
            const api::Text names = entry.organisation().name();
            for (const std::string& name : {names.zh(), names.en()}) {
                ids_by_name_[upper_cell(name)].insert(entry.id());
                spellings_.insert(alias_for_name(name));
            }
            spellings_.insert(entry.id());
        }
        progress.update(std::to_string(ids_by_name_.size()));
        cursor = page->next_cursor();
    } while (!cursor.empty());
    return {};
}

Result<std::string> PartyNames::id_of(const std::string& cell) {
    SANQUAN_TRY_ASSIGN(const auto* profile, session_.profile());
    if (std::string id = upper_cell(profile->organisation_id(cell)); check_organisation_id(id)) {
        return id;
    }
    if (ids_by_name_.empty()) {
        SANQUAN_TRY(load_register());
    }
    const auto found = ids_by_name_.find(upper_cell(cell));
    if (found == ids_by_name_.end()) {
        if (!cell.empty() && alias_for_name(cell) == cell &&
            (spellings_.contains(cell) || spellings_.contains(id_for_alias(cell)))) {
            return aliases_.id_of(cell).map_error([](Error error) {
                // Only this code makes it a fault of the row.
                error.code =
                    error.code == Code::kBadRequest ? Code::kBadOrganisationId : error.code;
                return error;
            });
        }
        return fail(Code::kBadOrganisationId,
                    session_.say("no organisation has this id or name; see sanquan org list",
                                 "没有此编号或名称的机构；可用 sanquan org list 查询"));
    }
    const std::set<std::string>& ids = found->second;
    if (ids.size() > 1) {
        return fail(
            Code::kBadOrganisationId,
            session_.say("several organisations have this name; write an id, such as {0} or {1}",
                         "多家机构同名；请改填编号，如 {0} 或 {1}", *ids.begin(), *ids.rbegin()));
    }
    return *ids.begin();
}

}  // namespace sanquan::imports
