// Gives columns the types that a seller has declared, so that the codes 53 and 54 stay text in a file without 007. Any thread.
#pragma once

#include <vector>

#include "client/inspect/inspection.h"

namespace sanquan::inspect {

// It only widens a type, which no recount takes for a difference.
void declare_types(Inspection& file, const std::vector<Column>& declared);

// kBadRequest if the file lacks a column of `--schema`, or has values of another type in it.
Status check_declared_types(const Language& language, const Inspection& file,
                            const std::vector<Column>& declared);

}  // namespace sanquan::inspect
