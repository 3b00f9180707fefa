#include "node/commands/restore_gap.h"

#include <poll.h>
#include <unistd.h>

#include <iostream>

#include "node/base/log.h"
#include "node/commands/progress_lines.h"
#include "node/commands/repair_output.h"
#include "node/node.h"

namespace sanquan::node {
namespace {

constexpr std::chrono::seconds kRestorePeerWait{2};
constexpr int kGapAnswerMs = 60'000;

Result<std::vector<Holding>> survey_for_restore(const NodeConfig& config, const std::string& backup,
                                                const std::filesystem::path& scratch) {
    SANQUAN_TRY(start_log("error", {}));
    SANQUAN_TRY_ASSIGN(const Genesis genesis, load_genesis(config));
    ProgressLines lines;
    return survey_sources(config, genesis, scratch,
                          {{backup}, {}, kRestorePeerWait, lines.listener()})
        .map(&Survey::holdings);
}

// A script that was started from a terminal gives no answer, and goes on as it always did.
bool person_refuses() {
    if (::tcgetpgrp(STDIN_FILENO) != ::getpgrp() || ::isatty(STDERR_FILENO) == 0) {
        return false;
    }
    std::cerr << "Restore anyway? Without an answer, it goes on in a minute. [y/N] ";
    ::pollfd input{STDIN_FILENO, POLLIN, 0};
    std::string answer;
    return ::poll(&input, 1, kGapAnswerMs) > 0 && std::getline(std::cin, answer) &&
           answer.find_first_of("yY") != 0;
}

}  // namespace

Result<std::string> check_restore_gap(const NodeConfig& config, const GapCheck& check,
                                      const std::filesystem::path& scratch) {
    const auto holdings = survey_for_restore(config, check.backup, scratch);
    if (!holdings) {
        std::cerr << "warning: cannot tell whether this backup leaves a gap: "
                  << to_string(holdings.error()) << '\n';
        return std::string();
    }
    HeightSet of_backup;
    HeightSet of_peers;
    HeightSet of_all;
    for (const Holding& holding : *holdings) {
        of_all.add(holding.blocks);
        if (std::error_code error; holding.kind == SourceKind::kPeer) {
            of_peers.add(holding.blocks);
        } else if (std::filesystem::equivalent(holding.name, check.backup, error)) {
            of_backup = holding.blocks;
        }
    }
    const std::string remedy = "sanquan-node repair --config " + shell_word(check.config_file) +
                               " --from " + shell_word(check.backup);
    if (const HeightSet older = HeightSet(1, of_backup.last()).without(of_backup);
        config.role == NodeRole::kAudit && !older.empty()) {
        std::cerr << "warning: the backup lacks blocks " << older.text()
                  << ", and a node never fetches older blocks. To look for them, run: " << remedy
                  << '\n';
    }
    const HeightSet gap = HeightSet(of_backup.last() + 1, of_all.last()).without(of_peers);
    if (gap.empty()) {
        if (of_peers.empty()) {
            std::cerr << "warning: no other node has sent blocks, so a gap after the backup cannot "
                         "be ruled out. Keep all old data until the node has caught up.\n";
        }
        return std::string();
    }
    std::cerr << holdings_text(*holdings)
              << "warning: this restore leaves a gap. The backup ends at block " << of_backup.last()
              << ", and no node that answered has blocks " << gap.text()
              << ". Keep all old data. To use every copy, run: " << remedy << '\n';
    return !check.allows_gap && person_refuses()
               ? fail(Code::kHistoryPruned, "nothing was restored; run " + remedy)
               : Result<std::string>(remedy);
}

}  // namespace sanquan::node
