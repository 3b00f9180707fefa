// A connection whose calls block, for the servers that give each connection a thread and a context of its own.
#pragma once

#include "client/support/http/connection.h"
#include "client/support/http/loopback.h"

namespace sanquan::inline support {

// The limits of both servers. Streamed bodies are left to read_body().
RequestLimits blocking_limits(IsStreamed is_streamed);

class BlockingConnection : public LocalConnection, public HttpConnection {
  public:
    using HttpConnection::HttpConnection;

    std::optional<ServerRequest> read() override;
    [[nodiscard]] std::size_t body_left() const override { return unread_body_bytes(); }
    Result<std::size_t> read_body(std::span<char> buffer) override;
    void answer(unsigned status, HeaderMap headers, std::optional<std::string_view> body) override;
    bool deliver(unsigned status, HeaderMap headers, std::string_view body) override;
    void refuse(unsigned status, const Error& error) override;
    void set_retry_after(std::chrono::seconds pause) override { retry_after_ = pause; }
    bool write(std::string_view bytes) override;
    [[nodiscard]] const RequestTally& tally() const override { return tally_; }

  protected:
    // Runs the operation that has begun; false if it fails or takes too long.
    virtual bool complete();

  private:
    bool has_event(short event);
    void skip_body();

    RequestTally tally_;
    std::optional<std::chrono::seconds> retry_after_;
    bool chinese_ = false;
    bool is_head_ = false;
};

}  // namespace sanquan::inline support
