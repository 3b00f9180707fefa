#include "client/cli/processes/background.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <fstream>
#include <sstream>

#include "client/support/patience.h"

namespace sanquan::cli {
namespace {

constexpr auto kPollInterval = std::chrono::milliseconds(50);
constexpr std::size_t kLogTailBytes = 2'000;

std::string read_text(const fs::path& file) {
    std::ifstream stream(file, std::ios::binary);
    std::ostringstream text;
    text << stream.rdbuf();
    return text.str();
}

bool has_ended(pid_t pid) {
    int status = 0;
    ::waitpid(pid, &status, WNOHANG);  // collects our own child, if it is one
    return ::kill(pid, 0) != 0 && errno == ESRCH;
}

}  // namespace

std::optional<int> Background::pid() const {
    int number = 0;
    std::ifstream stream(pid_file);
    if (!(stream >> number) || number <= 1) {
        return std::nullopt;
    }
    const std::string command = read_text("/proc/" + std::to_string(number) + "/cmdline");
    return command.find(mark) == std::string::npos ? std::nullopt : std::optional(number);
}

Status Background::start(const std::vector<std::string>& arguments) const {
    SANQUAN_TRY_ASSIGN(const pid_t child, launch(arguments, log));
    std::ofstream(pid_file, std::ios::trunc) << child << '\n';
    // The kernel shows a new program's command line a moment late, and until then it would seem to have exited.
    const Poll poll(std::chrono::seconds(5), std::chrono::milliseconds(2));
    while (!pid() && !has_ended(child) && poll.again()) {
    }
    return {};
}

std::size_t Background::log_size() const {
    std::error_code missing;
    const std::size_t size = fs::file_size(log, missing);
    return missing ? 0 : size;
}

std::string Background::log_tail(std::size_t from) const {
    const std::size_t size = log_size();
    return end_of_log(log, std::min(kLogTailBytes, from <= size ? size - from : size));
}

Status Background::check_not_exited(std::size_t from) const {
    if (pid()) {
        return {};
    }
    return fail(Code::kIo, fmt::format("{} has exited; the end of {}:\n{}", name, log.string(),
                                       log_tail(from)));
}

Result<std::size_t> stop_all(const std::vector<Background>& programs,
                             std::chrono::seconds deadline) {
    std::vector<std::pair<const Background*, pid_t>> open;
    for (const Background& program : programs) {
        if (const auto pid = program.pid()) {
            ::kill(*pid, SIGTERM);
            open.emplace_back(&program, *pid);
        }
    }
    const std::size_t count = open.size();
    const Poll poll(deadline, kPollInterval);
    do {
        std::erase_if(open, [](const auto& entry) {
            if (!has_ended(entry.second) && entry.first->pid()) {
                return false;
            }
            std::error_code ignored;
            fs::remove(entry.first->pid_file, ignored);
            return true;
        });
    } while (!open.empty() && poll.again());
    if (!open.empty()) {
        std::string names_left;
        for (const auto& [program, pid] : open) {
            names_left += fmt::format(" {} (pid {})", program->name, pid);
        }
        return fail(Code::kTimeout, "still running:" + names_left);
    }
    return count;
}

std::string sibling_program(const char* name) {
    std::error_code error;
    const auto beside = fs::read_symlink("/proc/self/exe", error).parent_path() / name;
    return !error && fs::exists(beside, error) ? beside.string() : name;
}

Result<int> launch(const std::vector<std::string>& arguments, const fs::path& log) {
    const int output = ::open(log.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    if (output < 0) {
        return fail(Code::kIo,
                    fmt::format("cannot open {}: {}", log.string(), std::strerror(errno)));
    }
    std::vector<char*> raw;
    raw.reserve(arguments.size() + 1);
    for (const auto& argument : arguments) {
        raw.push_back(const_cast<char*>(argument.c_str()));
    }
    raw.push_back(nullptr);
    ::posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, output, STDERR_FILENO);
    ::posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
    // A pipe or a lock of the caller would otherwise stay open for as long as the node runs.
    ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    ::posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID);
    pid_t child = 0;
    const int why = ::posix_spawnp(&child, raw[0], &actions, &attributes, raw.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&actions);
    ::close(output);
    if (why != 0) {
        return fail(Code::kIo,
                    fmt::format("cannot run {}: {}", arguments.front(), std::strerror(why)));
    }
    return child;
}

Result<std::string> run_to_end(const std::vector<std::string>& arguments) {
    // In memory, because the disk may be full.
    const int memory = ::memfd_create("output", MFD_CLOEXEC);
    if (memory < 0) {
        return fail(Code::kIo, "cannot run " + arguments.front());
    }
    const fs::path file = fmt::format("/proc/self/fd/{}", memory);
    const auto child = launch(arguments, file);
    int status = 0;
    const bool has_succeeded = child && ::waitpid(*child, &status, 0) == *child && status == 0;
    std::string text = read_text(file);
    ::close(memory);
    if (!has_succeeded) {
        return fail(Code::kIo, child ? text : child.error().context);
    }
    return text;
}

std::optional<std::string> output_of(const std::vector<std::string>& arguments) {
    const auto text = run_to_end(arguments);
    return text ? std::optional(*text) : std::nullopt;
}

std::string end_of_log(const fs::path& file, std::size_t bytes_max) {
    std::error_code error;
    const std::size_t size = fs::file_size(file, error);
    std::string text(error ? 0 : std::min(size, bytes_max), '\0');
    std::ifstream stream(file, std::ios::binary);
    stream.seekg(-static_cast<std::streamoff>(text.size()), std::ios::end);
    stream.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(stream.gcount()));
    return text;
}

}  // namespace sanquan::cli
