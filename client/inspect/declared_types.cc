#include "client/inspect/declared_types.h"

#include <algorithm>

#include "client/support/visible.h"

namespace sanquan::inspect {

void declare_types(Inspection& file, const std::vector<Column>& declared) {
    for (const Column& stated : declared) {
        const auto column = std::ranges::find(file.columns, stated.label(), &Column::label);
        if (column != file.columns.end() && stated.type != "any" &&
            fits_type(column->type, stated.type)) {
            column->type = stated.type;
        }
    }
}

Status check_declared_types(const Language& language, const Inspection& file,
                            const std::vector<Column>& declared) {
    for (const Column& stated : declared) {
        const auto column = std::ranges::find(file.columns, stated.label(), &Column::label);
        // Numbers that look like identifiers are counted as strings, and have their own check.
        if (column == file.columns.end() ||
            (column->identifiers == 0 && !fits_type(column->type, stated.type))) {
            return fail(
                Code::kBadRequest,
                language.say("--schema: the file has no column {0} of the type {1}; see `sanquan "
                             "inspect FILE`",
                             "--schema：文件中没有类型为 {1} 的列 {0}；见 `sanquan inspect 文件`",
                             visible(stated.label()), visible(stated.type)));
        }
    }
    return {};
}

}  // namespace sanquan::inspect
