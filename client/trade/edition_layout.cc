#include "client/trade/edition_layout.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "client/inspect/hidden_names.h"

namespace sanquan::trade {

std::vector<inspect::Column> published_columns(const FileInspections& known) {
    auto columns = known.promise.value_or(ColumnPromise()).columns;
    for (const auto& one : {known.seller, known.latest}) {
        if (one) {
            columns.insert(columns.end(), one->result.columns.begin(), one->result.columns.end());
        }
    }
    return columns;
}

Result<inspect::Inspection> inspect_edition(const Language& language, const ReadByLayout& read,
                                            const FileInspections& known,
                                            const inspect::TypedDialect& typed) {
    const inspect::Inspection earlier = known.latest.value_or(SignedInspection()).result;
    std::set<std::string> names;
    for (const inspect::Column& column : published_columns(known)) {
        if (inspect::has_own_heading(column)) {
            names.insert(column.name);
        }
    }
    const auto likeness = [&](const inspect::Inspection& file) {
        return std::pair(
            std::ranges::count_if(file.columns,
                                  [&](const auto& one) { return names.contains(one.name); }),
            (file.columns.size() > 1) == (earlier.columns.size() > 1));
    };
    inspect::Dialect dialect = earlier.layout.dialect;
    // Quoting is what a file without any quotation mark was assumed to have, so each edition may show otherwise.
    if (dialect.has_quoting.value_or(false) && !earlier.layout.is_new_reading) {
        dialect.has_quoting.reset();
    }
    // The console and release 0.4.0 sign no layout, but their names show that there are headings.
    const bool is_assumed = !dialect.top && !names.empty();
    if (is_assumed) {
        dialect.top = inspect::TopRows{.headings = 1};
    }
    SANQUAN_TRY_ASSIGN(const auto corrected, inspect::parse_dialect(language, typed, dialect));
    SANQUAN_TRY_ASSIGN(auto found, read({corrected, earlier.layout.schema}));
    if (found.is_inspected() && !found.layout.is_new_reading) {
        return found;  // a guess reads it alike
    }
    SANQUAN_TRY_ASSIGN(const auto only_typed, inspect::parse_dialect(language, typed));
    SANQUAN_TRY_ASSIGN(auto guessed, read({only_typed, earlier.layout.schema}));
    const bool is_unrelated = !names.empty() && likeness(found).first == 0;
    const bool is_better =
        likeness(guessed) > likeness(found) || (is_assumed && likeness(guessed) == likeness(found));
    return is_unrelated || is_better ? std::move(guessed) : std::move(found);
}

}  // namespace sanquan::trade
