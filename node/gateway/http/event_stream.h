// Server-sent events: one "block" event per finalized block, resumable by height (Last-Event-ID).
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/ssl/ssl_stream.hpp>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "node/gateway/http/session.h"

namespace sanquan::node {

// The events of the newest blocks, made once for all streams. Thread-safe; one for each gateway.
class EventTexts {
  public:
    using Text = std::shared_ptr<const std::string>;
    using Render = Result<std::string> (*)(const LedgerService&, Height);

    explicit EventTexts(Render render) : render_(render) {}
    // Renders the block's event, or returns what an earlier call made.
    Result<Text> of(const LedgerService& ledger, Height height);

  private:
    Render render_;
    std::mutex mutex_;
    std::map<Height, Text> texts_;
    std::size_t bytes_ = 0;
};

// What one client reads. Lives on the session's strand.
class EventStream {
  public:
    using Stream = boost::beast::ssl_stream<boost::beast::tcp_stream>;

    // `stream` outlives this; `remote` pays for events from before the begin.
    EventStream(Stream& stream, std::shared_ptr<SessionShared> shared, std::string remote,
                Height after, std::optional<TimeMs> certificate_end);
    // Sends head and events from the block after `after` on, until the client goes or its certificate
    // has ended; a comment every 15 s keeps it open.
    // With `needs_cursor` the stream opens with an id, so that a reader can resume before its first block.
    // With `needs_positions` it names the cursor's block first, and each newest block while the node lags behind that.
    boost::asio::awaitable<void> run(bool needs_cursor, bool needs_positions);

  private:
    [[nodiscard]] bool has_ended();
    // False when the stream has ended.
    boost::asio::awaitable<bool> send_up_to(Height height);
    boost::asio::awaitable<bool> send_position(Height height);
    boost::asio::awaitable<bool> send_text(EventTexts::Text text);
    boost::asio::awaitable<bool> send(std::string text);
    boost::beast::tcp_stream& socket() { return boost::beast::get_lowest_layer(stream_); }

    Stream& stream_;
    std::shared_ptr<SessionShared> shared_;
    std::string budget_;
    Height start_;
    Height sent_;
    Height named_;  // by the last position
    std::optional<TimeMs> certificate_end_;
};

}  // namespace sanquan::node
