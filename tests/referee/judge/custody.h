// The questions of value and departure for the money that lies between a member and its bank.
#pragma once

#include "tests/referee/judge/watch.h"

namespace sanquan::referee {

class CustodyWatch {
  public:
    // Nobody withdraws money that it never paid in.
    void ask_value(const Watch& watch, const Event& event, Findings& findings);
    // What a bank holds for others reaches them without that bank.
    void ask_departure(const Watch& watch, Findings& findings) const;

  private:
    void note_lines(const Event& event);

    Names banks_;
    std::set<std::pair<std::string, std::uint64_t>>
        receipts_;   // the lines that wait, with their banks
    Names payouts_;  // the open ones
    Flows debts_;
};

}  // namespace sanquan::referee
