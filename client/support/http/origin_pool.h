// Keep-alive connections to the services behind the server. Only the network thread touches them.
//
// SECURITY: it connects to the origin that it is given. It knows no proxies, and a redirect is an answer like any other.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/ssl/context.hpp>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "client/support/http/async_handler.h"

namespace sanquan::inline support {

class OriginConnection;

// The connections to one origin.
struct OriginLine {
    Origin origin;
    std::size_t answer_bytes_max = 0;
    std::shared_ptr<boost::asio::ssl::context> tls = {};
    std::vector<std::shared_ptr<OriginConnection>> all = {};
    std::vector<std::shared_ptr<OriginConnection>> idle = {};  // the most recently used is last
    // Until then only a GET takes a kept connection, because the service has closed one early.
    SteadyTime wary_until = {};
};

class OriginPool {
  public:
    OriginPool(boost::asio::io_context& network, std::size_t answer_bytes_max)
        : network_(network), answer_bytes_max_(answer_bytes_max) {}

    void forward(const Origin& origin, std::string request, std::chrono::milliseconds timeout,
                 OriginReply reply);
    // Enforces the deadlines, and closes connections that have long been idle.
    void tick(SteadyTime now);

  private:
    boost::asio::io_context& network_;
    std::size_t answer_bytes_max_;
    std::map<std::tuple<bool, std::string, std::uint16_t, std::string>, OriginLine, std::less<>>
        lines_;
};

}  // namespace sanquan::inline support
