// The report `due`, and the reader's own part of it.
#include "node/reports/agenda.h"
#include "node/reports/holding_duties.h"

namespace sanquan::reports {
namespace {

Result<Tables> list_duties(const Source& source, const Options& options, const char* name,
                           const char* zh) {
    Agenda agenda(source, options);
    SANQUAN_TRY(add_released_duties(agenda));
    return agenda.tables(name, zh);
}

}  // namespace

Status add_released_duties(Agenda& agenda) {
    SANQUAN_TRY(add_party_duties(agenda));
    SANQUAN_TRY(add_market_duties(agenda));
    SANQUAN_TRY(add_asset_duties(agenda));
    SANQUAN_TRY(add_statement_duties(agenda));
    SANQUAN_TRY(add_stop_duties(agenda));
    SANQUAN_TRY(add_bank_duties(agenda));
    SANQUAN_TRY(add_case_duties(agenda));
    add_holding_duties(agenda);
    return agenda.has_holdings() ? add_series_duties(agenda) : Status();
}

Result<Tables> due(const Source& source, const Options& options) {
    return list_duties(source, options, "due", "到期与逾期事项");
}

Result<Tables> waiting(const Source& source, const Options& options) {
    Options own = options;
    own.party = source.reader.organisation;
    return list_duties(source, own, "waiting", "待办事项");
}

}  // namespace sanquan::reports
