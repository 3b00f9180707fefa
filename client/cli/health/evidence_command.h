// `sanquan audit evidence`: the proofs of misbehaviour that the profile's nodes hold.
#pragma once

#include "client/cli/shell/command.h"

namespace sanquan::cli {

void add_evidence_command(Subcommand& audit, Context& context);

}  // namespace sanquan::cli
