#include "client/cli/processes/node_process.h"

#include <fcntl.h>
#include <fmt/core.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <csignal>
#include <cstring>
#include <fstream>
#include <sstream>

#include "client/support/patience.h"
#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

constexpr auto kPollInterval = std::chrono::milliseconds(50);
constexpr std::size_t kLogTailBytes = 2'000;

// Without symbolic links: a running node is known by this path, by whichever way the folder is named.
fs::path folder_of(const fs::path& directory, const std::string& name) {
    const fs::path folder = directory / "nodes" / name;
    std::error_code error;
    const auto canonical = fs::canonical(folder, error);
    return error ? folder : canonical;
}

// sanquan-node beside this program, else whatever PATH finds.
std::string node_program() {
    std::error_code error;
    const auto self = fs::read_symlink("/proc/self/exe", error);
    const auto beside = self.parent_path() / "sanquan-node";
    return !error && fs::exists(beside, error) ? beside.string() : "sanquan-node";
}

std::string read_text(const fs::path& file) {
    std::ifstream stream(file, std::ios::binary);
    std::ostringstream text;
    text << stream.rdbuf();
    return text.str();
}

std::string log_tail(const fs::path& file, std::size_t from = 0) {
    std::error_code ignored;
    const std::size_t size = fs::file_size(file, ignored);
    return end_of_log(file, std::min(kLogTailBytes, from <= size ? size - from : size));
}

// Runs `arguments` with output to `log` (appended); answers the child's process id.
Result<pid_t> launch(const std::vector<std::string>& arguments, const fs::path& log) {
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

// Tools such as `sanquan-node backup` take --config too, but begin with their name.
bool runs_node(const fs::path& process, const fs::path& configuration) {
    std::istringstream words(read_text(process / "cmdline"));
    std::string word;
    std::getline(words, word, '\0');
    if (fs::path(word).filename() != "sanquan-node" || words.peek() != '-') {
        return false;
    }
    while (std::getline(words, word, '\0') && !word.starts_with("--config")) {
    }
    if (const std::size_t equals = word.find('='); equals != std::string::npos) {
        word.erase(0, equals + 1);
    } else {
        std::getline(words, word, '\0');
    }
    std::error_code ignored;
    return fs::equivalent(process / "cwd" / word, configuration, ignored);
}

bool has_ended(pid_t pid) {
    int status = 0;
    ::waitpid(pid, &status, WNOHANG);  // collects our own child, if it is one
    return ::kill(pid, 0) != 0 && errno == ESRCH;
}

}  // namespace

std::vector<std::string> nodes_of(const fs::path& directory) {
    std::vector<std::string> names;
    std::error_code error;
    for (fs::directory_iterator entry(directory / "nodes", error), end; !error && entry != end;
         entry.increment(error)) {
        if (fs::exists(entry->path() / "node.toml", error)) {
            names.push_back(entry->path().filename().string());
        }
    }
    std::sort(names.begin(), names.end());
    return names;
}

Status initialise_node(const fs::path& directory, const std::string& name,
                       const std::string& flag) {
    const auto folder = folder_of(directory, name);
    std::vector<std::string> command = {node_program(), "init", "--config",
                                        (folder / "node.toml").string()};
    // Callers have just made the ledger, or have asked its nodes themselves.
    command.push_back(flag.empty() ? "--first-start" : flag);
    SANQUAN_TRY_ASSIGN(const pid_t child, launch(command, folder / "node.log"));
    int status = 0;
    ::waitpid(child, &status, 0);
    if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) {
        return fail(Code::kIo, fmt::format("`{} init` failed for {}:\n{}", node_program(), name,
                                           log_tail(folder / "node.log")));
    }
    return {};
}

std::optional<int> running_pid(const fs::path& directory, const std::string& name) {
    const auto folder = folder_of(directory, name);
    int pid = 0;
    std::ifstream stream(folder / "node.pid");
    if (!(stream >> pid) || pid <= 1) {
        return std::nullopt;
    }
    const std::string command = read_text("/proc/" + std::to_string(pid) + "/cmdline");
    if (command.find((folder / "node.toml").string()) == std::string::npos) {
        return std::nullopt;
    }
    return pid;
}

std::vector<int> processes_of(const fs::path& configuration) {
    std::vector<int> pids;
    std::error_code error;
    for (fs::directory_iterator entry("/proc", error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename().string();
        int pid = 0;
        std::from_chars(name.data(), name.data() + name.size(), pid);
        if (pid > 0 && runs_node(entry->path(), configuration)) {
            pids.push_back(pid);
        }
    }
    return pids;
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

Status start_node(const fs::path& directory, const std::string& name) {
    const auto folder = folder_of(directory, name);
    if (const auto pid = running_pid(directory, name)) {
        std::error_code ignored;
        const auto began = fs::last_write_time(folder / "node.pid", ignored);
        return fs::last_write_time(folder / "node.toml", ignored) <= began
                   ? Status()
                   : fail(Code::kDirectoryLocked,
                          fmt::format("{0} (pid {1}) was started before node.toml changed: sanquan "
                                      "network stop --dir {2} --only {0}, then start it",
                                      name, *pid, directory.string()));
    }
    std::ofstream(folder / "node.log", std::ios::app) << kStartLine;
    SANQUAN_TRY_ASSIGN(
        const pid_t pid,
        launch({node_program(), "--config", (folder / "node.toml").string()}, folder / "node.log"));
    std::ofstream(folder / "node.pid", std::ios::trunc) << pid << '\n';
    // The kernel shows a new program's command line a moment late, and until then the node would seem to have exited.
    const Poll poll(std::chrono::seconds(5), std::chrono::milliseconds(2));
    while (!running_pid(directory, name) && !has_ended(pid) && poll.again()) {
    }
    return {};
}

LogSizes log_sizes(const fs::path& directory, const std::vector<std::string>& names) {
    LogSizes sizes;
    for (const auto& name : names) {
        std::error_code missing;
        const auto size = fs::file_size(folder_of(directory, name) / "node.log", missing);
        sizes[name] = missing ? 0 : size;
    }
    return sizes;
}

Status check_not_exited(const fs::path& directory, const std::string& name, std::size_t log_size) {
    if (running_pid(directory, name)) {
        return {};
    }
    const auto log = folder_of(directory, name) / "node.log";
    return fail(Code::kIo, fmt::format("{} has exited; the end of {}:\n{}", name, log.string(),
                                       log_tail(log, log_size)));
}

Result<std::size_t> stop_nodes(const fs::path& directory, const std::vector<std::string>& names,
                               std::chrono::seconds deadline) {
    std::vector<std::pair<std::string, pid_t>> open;
    for (const auto& name : names) {
        if (const auto pid = running_pid(directory, name)) {
            ::kill(*pid, SIGTERM);
            open.emplace_back(name, *pid);
        }
    }
    const std::size_t count = open.size();
    const Wait wait("waiting for the nodes to stop", "正在等待节点停止");
    const Poll poll(deadline, kPollInterval);
    do {
        std::erase_if(open, [&](const auto& node) {
            if (!has_ended(node.second) && running_pid(directory, node.first)) {
                return false;
            }
            std::error_code ignored;
            fs::remove(folder_of(directory, node.first) / "node.pid", ignored);
            return true;
        });
    } while (!open.empty() && poll.again());
    if (!open.empty()) {
        std::string names_left;
        for (const auto& [name, pid] : open) {
            names_left += fmt::format(" {} (pid {})", name, pid);
        }
        return fail(Code::kTimeout, "still running:" + names_left);
    }
    return count;
}

}  // namespace sanquan::cli
