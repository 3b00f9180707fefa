// What `sell` says while the offices have the next step. Main thread.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "client/cli/shell/command.h"
#include "client/trade/sell/sale.h"

namespace sanquan::cli {

// Whether offices that approve by themselves have all that is to do now, so that the user needs none of their commands.
bool rests_with_practice_offices(const Context& context, const std::vector<trade::Sale>& sales);

// Points a run without --wait to that option, if a sale waits for an office.
std::string wait_advice(const Context& context, const std::vector<trade::Sale>& sales);

// Follows the offices' steps of one sale during a wait.
class OfficeProgress {
  public:
    // A line for each step that was open at the last call, and is done now.
    std::string news(const Context& context, const trade::Sale& sale);

  private:
    std::set<std::string> open_;
};

}  // namespace sanquan::cli
