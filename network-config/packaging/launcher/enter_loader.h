// Starts a dynamic loader without execve. Only the launcher calls it, while it has one thread.
//
// After execve, the kernel would take the loader for the program. This way the process keeps its name, /proc/PID/exe and
// /proc/PID/cmdline, by which operators and the programs themselves find it.
#pragma once

#include <string>
#include <vector>

namespace sanquan {

// Runs `command`, whose first word is the loader, followed by `arguments`, which must be a tail of main's own array.
// It returns only on failure, with errno set.
void enter_loader(const std::vector<std::string>& command, char** arguments);

}  // namespace sanquan
