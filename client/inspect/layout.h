// How a file is read, and which of its names are published. It is signed with the inspection, so that everybody counts alike. Any thread.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "client/inspect/rows/dialect.h"
#include "client/support/language.h"
#include "ledger/base/result.h"

namespace sanquan::inspect {

struct Layout {
    Dialect dialect = {};         // in a result, what all tables of the file have in common
    std::string schema = {};      // the JSON of cell_rules()
    bool is_doubtful = false;     // a row that was taken for headings may be data
    bool is_new_reading = false;  // version 1 of the inspector finds other rows or names
    bool hides_tables = false;
    bool hides_columns = false;

    [[nodiscard]] bool hides_names() const { return hides_tables || hides_columns; }
    bool operator==(const Layout&) const = default;
};

boost::json::object layout_json(const Layout& layout);
// SECURITY: a signer chose these values, so whatever is out of range reads as absent.
Layout layout_from_json(const boost::json::object& json);

// The options --header-rows, --delimiter and --quoting.
struct TypedDialect {
    std::string header_rows = {};
    std::string delimiter = {};
    std::string quoting = {};
};

// Replaces the parts of `dialect` that were typed. kBadRequest.
Result<Dialect> parse_dialect(const Language& language, const TypedDialect& typed,
                              Dialect dialect = {});
// The options that state it, as "--header-rows 1 --delimiter comma".
std::string dialect_options(const Dialect& dialect);

}  // namespace sanquan::inspect
