#include "client/portal/local/service_process.h"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <vector>

#include "client/support/open_file.h"

namespace sanquan::portal {
namespace {

constexpr int kNotStarted = 127;

Result<pid_t> start_service(const std::filesystem::path& profile,
                            const std::filesystem::path& folder) {
    SANQUAN_TRY_ASSIGN(const auto log,
                       OpenFile::open(folder / "serve.log", O_WRONLY | O_CREAT | O_APPEND));
    SANQUAN_TRY_ASSIGN(const auto nothing, OpenFile::open("/dev/null", O_RDONLY));
    std::vector<std::string> words{"sanquan", "--profile", profile.string(),
                                   "serve",   "--as",      folder.filename().string()};
    std::vector<char*> arguments;
    arguments.reserve(words.size() + 1);
    for (std::string& word : words) {
        arguments.push_back(word.data());
    }
    arguments.push_back(nullptr);
    const pid_t parent = ::getpid();
    const pid_t child = ::fork();
    if (child == 0) {
        ::dup2(nothing.descriptor(), STDIN_FILENO);
        ::dup2(log.descriptor(), STDOUT_FILENO);
        ::dup2(log.descriptor(), STDERR_FILENO);
        // The browsers' connections would otherwise stay open in the child.
        ::closefrom(STDERR_FILENO + 1);
        if (::prctl(PR_SET_PDEATHSIG, SIGTERM) == 0 && ::getppid() == parent) {
            ::execv("/proc/self/exe", arguments.data());
        }
        ::_exit(kNotStarted);
    }
    if (child < 0) {
        return fail(Code::kIo, "cannot start the delivery service: " + last_system_error());
    }
    return child;
}

}  // namespace

Status ServiceProcess::run(const std::filesystem::path& profile,
                           const std::filesystem::path& folder, const std::string& published) {
    if (child_ != 0 && ::waitpid(child_, nullptr, WNOHANG) == 0) {
        if (published == published_) {
            return {};
        }
        ::kill(child_, SIGTERM);
        ::waitpid(child_, nullptr, 0);
    }
    child_ = 0;
    if (const auto lock = lock_file(folder / "serve.lock", /*wait=*/false); !lock) {
        return lock.error().code == Code::kAddressInUse ? Status() : tl::unexpected(lock.error());
    }
    SANQUAN_TRY_ASSIGN(child_, start_service(profile, folder));
    published_ = published;
    return {};
}

}  // namespace sanquan::portal
