// Finds the sources of a stopped node's blocks, and what each of them holds.
#pragma once

#include <chrono>
#include <filesystem>

#include "ledger/model/genesis.h"
#include "node/base/config.h"
#include "node/repair/source.h"

namespace sanquan::node {

struct SurveyOptions {
    std::vector<std::string> from;     // folders, beside those that lie near the data directory
    std::vector<std::string> without;  // nodes and folders to leave out
    std::chrono::seconds wait{0};      // for the peers to connect
    RepairProgress progress;
};

struct Survey {
    RepairSources sources;  // the preferred ones first
    Height lost_before;     // the operators have recorded that the blocks below are lost

    // The highest block that any source knows of.
    [[nodiscard]] std::uint64_t reached() const;
    [[nodiscard]] HeightSet held() const;
    [[nodiscard]] HeightSet held_by(SourceKind kind) const;
    // From the first source that has it, and not proven; null if none does.
    [[nodiscard]] SharedBlock block(Height height) const;
    [[nodiscard]] std::vector<Holding> holdings() const;
};

// The caller holds the data directory's lock, because a second connection with a node's key displaces the first.
// For a folder that was named: kDirectoryMissing, kWrongChainDirectory, kDirectoryLocked. kBadConfig for an unknown
// name in `without`.
Result<Survey> survey_sources(const NodeConfig& config, const Genesis& genesis,
                              const std::filesystem::path& scratch, const SurveyOptions& options);

}  // namespace sanquan::node
