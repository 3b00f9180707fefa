// The flags of every command that takes operations as a JSON document.
#pragma once

#include <string>

#include "client/cli/operations/operation_file.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

// --as, --also, --mode, --valid-ms, and the document as --file or alone.
void add_document_flags(Subcommand* command, const Context& context, SubmitDefaults& defaults,
                        std::string& file);

}  // namespace sanquan::cli
