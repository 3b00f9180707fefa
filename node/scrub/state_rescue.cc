#include "node/scrub/state_rescue.h"

#include <fcntl.h>
#include <unistd.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <mutex>
#include <vector>

#include "ledger/base/number.h"
#include "ledger/store/file_check.h"
#include "node/base/log.h"
#include "node/scrub/findings.h"
#include "node/scrub/staged_repair.h"
#include "node/scrub/state_repair.h"

namespace sanquan::node {
namespace {

constexpr const char* kSuspectMark = "state-suspect";

std::atomic<bool>& may_restart_for_repair() {
    static std::atomic<bool> may = false;
    return may;
}

// Whether any file of that store is damaged.
bool find_damage(const std::string& directory, std::string_view folder, Findings& findings) {
    bool is_damaged = false;
    for (const StoredFile& file :
         list_stored_files(directory, folder).value_or(std::vector<StoredFile>())) {
        if (const Status status = check_stored_file(directory, file, unpaced);
            !status && status.error().code == Code::kCorrupt) {
            findings.note_damage(file.path(), status.error());
            is_damaged = true;
        }
    }
    return is_damaged;
}

Result<bool> repair_log_and_tombstones(const RepairParts& parts) {
    Findings findings(parts.directory);
    SANQUAN_TRY_ASSIGN(const bool repaired_log, find_damage(parts.directory, kStateFolder, findings)
                                                    ? repair_state_log(parts)
                                                    : Result<bool>(false));
    // ORDER: only once the log is whole, because the opening makes the discarded tombstones again from it.
    if (!find_damage(parts.directory, kTombstonesFolder, findings)) {
        return repaired_log;
    }
    SANQUAN_TRY(stage_repair(parts.directory, kTombstonesFolder, {}));
    SANQUAN_TRY(install_repairs(parts.directory));
    return true;
}

// Whether anything was repaired. The scrubber reports it once it has read the files again.
bool repair_before_opening(const RepairParts& parts) {
    log(LogLevel::kWarn, "checking_state_log", {{"why", "the node has met damage in its state"}});
    const Result<bool> repaired = repair_log_and_tombstones(parts);
    if (!repaired) {
        log(LogLevel::kError, "file_not_repaired",
            {{"why", to_string(repaired.error())}, {"action", "see docs/operate/recover.md"}});
    }
    return repaired.value_or(false);
}

// Other threads still use them, so they are only marked. close_range() can do that only from Linux 5.11 on.
bool close_descriptors_at_exec() {
    std::error_code error;
    for (std::filesystem::directory_iterator entry("/proc/self/fd", error), end;
         !error && entry != end; entry.increment(error)) {
        const int descriptor = parse_whole<int>(entry->path().filename().string()).value_or(0);
        if (descriptor > STDERR_FILENO) {
            ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
        }
    }
    return !error;
}

}  // namespace

Result<std::unique_ptr<StateStore>> open_repaired_state(const RepairParts& parts,
                                                        const StateOptions& options) {
    Env& env = posix_env();
    const std::string folder = parts.directory + "/" + std::string(kStateFolder);
    const std::string mark = parts.directory + "/" + kSuspectMark;
    if (env.exists(mark)) {
        if (!repair_before_opening(parts)) {
            may_restart_for_repair() = false;
        }
        SANQUAN_TRY(env.remove_file(mark));
        return StateStore::open(env, folder, options);
    }
    auto state = StateStore::open(env, folder, options);
    if (!state && state.error().code == Code::kCorrupt) {
        // What it leaves unrepaired may be a torn tail, which the opening cuts off.
        repair_before_opening(parts);
        return StateStore::open(env, folder, options);
    }
    return state;
}

void allow_restart_for_repair() { may_restart_for_repair() = true; }

void restart_for_repair(const std::string& directory) {
    // A second thread that meets the damage must not end the process meanwhile.
    static std::mutex mutex;
    const std::lock_guard lock(mutex);
    if (!may_restart_for_repair() ||
        !write_file_atomically(posix_env(), directory, kSuspectMark, {})) {
        return;
    }
    std::vector<std::string> words;
    std::ifstream command_line("/proc/self/cmdline");
    for (std::string word; std::getline(command_line, word, '\0');) {
        words.push_back(word);
    }
    std::vector<char*> arguments(words.size() + 1, nullptr);
    for (std::size_t i = 0; i < words.size(); ++i) {
        arguments[i] = words[i].data();
    }
    // By its own path, so that the process keeps its name. Sockets and locks must not stay open.
    std::error_code error;
    const std::filesystem::path program = std::filesystem::read_symlink("/proc/self/exe", error);
    if (!error && close_descriptors_at_exec()) {
        ::execv(program.c_str(), arguments.data());
    }
}

}  // namespace sanquan::node
