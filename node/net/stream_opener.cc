#include "node/net/stream_opener.h"

#include <algorithm>
#include <boost/asio/post.hpp>

#include "node/base/log.h"
#include "node/net/address_count.h"
#include "node/net/await.h"
#include "node/net/name_lookup.h"

namespace sanquan::node {
namespace asio = boost::asio;
using asio::ip::tcp;
using namespace std::chrono_literals;

namespace {

constexpr auto kConnectLimit = 3s;  // of each address: a lost SYN is repeated after one second
constexpr std::size_t kAddressesMax = 8;  // of a name
constexpr auto kHandshakeLimit = 10s;
constexpr std::size_t kInboundMax = 64;  // unfinished handshakes

void abort_stream(TlsStream& stream) {
    boost::system::error_code ignored;
    stream.lowest_layer().close(ignored);
}

// Ends what waits for `stream` when the time is over.
void limit_stream(asio::steady_timer& limit, const StreamOpener::SharedStream& stream) {
    limit.async_wait([stream](boost::system::error_code error) {
        if (!error) {
            abort_stream(*stream);
        }
    });
}

}  // namespace

void StreamOpener::stop() {
    stopping_ = true;
    for (const auto& [ticket, stream] : unfinished_) {
        abort_stream(*stream);
    }
    for (asio::steady_timer* sleeper : sleepers_) {
        sleeper->cancel();
    }
}

asio::awaitable<void> StreamOpener::sleep(std::chrono::milliseconds time) {
    if (stopping_) {
        co_return;
    }
    asio::steady_timer timer(io_, time);
    sleepers_.insert(&timer);
    co_await timer.async_wait(kWait);
    sleepers_.erase(&timer);
}

asio::awaitable<Result<StreamOpener::Endpoints>> StreamOpener::resolve(Endpoint address) {
    boost::system::error_code is_a_name;
    const auto literal = asio::ip::make_address(address.host, is_a_name);
    if (!is_a_name) {
        co_return Endpoints{{literal, address.port}};
    }
    struct Answer {
        Result<std::vector<std::string>> hosts = fail(Code::kStopping, "the node stops");
        asio::steady_timer* waiter = nullptr;  // network thread only
    };
    const auto answer = std::make_shared<Answer>();
    asio::steady_timer waiter(io_, asio::steady_timer::time_point::max());
    answer->waiter = &waiter;
    look_up_host(address.host, [opener = weak_from_this(), answer](auto hosts) {
        if (const auto alive = opener.lock()) {
            asio::post(alive->io_, [answer, hosts = std::move(hosts)]() mutable {
                if (answer->waiter != nullptr) {
                    answer->hosts = std::move(hosts);
                    answer->waiter->cancel();
                }
            });
        }
    });
    if (!stopping_) {
        sleepers_.insert(&waiter);
        co_await waiter.async_wait(kWait);
        sleepers_.erase(&waiter);
    }
    answer->waiter = nullptr;
    if (!answer->hosts) {
        co_return tl::unexpected(answer->hosts.error());
    }
    Endpoints endpoints;
    for (const std::string& host : *answer->hosts) {
        boost::system::error_code unreadable;
        const auto found = asio::ip::make_address(host, unreadable);
        if (!unreadable && endpoints.size() < kAddressesMax) {
            endpoints.emplace_back(found, address.port);
        }
    }
    co_return endpoints;
}

asio::awaitable<StreamOpener::SharedStream> StreamOpener::connect(std::string peer,
                                                                  Endpoints endpoints) {
    for (const tcp::endpoint& endpoint : endpoints) {
        if (stopping_) {
            break;
        }
        SharedStream stream = co_await connect_one(peer, endpoint);
        if (stream != nullptr) {
            co_return stopping_ ? nullptr : stream;
        }
    }
    co_return nullptr;
}

asio::awaitable<StreamOpener::SharedStream> StreamOpener::connect_one(std::string peer,
                                                                      tcp::endpoint endpoint) {
    SharedStream stream = make_stream(tcp::socket(io_));
    asio::steady_timer limit(io_, kConnectLimit);
    limit_stream(limit, stream);
    const Ticket ticket = next_ticket_++;
    unfinished_.emplace(ticket, stream);
    const auto [unconnected] = co_await stream->lowest_layer().async_connect(endpoint, kWait);
    limit.cancel();
    unfinished_.erase(ticket);
    if (unconnected) {
        log(LogLevel::kDebug, "peer_unreachable",
            {{"peer", peer},
             {"address", endpoint.address().to_string()},
             {"why", unconnected.message()}});
        co_return nullptr;
    }
    tune_socket(stream->next_layer());
    co_return stream;
}

asio::awaitable<Result<PeerCertificate>> StreamOpener::greet(SharedStream stream) {
    const Ticket ticket = next_ticket_++;
    co_return co_await shake_hands(std::move(stream), asio::ssl::stream_base::client, ticket);
}

asio::awaitable<Result<PeerCertificate>> StreamOpener::answer(SharedStream stream,
                                                              std::string address) {
    while (inbound_.size() >= kInboundMax) {
        const Ticket cut = oldest_of_the_most(inbound_);
        if (const auto open = unfinished_.find(cut); open != unfinished_.end()) {
            abort_stream(*open->second);
        }
        inbound_.erase(cut);
    }
    const Ticket ticket = next_ticket_++;
    inbound_.emplace(ticket, std::move(address));
    auto certificate =
        co_await shake_hands(std::move(stream), asio::ssl::stream_base::server, ticket);
    inbound_.erase(ticket);
    co_return certificate;
}

asio::awaitable<Result<PeerCertificate>> StreamOpener::shake_hands(
    SharedStream stream, asio::ssl::stream_base::handshake_type type, Ticket ticket) {
    unfinished_.emplace(ticket, stream);
    asio::steady_timer limit(io_, kHandshakeLimit);
    limit_stream(limit, stream);
    const auto [error] = co_await stream->async_handshake(type, kWait);
    limit.cancel();
    unfinished_.erase(ticket);
    if (stopping_) {
        co_return fail(Code::kStopping, "the node stops");
    }
    if (error) {
        co_return fail(Code::kPeerProtocol, "TLS handshake: " + error.message());
    }
    co_return peer_certificate(*stream);
}

}  // namespace sanquan::node
