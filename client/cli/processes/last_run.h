// How a node of this machine last ran, from node.log or, for a service of the packages, from systemd.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "client/cli/processes/node_toml.h"
#include "ledger/base/result.h"

namespace sanquan::cli {

struct LastRun {
    bool is_alive = false;
    std::string awaited_address = {};  // that this machine does not have yet
    bool checks_state = false;         // all of it, before it opens its ports
    bool has_started = false;
    std::optional<Code> tls_fault = {};  // with which its TLS key's device last failed
    std::optional<Error> failure = {};   // that it printed as it ended
    int exit_code = 0;                   // only systemd knows it
    std::string crash = {};              // the failed assertion, or the signal
    bool was_killed = false;             // it ended without a word
    bool ran_out_of_memory = false;
};

LastRun last_run_of(const std::filesystem::path& directory, const std::string& name,
                    const LocalNode& node);

// The commands that an operator types for one node, which differ for a service.
class NodeCommands {
  public:
    NodeCommands(std::filesystem::path directory, std::string name);

    [[nodiscard]] std::string start() const;
    [[nodiscard]] std::string read_log() const;
    [[nodiscard]] std::string renew_certificate() const;
    // For a command that touches the node's files, which must stay its user's.
    [[nodiscard]] std::string as_its_user(const std::string& command) const;

  private:
    std::filesystem::path directory_;
    std::string name_;
    bool is_service_;
};

}  // namespace sanquan::cli
