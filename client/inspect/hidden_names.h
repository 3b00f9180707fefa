// Files, sheets and first rows may name people, so an inspection can be signed with numbers in place of their names. Any thread.
#pragma once

#include <vector>

#include "client/inspect/inspection.h"

namespace sanquan::inspect {

// A column without a heading is named by its place, as "#3".
bool has_own_heading(const Column& column);

// Notes in the file's layout what must be hidden. `stated` are the columns whose names the seller has stated, confirmed or published.
void choose_hidden_names(Inspection& file, bool is_personal, const std::vector<Column>& stated);

// Numbers the tables and columns that `layout` hides. The columns keep their order.
Inspection with_hidden_names(Inspection file, const Layout& layout);

// Whether a buyer with version 1 of the inspector would wrongly reject the file on this inspection.
bool needs_second_form(const Inspection& file);

}  // namespace sanquan::inspect
