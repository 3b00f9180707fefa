// TLS streams to other nodes until their handshake is done; what they say then belongs to a PeerSession.
//
// Owned by peer_network.cc, whose one thread runs io() and calls everything here but the constructor.
#pragma once

#include <boost/asio/awaitable.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "node/base/config.h"
#include "node/net/tls.h"

namespace sanquan::node {

class StreamOpener : public std::enable_shared_from_this<StreamOpener> {
  public:
    using Endpoints = std::vector<boost::asio::ip::tcp::endpoint>;
    using SharedStream = std::shared_ptr<TlsStream>;

    explicit StreamOpener(std::shared_ptr<boost::asio::ssl::context> tls) : tls_(std::move(tls)) {}

    boost::asio::io_context& io() { return io_; }

    // Every coroutine that waits here is brought to its end.
    void stop();
    [[nodiscard]] bool is_stopping() const { return stopping_; }

    // Until the time is over or stop().
    boost::asio::awaitable<void> sleep(std::chrono::milliseconds time);

    // The addresses of a name, eight at most; at once when it is an address. kUnreachable, kStopping.
    boost::asio::awaitable<Result<Endpoints>> resolve(Endpoint address);
    // The first that answers; each has a time of its own: a dead one of a name must not use up that of a live one. Nothing
    // when there is none, or after stop(). `peer` is for the log.
    boost::asio::awaitable<SharedStream> connect(std::string peer, Endpoints endpoints);

    // As client, with a connected stream. kPeerProtocol, kKeyInvalid, kStopping.
    boost::asio::awaitable<Result<PeerCertificate>> greet(SharedStream stream);
    // As server, with who dialled us from `address` (counted_address()). BOUND: of too many unfinished ones, one of the
    // address that has the most is cut.
    boost::asio::awaitable<Result<PeerCertificate>> answer(SharedStream stream,
                                                           std::string address);

    [[nodiscard]] SharedStream make_stream(boost::asio::ip::tcp::socket socket) const {
        return std::make_shared<TlsStream>(std::move(socket), *tls_);
    }

  private:
    using Ticket = std::uint64_t;

    boost::asio::awaitable<SharedStream> connect_one(std::string peer,
                                                     boost::asio::ip::tcp::endpoint endpoint);
    boost::asio::awaitable<Result<PeerCertificate>> shake_hands(
        SharedStream stream, boost::asio::ssl::stream_base::handshake_type type, Ticket ticket);

    boost::asio::io_context io_{1};
    std::shared_ptr<boost::asio::ssl::context> tls_;
    bool stopping_ = false;
    Ticket next_ticket_ = 0;
    std::map<Ticket, SharedStream> unfinished_;  // connecting or shaking hands
    std::map<Ticket, std::string> inbound_;      // of them, who dialled us
    std::set<boost::asio::steady_timer*> sleepers_;
};

}  // namespace sanquan::node
