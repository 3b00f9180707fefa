#include "client/import/datasets/pair_table.h"

#include "client/import/datasets/normalise.h"
#include "client/import/sheets/cell_faults.h"
#include "client/import/sheets/cell_values.h"
#include "client/support/read_file.h"

namespace sanquan::imports {

Result<std::vector<PairRow>> load_pair_table(const std::filesystem::path& file,
                                             const std::set<std::string>& headings,
                                             const Language& language) {
    SANQUAN_TRY_ASSIGN(const Bytes bytes, read_whole_file(file, kSheetFileBytesMax));
    const auto sheets = read_sheets(bytes, "", language);
    if (!sheets) {
        return fail(sheets.error().code, file.string() + ": " + sheets.error().context);
    }
    std::vector<PairRow> pairs;
    for (const Sheet& sheet : *sheets) {
        for (const SheetRow& row : sheet.rows) {
            for (const std::size_t column : {0U, 1U}) {
                if (const Status usable = check_cell(row, column, language); !usable) {
                    return fail(usable.error().code, file.string() + ": " + usable.error().context);
                }
            }
            const std::string& key = row.cells.front().text;
            if (&row != &sheet.rows.front() || !headings.contains(fold_name(key))) {
                pairs.push_back({file.string() + ":" + std::to_string(row.number), key,
                                 row.cells.size() > 1 ? plain_cell(row.cells[1].text) : ""});
            }
        }
    }
    return pairs;
}

}  // namespace sanquan::imports
