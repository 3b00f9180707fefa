#include "client/trade/first_edition.h"

#include <cstdint>

#include "client/api/requests.h"

namespace sanquan::trade {

Result<FirstEdition> load_first_edition(Ledger& ledger, const std::string& asset) {
    FirstEdition first;
    TableParts parts;
    for (std::uint64_t number = 1; number != 0;) {
        SANQUAN_TRY_ASSIGN(const auto answer, api::get_edition(ledger, asset, number));
        const api::Edition& edition = first.line.emplace_back(answer.edition());
        parts[number] = {1, rows_in_note(edition.note())};
        number = edition.replaced_by() > number ? edition.replaced_by() : 0;
    }
    first.rows = inherit_rows(parts);
    return first;
}

}  // namespace sanquan::trade
