// The connections and early answers behind SharedConnections. Only HttpClient and LedgerClient use it.
//
// It has no thread of its own: every connection advances while the caller waits for any of them.
#pragma once

#include <boost/asio/io_context.hpp>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "client/lib/connection.h"
#include "client/lib/shared_connections.h"

namespace sanquan::client {

class NodeLines {
  public:
    // Null unless the calling thread has SharedConnections.
    static NodeLines*& of_thread();

    void expect(ExpectedReads reads) { expected_ = std::move(reads); }
    std::optional<ExpectedReads> take_expected() { return std::exchange(expected_, std::nullopt); }

    // Begins to connect and to send these GETs, and returns at once. `timeout` is for the first.
    void ask_early(const NodeAddress& node, const std::vector<HttpRequest>& requests,
                   std::chrono::milliseconds timeout);
    // Waits for the outcome if this request went out early. Without one, the caller sends the request itself.
    std::optional<Result<HttpResponse>> take_answer(const NodeAddress& node,
                                                    const HttpRequest& request);
    void forget_answers();

    // A connection of context() that nothing else is using. Fails as make_server_trust does.
    Result<Connection*> idle_connection(const NodeAddress& node);
    boost::asio::io_context& context() { return context_; }

  private:
    struct Line;

    Result<std::shared_ptr<Line>> line_to(const NodeAddress& node,
                                          std::chrono::milliseconds busy_max);

    boost::asio::io_context context_{1};
    std::vector<std::shared_ptr<Line>> lines_;
    std::optional<ExpectedReads> expected_;
};

}  // namespace sanquan::client
