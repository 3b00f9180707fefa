// Delivers events to a shell command.
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <boost/json/serialize.hpp>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <memory>

#include "client/notices/destination.h"

namespace sanquan::notices {
namespace {

constexpr int kExitOfTimeout = 124;

// SECURITY: the event reaches the command only as input, so the shell never reads text from the ledger.
Status run_with_event(const std::string& command, std::chrono::seconds timeout,
                      const boost::json::object& event) {
    // Unlike a pipe, a file cannot block when the command ignores its input.
    const std::unique_ptr<std::FILE, int (*)(std::FILE*)> input(std::tmpfile(), &std::fclose);
    const std::string line = boost::json::serialize(event) + '\n';
    if (!input || std::fputs(line.c_str(), input.get()) < 0 || std::fflush(input.get()) != 0 ||
        ::lseek(::fileno(input.get()), 0, SEEK_SET) != 0) {
        return fail(Code::kIo, "cannot write the event to a temporary file");
    }
    // timeout(1) ends the command's children too, even if the watcher is gone by then.
    const std::string seconds = std::to_string(timeout.count());
    const auto words = std::to_array<const char*>(
        {"timeout", "-k", "5", seconds.c_str(), "/bin/sh", "-c", command.c_str(), nullptr});
    posix_spawn_file_actions_t actions{};
    posix_spawn_file_actions_init(&actions);
    posix_spawn_file_actions_adddup2(&actions, ::fileno(input.get()), STDIN_FILENO);
    posix_spawn_file_actions_adddup2(&actions, STDERR_FILENO, STDOUT_FILENO);
    posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    pid_t child = 0;
    const int error = posix_spawnp(&child, words[0], &actions, nullptr,
                                   const_cast<char* const*>(words.data()), environ);
    posix_spawn_file_actions_destroy(&actions);
    int status = 0;
    if (error != 0 || ::waitpid(child, &status, 0) != child) {
        return fail(Code::kIo,
                    std::string("cannot run --exec: ") + std::strerror(error != 0 ? error : errno));
    }
    if (!WIFEXITED(status) || WEXITSTATUS(status) == kExitOfTimeout) {
        return fail(Code::kIo, "the command was killed or exceeded --timeout");
    }
    return status == 0 ? Status()
                       : fail(Code::kIo, "the command exited with code " +
                                             std::to_string(WEXITSTATUS(status)));
}

}  // namespace

Destination make_command_destination(const std::string& command, std::chrono::seconds timeout) {
    return [command, timeout](WatchEvents events) -> Result<Handover> {
        SANQUAN_TRY(run_with_event(command, timeout, events.front().get_object()));
        return Handover{1, "exit 0"};
    };
}

}  // namespace sanquan::notices
