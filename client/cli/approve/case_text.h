// A case in the words of the office that decides it. The texts have no colours, because they are also kept as evidence.
#pragma once

#include <string>

#include "client/cli/approve/office_case.h"

namespace sanquan::cli {

// "Daily rainfall (530000S0100000001S)", or the listing's id in the brackets.
std::string case_heading(const Context& context, const OfficeCase& one);

// The lines below the heading. A review that passes will last `until` then.
std::string case_lines(const Context& context, const OfficeCase& one, TimeMs until);

}  // namespace sanquan::cli
