// The settings of the access log, which node.toml gives and the gateway takes.
#pragma once

#include <cstdint>
#include <filesystem>

namespace sanquan::node {

struct AccessLogConfig {
    static constexpr std::uint32_t kSixMonthsDays = 186;

    std::filesystem::path dir = {};       // empty: no log
    std::uint32_t days = kSixMonthsDays;  // 0: no log
    // SECURITY: ids and queries show the node's operator whom a regulator investigates.
    bool targets = false;

    bool operator==(const AccessLogConfig&) const = default;
};

}  // namespace sanquan::node
