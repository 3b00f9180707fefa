// Proposals as the leading group reads them: in `govern show`, in lists, and before a vote is signed.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// The target that answers one proposal, or with an empty id all of them.
std::string proposal_target(const std::string& id);

// An entry of /v1/records: who proposes what and why, the exact terms, and the votes so far.
std::string proposal_text(const Context& context, const boost::json::object& entry,
                          std::size_t indent);

// `sanquan govern show`. Call it after add_operation_commands, which makes the group.
void add_proposal_query(Subcommand& app, Context& context);

}  // namespace sanquan::cli
