// Finds the tables in JSON and JSON Lines: lists of records or of rows, also inside an envelope, and the shapes that pandas writes.
#pragma once

#include <string>

#include "client/inspect/rows/json_tokens.h"

namespace sanquan::inspect {

// A nested member becomes the column "a.b", and a list inside a record becomes one cell. The last table stays open.
Status read_json_tables(JsonTokens& tokens, const std::string& name, TableFeed& feed);

}  // namespace sanquan::inspect
