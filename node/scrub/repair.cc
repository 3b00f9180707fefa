#include "node/scrub/repair.h"

#include <algorithm>
#include <tuple>

#include "node/scrub/staged_repair.h"
#include "node/scrub/state_repair.h"
#include "node/scrub/table_repair.h"

namespace sanquan::node {
namespace {

// A start needs a checkpoint only if the log does not begin with genesis. The node writes new ones as the log grows.
Status drop_checkpoint(const RepairParts& parts, const StoredFile& damaged) {
    SANQUAN_TRY_ASSIGN(const auto files, list_stored_files(parts.directory, kStateFolder));
    const bool has_other =
        parts.state->history_from() == Height{} ||
        std::ranges::any_of(files, [&](const StoredFile& file) {
            return file.is_checkpoint() && check_stored_file(parts.directory, file, parts.goes_on);
        });
    return has_other ? posix_env().remove_file(parts.directory + "/" + damaged.path())
                     : fail(Code::kCorrupt,
                            "the node cannot start again until it has written its next checkpoint");
}

Status repair_state_files(const RepairParts& parts, const std::vector<StoredFile>& files) {
    if (std::ranges::any_of(files, &StoredFile::is_segment)) {
        SANQUAN_TRY(repair_state_log(parts));
    }
    for (const StoredFile& file : files) {
        SANQUAN_TRY(file.is_checkpoint() ? drop_checkpoint(parts, file) : Status());
    }
    return {};
}

Status stage_database_repair(const RepairParts& parts, const std::vector<StoredFile>& files) {
    const std::string& folder = files.front().folder;
    if (folder != kBlocksFolder && folder != kTombstonesFolder) {
        return stage_repair(parts.directory, folder, {});
    }
    return files.front().is_table()
               ? stage_table_repair(parts, files)
               : fail(Code::kCorrupt, "the list of the store's tables is lost");
}

// The reason is public in /v1/status, so it holds no path outside the data directory.
std::string reason_of(const RepairParts& parts, const Error& error) {
    std::string text = error.context.empty() ? to_string(error) : error.context;
    const std::string front = parts.directory + "/";
    for (auto at = text.find(front); at != std::string::npos; at = text.find(front, at)) {
        text.erase(at, front.size());
    }
    return text;
}

}  // namespace

RepairOutcome repair_files(const RepairParts& parts, const std::vector<StoredFile>& damaged,
                           bool may_reopen) {
    RepairOutcome outcome;
    // A node with damage in an earlier store might not start again, or could not rebuild the later one.
    std::string obstacle;
    for (const std::string_view folder : kStoreFolders) {
        std::vector<StoredFile> files = damaged;
        std::erase_if(files, [&](const StoredFile& file) { return file.folder != folder; });
        if (files.empty()) {
            continue;
        }
        Status status;
        if (!obstacle.empty()) {
            status = fail(Code::kCorrupt, obstacle + " must be repaired first");
        } else if (folder == kStateFolder) {
            status = repair_state_files(parts, files);
        } else {
            status = may_reopen
                         ? stage_database_repair(parts, files)
                         : fail(Code::kIo, "damage keeps coming back, so the disk is failing");
            outcome.must_reopen = outcome.must_reopen || status;
        }
        if (!status) {
            obstacle = obstacle.empty() ? files.front().path() : obstacle;
            for (const StoredFile& file : files) {
                outcome.reasons[file.path()] = reason_of(parts, status.error());
            }
        }
    }
    // What stays behind goes at the next attempt or opening.
    std::ignore = remove_repair_workspace(parts.directory);
    return outcome;
}

}  // namespace sanquan::node
