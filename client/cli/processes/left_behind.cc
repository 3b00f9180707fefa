#include "client/cli/processes/left_behind.h"

#include <string>
#include <system_error>

namespace sanquan::cli {

std::vector<Background> programs_left_behind(const fs::path& directory) {
    std::vector<Background> programs;
    std::error_code error;
    const fs::path profile =
        fs::weakly_canonical(fs::absolute(directory, error) / "client.toml", error);
    if (error || fs::exists(profile, error)) {
        return programs;
    }
    const fs::path folder = profile.parent_path();
    for (fs::directory_iterator entry("/proc", error), end; !error && entry != end;
         entry.increment(error)) {
        std::error_code ignored;
        const fs::path log = fs::read_symlink(entry->path() / "fd/1", ignored);
        const fs::path home = log.parent_path();
        const bool is_node = home.parent_path() == folder / "nodes";
        if (log.extension() == ".log (deleted)" && (is_node || home == folder / "practice")) {
            // The kernel's stat file begins with the process id, so it serves as the pid file.
            programs.push_back({log.stem().string(), entry->path() / "stat", log,
                                (is_node ? home / "node.toml" : folder).string() + '\0'});
        }
    }
    return programs;
}

}  // namespace sanquan::cli
