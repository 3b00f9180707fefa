#include "client/support/site_address.h"

#include <fstream>
#include <system_error>
#include <tuple>

#include "client/support/write_file.h"

namespace sanquan::inline support {

std::filesystem::path profile_home(const Session& session) {
    std::error_code ignored;
    return std::filesystem::is_directory(session.profile_dir, ignored)
               ? session.profile_dir
               : session.profile_dir.parent_path();
}

std::string load_site_address(const Session& session) {
    std::string origin;
    if (!(std::ifstream(profile_home(session) / "papers.url") >> origin)) {
        std::ifstream(profile_home(session) / "console.url") >> origin;
    }
    return origin;
}

void note_console_address(const Session& session, const std::string& origin) {
    std::ignore = replace_file(profile_home(session) / "console.url", origin + '\n');
}

}  // namespace sanquan::inline support
