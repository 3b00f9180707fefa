#include "node/scrub/rebuilt_stores.h"

#include <string>

#include "ledger/store/env.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

constexpr const char* kReplacedFolder = "replaced";

Status move_if_present(const fs::path& from, const fs::path& to) {
    Env& env = posix_env();
    SANQUAN_TRY_ASSIGN(const bool is_there, is_present(env, from));
    if (!is_there) {
        return {};
    }
    SANQUAN_TRY(env.rename_file(from, to));
    SANQUAN_TRY(env.sync_directory(to.parent_path()));
    return env.sync_directory(from.parent_path());
}

}  // namespace

Result<fs::path> exchange_stores(const fs::path& directory) {
    Env& env = posix_env();
    const fs::path rebuilt = directory / kRebuiltFolder;
    const fs::path replaced = rebuilt / kReplacedFolder;
    SANQUAN_TRY(env.make_directory(replaced));
    SANQUAN_TRY(env.sync_directory(rebuilt));
    SANQUAN_TRY(env.sync_directory(directory));
    // All of these speak of the old stores.
    for (const char* name : {"index", "index-alerts", "index-search", "index-subjects", "join",
                             "last-backup", "repair", "scrub", "state-suspect"}) {
        SANQUAN_TRY(move_if_present(directory / name, replaced / name));
    }
    for (const char* name : {"state", "blocks"}) {
        SANQUAN_TRY_ASSIGN(const bool is_waiting, is_present(env, rebuilt / name));
        SANQUAN_TRY(is_waiting ? move_if_present(directory / name, replaced / name) : Status());
        SANQUAN_TRY(move_if_present(rebuilt / name, directory / name));
    }
    SANQUAN_TRY(move_if_present(rebuilt / "identity", replaced / "identity"));
    fs::path kept;
    for (int number = 1; kept.empty() || env.exists(kept); ++number) {
        kept = directory / ("replaced-" + std::to_string(number));
    }
    SANQUAN_TRY(move_if_present(replaced, kept));
    std::error_code an_empty_folder_does_no_harm;
    fs::remove(rebuilt, an_empty_folder_does_no_harm);
    return kept;
}

Status resume_exchange(const fs::path& directory) {
    SANQUAN_TRY_ASSIGN(const bool has_begun,
                       is_present(posix_env(), directory / kRebuiltFolder / kReplacedFolder));
    if (has_begun) {
        SANQUAN_TRY(exchange_stores(directory));
    }
    return {};
}

}  // namespace sanquan::node
