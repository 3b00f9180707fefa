// The gateway's settings and limits: plain data, fixed before the first connection.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "ledger/base/bytes.h"
#include "ledger/crypto/tls_key.h"
#include "node/base/access_log_config.h"

namespace sanquan::node {

struct GatewayLimits {
    std::size_t connections_max = 1'024;
    std::size_t connections_per_address_max = 512;
    std::size_t event_streams_per_address_max = 16;
    // Of all bodies that are being read or sent; a quarter for one address.
    std::size_t body_bytes_max = 256U << 20U;
    double anonymous_requests_per_second = 200;  // per address; refused requests count too
    double anonymous_burst = 1'000;
    std::chrono::milliseconds handshake{5'000};
    std::chrono::milliseconds idle{60'000};  // between two requests
    std::chrono::milliseconds head{
        10'000};  // from the first byte of a request to the end of its head
    std::chrono::milliseconds body{30'000};      // from the end of the head to the end of the body
    std::chrono::milliseconds answer{30'000};    // to take an answer
    std::chrono::milliseconds wait_max{60'000};  // the longest ?timeout_ms
    // Requests from these IP addresses count against the visitor that X-Forwarded-For names.
    std::vector<std::string> portals = {};
};

struct GatewayConfig {
    std::string host;
    std::uint16_t port = 0;  // 0: a free one, see Gateway::port
    Bytes certificate_pem;
    TlsKey key;
    Bytes client_ca_pem;  // issuers of client certificates; empty: only the registered key of a
                          // certificate counts
    std::filesystem::path console_dir;  // files served under /console/; empty: none
    std::filesystem::path
        index_dir;  // of the history index, rebuilt when missing; empty: in memory
    unsigned threads = 2;
    GatewayLimits limits;
    AccessLogConfig access_log;
};

}  // namespace sanquan::node
