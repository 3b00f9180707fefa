// What a proposal needs beside its action, with defaults for all of it.
#pragma once

#include <cstdint>
#include <string>

#include "client/cli/operations/send_transaction.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct ProposalOptions {
    std::uint64_t height = 0;  // of activation, which the caller puts into the action
    std::string reason;
    std::string reference;
    std::string voting_ends;
    SendOptions sending;
};

void add_proposal_flags(Subcommand* command, const Context& context, ProposalOptions& flags);

// Completes the proposal in `operation`, and sends it as send_operation does.
Status propose_action(Context& context, const ProposalOptions& flags,
                      const std::string& usual_reason, wire::Operation operation);

}  // namespace sanquan::cli
