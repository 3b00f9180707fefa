#include "client/cli/processes/node_process.h"

#include <fcntl.h>
#include <fmt/core.h>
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

#include "client/cli/processes/node_toml.h"
#include "client/cli/queries/node_status.h"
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
    // Closed by a successful exec; else the child writes why it failed.
    int report[2] = {-1, -1};
    if (::pipe2(report, O_CLOEXEC) != 0) {
        ::close(output);
        return fail(Code::kIo, std::string("cannot start a process: ") + std::strerror(errno));
    }
    const pid_t child = ::fork();
    if (child == 0) {
        ::setsid();
        const int input = ::open("/dev/null", O_RDONLY);
        ::dup2(input, STDIN_FILENO);
        ::dup2(output, STDOUT_FILENO);
        ::dup2(output, STDERR_FILENO);
        ::execvp(raw[0], raw.data());
        const int why = errno;
        [[maybe_unused]] const ssize_t told = ::write(report[1], &why, sizeof why);
        ::_exit(127);
    }
    const int fork_error = errno;
    ::close(output);
    ::close(report[1]);
    int why = child < 0 ? fork_error : 0;
    [[maybe_unused]] const ssize_t heard = ::read(report[0], &why, sizeof why);
    ::close(report[0]);
    if (why != 0) {
        return fail(Code::kIo,
                    fmt::format("cannot run {}: {}", arguments.front(), std::strerror(why)));
    }
    return child;
}

// Whether the node is up with the certificate of its node.toml, which the profile does not pin yet.
bool answers_with_new_key(const fs::path& directory, client::NodeAddress address) {
    const auto node = read_node_toml(folder_of(directory, address.name) / "node.toml");
    if (!node || node->client_pin.empty() || node->client_pin == address.tls_pin) {
        return false;
    }
    address.tls_pin = node->client_pin;
    return ask_nodes({address}, std::chrono::milliseconds(2'000)).front().answered;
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

std::optional<std::string> output_of(const std::vector<std::string>& arguments) {
    // In memory, because the disk may be full.
    const int memory = ::memfd_create("output", MFD_CLOEXEC);
    if (memory < 0) {
        return std::nullopt;
    }
    const fs::path file = fmt::format("/proc/self/fd/{}", memory);
    const auto child = launch(arguments, file);
    int status = 0;
    const bool has_succeeded = child && ::waitpid(*child, &status, 0) == *child && status == 0;
    std::string text = read_text(file);
    ::close(memory);
    return has_succeeded ? std::optional(std::move(text)) : std::nullopt;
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

Status wait_until_all_answer(const fs::path& directory, const client::Profile& profile,
                             const LogSizes& started, std::chrono::seconds deadline,
                             const std::function<void(std::size_t, std::size_t)>& on_progress) {
    std::vector<client::NodeAddress> expected;
    for (const auto& node : profile.nodes) {
        if (started.contains(node.name)) {
            expected.push_back(node);
        }
    }
    for (const Poll poll(deadline, kPollInterval);;) {
        std::string silent;
        std::size_t answering = 0;
        for (const auto& state : ask_nodes(expected, std::chrono::milliseconds(2'000))) {
            if (state.answered || answers_with_new_key(directory, state.address)) {
                ++answering;
                continue;
            }
            silent += fmt::format("{}{} ({})", silent.empty() ? "" : ", ", state.address.name,
                                  state.failure);
            if (!running_pid(directory, state.address.name)) {
                const auto log = folder_of(directory, state.address.name) / "node.log";
                return fail(Code::kIo, fmt::format("{} has exited; the end of {}:\n{}",
                                                   state.address.name, log.string(),
                                                   log_tail(log, started.at(state.address.name))));
            }
        }
        on_progress(answering, expected.size());
        if (silent.empty()) {
            return {};
        }
        if (!poll.again()) {
            return fail(Code::kTimeout,
                        fmt::format("no answer from {}; see their node.log", silent));
        }
    }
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
