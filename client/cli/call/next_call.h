// What an answer's headers ask the user of `sanquan call` to do next.
#pragma once

#include <string>

#include "client/cli/call/call_dialogue.h"

namespace sanquan::cli::call {

// The ROUTE/VALUE?QUERY of the next page, or an empty text.
std::string next_target(const trade::CallAnswer& answer);

// kCallFailed for a redirect and for "try later", with the command or the time.
Status check_answered(const Context& context, const CallFlags& flags,
                      const trade::CallAnswer& answer);

// Names the command for the next page or for a Location, on standard error.
void tell_next_call(const Context& context, const CallFlags& flags,
                    const trade::CallAnswer& answer);

}  // namespace sanquan::cli::call
