// The options that `call` and `proxy` share, and the commands that their messages name.
#pragma once

#include <chrono>
#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli::call {

struct CallFlags {
    std::string listing;
    std::string as;
    std::string limit;
    std::string purpose;
    std::string recipient;
    std::string spatial;
    std::string reference;
    std::chrono::milliseconds patience{30'000};
    bool yes = false;
};

void add_call_flags(Subcommand& command, const Context& context, CallFlags& flags);

// `sanquan meters close WHAT --as …`, on a line of its own.
std::string close_command(const Context& context, const std::string& what, const std::string& as);

// For people, on standard error.
void tell(const Context& context, const std::string& text);

}  // namespace sanquan::cli::call
