// Forwards a browser's API requests to the profile's pinned nodes, for `sanquan console`.
//
// It holds no keys: the browser signs method, target and body, which pass unchanged. One thread uses it at a time.
#pragma once

#include <atomic>
#include <boost/json/object.hpp>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "client/lib/http_client.h"
#include "client/support/http/loopback.h"

namespace sanquan::portal {

// Sends a node's answer on.
void relay_answer(const client::HttpResponse& response, LocalConnection& browser);

class NodeForwarder {
  public:
    // All forwarders share `preferred`, the index of the last node that answered, so that only one waits for a dead node.
    NodeForwarder(const std::vector<client::NodeAddress>& nodes,
                  std::atomic<std::size_t>& preferred)
        : nodes_(nodes), preferred_(preferred) {}

    // Answers from the node that X-Sanquan-Node names, otherwise from the first that can serve the request.
    void forward(const ServerRequest& request, LocalConnection& browser);
    // As above, but returns the answer. With `on_events`, a successful one is streamed there.
    Result<client::HttpResponse> ask(const ServerRequest& request,
                                     const std::function<bool(std::string_view)>& on_events = {});
    // A read for the console itself, from the first node that can serve it.
    Result<boost::json::object> get(const std::string& target, const HeaderList& headers = {});

    // A node that lists this portal then counts the requests against the visitor.
    void speak_for(const std::string& visitor) { extra_headers_ = {{"x-forwarded-for", visitor}}; }

  private:
    [[nodiscard]] std::vector<std::size_t> candidates(const std::string& name) const;

    const std::vector<client::NodeAddress>& nodes_;
    std::atomic<std::size_t>& preferred_;
    std::map<std::size_t, client::HttpClient> clients_;
    HeaderList extra_headers_;
};

}  // namespace sanquan::portal
