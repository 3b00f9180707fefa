// What an operator can do about an address that a node cannot bind: its peer port and its client port say the same.
#pragma once

#include <boost/system/error_code.hpp>
#include <cstdint>
#include <string>

namespace sanquan::node {

// A public address, say, that a router translates is none of the machine's own.
inline std::string listen_advice(const boost::system::error_code& error, std::uint16_t port) {
    return error == boost::system::errc::address_not_available
               ? "this machine does not have that address: set listen = \"0.0.0.0:" +
                     std::to_string(port) + "\" in node.toml"
               : "stop what uses it or choose another port";
}

}  // namespace sanquan::node
