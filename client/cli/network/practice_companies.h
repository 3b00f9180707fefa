// Lets companies and bureaus join a practice network, by the very commands that applicants, offices and the bank would type. Main thread.
#pragma once

#include <set>
#include <string>

#include "client/cli/processes/practice.h"

namespace sanquan::cli {

inline constexpr const char* kPracticeDeposit = "10,000.00";  // yuan

// Admits those of `aliases` that the settings lack, and saves the settings. After an interruption it credits nobody twice; kIo.
Status admit_practice_companies(const Language& language, std::set<std::string> aliases, bool funds,
                                Practice& practice);

}  // namespace sanquan::cli
