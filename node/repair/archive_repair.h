// Repairs the ledger of a stopped node from every source, or says exactly what none of them has.
//
// The new stores are built and verified beside the old ones, and nothing changes before that. Main thread.
#pragma once

#include <optional>

#include "node/repair/survey.h"

namespace sanquan::node {

struct RepairOptions {
    SurveyOptions survey;
    bool is_dry_run = false;
    bool accepts_loss = false;  // the ledger may begin after the missing blocks
};

enum class RepairEnd : std::uint8_t {
    kSound,       // nothing was to be done
    kRepairable,  // a dry run has found all that a repair needs
    kRepaired,
    kUndecided,  // blocks are missing, but a source that was not heard may have them
    kLost,
};

struct MissingSpan {
    std::uint64_t first = 0;
    std::uint64_t last = 0;
    // The times of the blocks on either side.
    std::optional<TimeMs> after;
    std::optional<TimeMs> before;
};

struct RepairReport {
    RepairEnd end = RepairEnd::kSound;
    std::vector<Holding> sources;
    std::vector<MissingSpan> missing;
    // Where the ledger begins, or could begin after the loss; nothing if no folder has a state for that.
    std::optional<Height> first_block;
    Height height;
    bool is_loss_recorded = false;    // or there is none
    bool is_record_outdated = false;  // blocks that are recorded as lost have turned up
    HeightSet far_from_certificate;
    std::filesystem::path kept;   // holds the old stores, if there were any
    std::filesystem::path votes;  // a validator's folder for its vote log
};

// kDirectoryLocked while the node runs, and the errors of survey_sources(), rebuild_stores() and verify_data().
Result<RepairReport> repair_archive(const NodeConfig& config, const RepairOptions& options);

}  // namespace sanquan::node
