// Forwards a browser's API requests to the profile's pinned nodes, for `sanquan console`.
//
// It holds no keys: the browser signs method, target and body, which pass unchanged. Each browser connection has its own.
#pragma once

#include <atomic>
#include <cstddef>
#include <map>
#include <vector>

#include "client/lib/http_client.h"
#include "client/support/http/loopback.h"

namespace sanquan::cli {

class NodeForwarder {
  public:
    // All forwarders share `preferred`, the index of the last node that answered, so that only one waits for a dead node.
    NodeForwarder(const std::vector<client::NodeAddress>& nodes,
                  std::atomic<std::size_t>& preferred)
        : nodes_(nodes), preferred_(preferred) {}

    // Answers from the node that X-Sanquan-Node names, otherwise from the first that can serve the request.
    void forward(const ServerRequest& request, LocalConnection& browser);
    // An anonymous read for the console itself, from the first node that can serve it.
    Result<client::HttpResponse> get(const std::string& target);

  private:
    [[nodiscard]] std::vector<std::size_t> candidates(const std::string& name) const;

    const std::vector<client::NodeAddress>& nodes_;
    std::atomic<std::size_t>& preferred_;
    std::map<std::size_t, client::HttpClient> clients_;
};

}  // namespace sanquan::cli
