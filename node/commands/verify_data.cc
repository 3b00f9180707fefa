// `sanquan-node verify-data`: checks the data directory of a stopped node and prints the result.
#include "node/verify_data.h"

#include <CLI/CLI.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <memory>
#include <string>
#include <string_view>

#include "node/base/shadow_directory.h"
#include "node/commands/command.h"

namespace sanquan::node {
namespace {

constexpr const char* kHelpOfVerify = R"(Examples:
  sanquan-node verify-data net/nodes/NAME/data
  sanquan-node verify-data --json net/nodes/NAME/data   one object: the figures, or {"error": {"code", "detail", ...}}

Checks every byte, certificate and receipt, executes all blocks again, and tests the resulting state against every ledger
invariant: money, escrows, settlements, shares, exclusive rights and franchises, grants and their parents, and who can still
sign. It only reads the directory. Its working files, as large as the state, go under TMPDIR.

The exit code is 0 if all is well, 4 if the directory is missing or in use, and 5 if it is damaged or breaks an invariant
(INVARIANT_BREACH, a bug in this release's rules). The message names the file, the block, or the invariant and the key.

A node that stopped while it was catching up may be unable to prove its last blocks or its snapshot. The exit code is then 0,
with a warning ("proven": false in JSON). Do not accept such a copy from somebody else.

The folder index is derived from the blocks and checked last. If only that folder is damaged, the message says so and you may
remove it. The folder join holds a snapshot that the node is still fetching; it is skipped until a start has installed it.
)";

struct VerifyFlags {
    std::string directory;
    bool json = false;
};

// What to do about a directory that does not pass. A breach in it is no news of a transaction that was undone.
std::string_view advice(const Error& error) {
    return error.code == Code::kInvariantBreach
               ? "The blocks are valid, but the resulting state breaks an invariant: a rule has a "
                 "bug. Keep the directory and report it."
               : file_advice(error);
}

void print(const DataReport& report, bool json) {
    if (json) {
        std::cout << boost::json::serialize(
                         boost::json::object{{"chain", report.chain.hex()},
                                             {"began_at", report.began_at.value},
                                             {"height", report.height.value},
                                             {"state_root", report.state_root.hex()},
                                             {"transactions", report.transactions},
                                             {"keys", report.keys},
                                             {"signatures", report.signatures},
                                             {"state_ahead", report.state_ahead},
                                             {"proven_height", report.proven_height.value},
                                             {"proven", unproven_parts(report).empty()},
                                             {"ok", true}})
                  << '\n';
        return;
    }
    std::cout << "chain " << report.chain.hex() << "\nbegan_at " << report.began_at.value
              << "\nheight " << report.height.value << "\nstate_root " << report.state_root.hex()
              << "\ntransactions " << report.transactions << "\nkeys " << report.keys
              << "\nsignatures " << report.signatures << '\n';
    if (report.state_ahead > 0) {
        std::cout << "state_ahead " << report.state_ahead
                  << " (blocks that only the state log holds, as after a crash; the next start "
                     "drops them)\n";
    }
    for (const std::string& part : unproven_parts(report)) {
        std::cout << "warning: " << part << '\n';
    }
    std::cout << "ok\n";
}

int verify(const std::filesystem::path& directory, bool json) {
    const auto scratch = make_scratch_folder();
    const Result<DataReport> report =
        scratch ? verify_data(directory, *scratch) : tl::unexpected(scratch.error());
    if (!report) {
        return refuse_with(report.error(), advice(report.error()), json);
    }
    print(*report, json);
    return kExitOk;
}

}  // namespace

Command add_verify_data_command(CLI::App& app) {
    const auto flags = std::make_shared<VerifyFlags>();
    CLI::App* command =
        app.add_subcommand("verify-data", "Re-check every byte of a data directory, offline");
    command->footer(kHelpOfVerify);
    command->add_option("DIR", flags->directory, "data_dir of a stopped node")->required();
    command->add_flag("--json", flags->json, "Print the result or failure as one JSON object");
    return {command, [flags] { return verify(flags->directory, flags->json); }};
}

}  // namespace sanquan::node
