// The configuration of a running node, part of which SIGHUP reads again. Not thread-safe.
#pragma once

#include <filesystem>

#include "ledger/base/bytes.h"
#include "node/base/config.h"

namespace sanquan::node {

class LiveConfig {
  public:
    LiveConfig(std::filesystem::path file, NodeConfig config);

    [[nodiscard]] const NodeConfig& current() const { return config_; }

    // Reopens the log, and adopts [log], [limits] and the TLS files of [client]. A mistake is logged and changes no setting.
    // True if the node must reopen for the change to take effect.
    [[nodiscard]] bool reload();

  private:
    Result<bool> adopt_file();

    std::filesystem::path file_;
    NodeConfig config_;
    Bytes certificates_;  // in use on both ports
};

}  // namespace sanquan::node
