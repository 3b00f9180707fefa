// Where a node can be reached, as text that every node reads the same way: no resolver and no library decides.
#include <string>

#include "contracts/core/explain.h"
#include "contracts/governance/nodes.h"
#include "ledger/base/host_name.h"

namespace sanquan::contracts {
namespace {

bool is_node_address(ByteView address) {
    const auto parts = split_host_port(address);
    // The port has no leading zeros, so that one address has one spelling.
    if (!parts || address.substr(address.rfind(':') + 1) != std::to_string(parts->port)) {
        return false;
    }
    return parts->is_bracketed ? is_hex_ipv6(parts->host)
                               : is_ipv4(parts->host) || is_dns_name(parts->host);
}

}  // namespace

Verdict check_node_address(ByteView address) {
    const bool fits = address.empty() || is_node_address(address);
    return fits ? kPass : refuse(Code::kBadNodeAddress, {fact("address", address)});
}

}  // namespace sanquan::contracts
