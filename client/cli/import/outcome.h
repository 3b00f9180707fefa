// What became of each record. Screen, JSON, report and exit code all come from the same records, so they agree.
#pragma once

#include <boost/json/array.hpp>
#include <ostream>
#include <string>

#include "client/cli/shell/command.h"
#include "client/import/datasets/catalogue.h"

namespace sanquan::cli {

// Why the record was left out or refused, on one line; otherwise empty.
std::string why_not(const Language& language, const imports::CatalogueRecord& record);

// One line per record: CSV when --report ends with .csv, otherwise JSON.
void write_import_report(const imports::CatalogueImport& job, std::ostream& report);

// Prints the result and the warnings, and sets the exit code.
void show_outcome(Context& context, const imports::CatalogueImport& job,
                  const boost::json::array& preview);

}  // namespace sanquan::cli
