#include "client/trade/first_edition.h"

#include <cstdint>

#include "client/lib/ledger_client.h"

namespace sanquan::trade {

Result<FirstEdition> load_first_edition(Ledger& ledger, const std::string& asset) {
    const std::string path = "/v1/assets/" + client::percent_encode(asset) + "/editions/";
    FirstEdition first;
    TableParts parts;
    for (std::uint64_t number = 1; number != 0;) {
        SANQUAN_TRY_ASSIGN(const auto answer,
                           api::EditionAnswer::read(ledger.get(path + std::to_string(number))));
        const api::Edition& edition = first.line.emplace_back(answer.edition());
        parts[number] = {1, rows_in_note(edition.note())};
        number = edition.replaced_by() > number ? edition.replaced_by() : 0;
    }
    first.rows = inherit_rows(parts);
    return first;
}

}  // namespace sanquan::trade
