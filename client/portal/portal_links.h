// The portal's connections to nodes and services. A request borrows them, so an idle visitor holds none. Any thread.
#pragma once

#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/portal/seller_forwarder.h"

namespace sanquan::portal {

class PortalLinks {
  public:
    struct Link {
        NodeForwarder nodes;
        SellerForwarder sellers;
    };

    PortalLinks(std::vector<client::NodeAddress> nodes, std::vector<AddressRange> private_services)
        : nodes_(std::move(nodes)), private_services_(std::move(private_services)) {}

    // The link comes back when the result is destroyed.
    std::shared_ptr<Link> borrow(const std::string& visitor);

    // Every open page asks every node for its status, so all pages share one answer for a second.
    std::optional<client::HttpResponse> recent_status(const ServerRequest& request);
    void note_status(const ServerRequest& request, const client::HttpResponse& answer);

    [[nodiscard]] const std::vector<client::NodeAddress>& nodes() const { return nodes_; }

  private:
    struct NotedStatus {
        client::HttpResponse answer;
        std::chrono::steady_clock::time_point until;
    };

    std::vector<client::NodeAddress> nodes_;
    std::vector<AddressRange> private_services_;
    std::atomic<std::size_t> preferred_ = 0;
    std::mutex mutex_;
    std::vector<std::unique_ptr<Link>> idle_;
    std::map<std::string, NotedStatus> statuses_;
};

}  // namespace sanquan::portal
