// Says what each restored folder lacks, and who can bring it back. It asks the ledger, but also works without one.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/backup/restoring.h"

namespace sanquan::backup {

// `network join --install` keeps its inputs in this folder of the profile: plan.toml, shared and joined.toml.
constexpr const char* kFoundingFolder = "founding";
constexpr const char* kJoinedFile = "joined.toml";

struct Loss {
    std::string kind;  // node, host, seller, portal, bank, evidence or watch
    fs::path folder;
    std::string advice = {};
    std::vector<std::string> next = {};  // commands
    std::vector<std::string> tell = {};  // organisations
    std::optional<std::uint64_t> last_block = {};
    std::optional<std::uint64_t> ledger_block = {};
    std::optional<Error> failure = {};  // of the comparison with the ledger
};

std::vector<Loss> load_losses(const Session& session, const Restore& restore);

}  // namespace sanquan::backup
