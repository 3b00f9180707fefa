#include "client/cli/processes/node_process.h"

#include <fmt/core.h>
#include <sys/wait.h>

#include <algorithm>
#include <charconv>
#include <fstream>

#include "client/support/wait_notice.h"

namespace sanquan::cli {
namespace {

// Without symbolic links: a running node is known by this path, by whichever way the folder is named.
fs::path folder_of(const fs::path& directory, const std::string& name) {
    const fs::path folder = directory / "nodes" / name;
    std::error_code error;
    const auto canonical = fs::canonical(folder, error);
    return error ? folder : canonical;
}

std::string node_program() { return sibling_program("sanquan-node"); }

Background node_in(const fs::path& directory, const std::string& name) {
    const auto folder = folder_of(directory, name);
    return {name, folder / "node.pid", folder / "node.log", (folder / "node.toml").string()};
}

// Tools such as `sanquan-node backup` take --config too, but begin with their name.
bool runs_node(const fs::path& process, const fs::path& configuration) {
    std::ifstream words(process / "cmdline", std::ios::binary);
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
                                           node_in(directory, name).log_tail()));
    }
    return {};
}

std::optional<int> running_pid(const fs::path& directory, const std::string& name) {
    return node_in(directory, name).pid();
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
    return node_in(directory, name)
        .start({node_program(), "--config", (folder / "node.toml").string()});
}

LogSizes log_sizes(const fs::path& directory, const std::vector<std::string>& names) {
    LogSizes sizes;
    for (const auto& name : names) {
        sizes[name] = node_in(directory, name).log_size();
    }
    return sizes;
}

Status check_not_exited(const fs::path& directory, const std::string& name, std::size_t log_size) {
    return node_in(directory, name).check_not_exited(log_size);
}

Result<std::size_t> stop_nodes(const fs::path& directory, const std::vector<std::string>& names,
                               std::chrono::seconds deadline) {
    std::vector<Background> nodes;
    nodes.reserve(names.size());
    for (const auto& name : names) {
        nodes.push_back(node_in(directory, name));
    }
    const Wait wait("waiting for the nodes to stop", "正在等待节点停止");
    return stop_all(nodes, deadline);
}

}  // namespace sanquan::cli
