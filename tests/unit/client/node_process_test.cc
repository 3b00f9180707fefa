// Goal: a node's process is found and ended by whichever path its folder is named, and nobody else's is touched. Method: a
// process that sleeps under the command line of a node.
#include "client/cli/processes/node_process.h"

#include <signal.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <chrono>
#include <fstream>

#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"

namespace sanquan::cli {
namespace {

// The folder NET/nodes/NAME with a node.toml, which nothing reads, and a pid file.
fs::path make_folder(const fs::path& network, const std::string& name, pid_t pid) {
    const fs::path folder = network / "nodes" / name;
    fs::create_directories(folder);
    std::ofstream(folder / "node.toml") << '\n';
    std::ofstream(folder / "node.pid") << pid << '\n';
    return folder;
}

pid_t sleep_as_node(const fs::path& folder) {
    std::string command = "sanquan-node --config " + (folder / "node.toml").string();
    std::string seconds = "60";
    char* arguments[] = {command.data(), seconds.data(), nullptr};
    char* environment[] = {nullptr};
    pid_t pid = 0;
    REQUIRE(::posix_spawn(&pid, "/bin/sleep", nullptr, nullptr, arguments, environment) == 0);
    return pid;
}

TEST_CASE("a network is stopped through a symbolic link to its folder", "[cli][network]") {
    const TemporaryFolder temporary;
    const fs::path network = fs::canonical(temporary.path) / "net";
    const fs::path link = temporary.path / "link";
    const auto folder = make_folder(network, "one", 0);
    const pid_t pid = sleep_as_node(folder);
    make_folder(network, "one", pid);
    fs::create_directory_symlink(network, link);
    // The kernel shows a new program's command line a moment after it has begun.
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (running_pid(link, "one") != pid) {
        REQUIRE(std::chrono::steady_clock::now() < end);
    }
    CHECK(stop_nodes(link, {"one"}, std::chrono::seconds(30)) == 1U);
    int status = 0;
    const bool was_reaped = ::waitpid(pid, &status, 0) < 0;
    CHECK((was_reaped || (WIFSIGNALED(status) && WTERMSIG(status) == SIGTERM)));
    CHECK_FALSE(fs::exists(folder / "node.pid"));
}

TEST_CASE("a node that runs with earlier settings does not pass for started", "[cli][network]") {
    const TemporaryFolder temporary;
    const auto folder = make_folder(fs::canonical(temporary.path), "one", 0);
    make_folder(temporary.path, "one", sleep_as_node(folder));
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(30);
    while (!running_pid(temporary.path, "one")) {
        REQUIRE(std::chrono::steady_clock::now() < end);
    }
    CHECK(start_node(temporary.path, "one"));
    const auto began = fs::last_write_time(folder / "node.pid");
    fs::last_write_time(folder / "node.toml", began + std::chrono::seconds(1));
    const Status refused = start_node(temporary.path, "one");
    CHECK(stop_nodes(temporary.path, {"one"}, std::chrono::seconds(30)) == 1U);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().context.find("network stop") != std::string::npos);
}

TEST_CASE("the pid file of a process that is not ended stays", "[cli][network]") {
    const TemporaryFolder temporary;
    const auto folder = make_folder(temporary.path, "one", ::getpid());
    CHECK(stop_nodes(temporary.path, {"one"}, std::chrono::seconds(30)) == 0U);
    CHECK(fs::exists(folder / "node.pid"));
}

}  // namespace
}  // namespace sanquan::cli
