// Yes-or-no questions to the person at the terminal. Scripts are never asked.
#pragma once

#include <string>

#include "client/cli/shell/command.h"

namespace sanquan::cli {

// Whether standard input and standard error are a terminal, and --json is off.
bool can_ask(const Context& context);

// Prints the question with "[y/N]" and reads one line. Only "y", "yes" and "是" agree.
bool ask_yes(const std::string& question);

// For a question with further `choices`, such as "y/p/N". Returns the line's first word in lower case.
std::string ask_word(const std::string& question, const char* choices);
bool is_yes_word(const std::string& answer);

// Asks whether to sign in spite of a warning. A minute of silence agrees, because a script that was started from a
// terminal gives no answer.
bool agrees_or_is_absent(const Context& context);

// From now on, a passphrase whose file is missing is asked for, without showing what is typed.
void ask_for_missing_passphrases(const Context& context);

// kNotConfirmed, for a title whose match nobody has agreed to.
Status refuse_open_match(const Context& context);

}  // namespace sanquan::cli
