#include "client/support/http/server.h"

#include <algorithm>
#include <boost/asio/ip/v6_only.hpp>
#include <csignal>
#include <map>

#include "client/support/http/server_loop.h"
#include "client/support/http/tls_connection.h"
#include "ledger/crypto/tls_certificate.h"

namespace sanquan::inline support {
namespace {

using boost::asio::ip::tcp;

// BOUND: a connection takes about 0.2 MB while it sends a file, and half of that while it is idle.
constexpr std::size_t kConnectionsMax = 1'024;
// Connections of one address that have no request running. Anybody can open them, without a key.
constexpr std::size_t kIdlePerAddressMax = 256;
// BOUND: the uploads in memory. Anybody can begin one, because its signature is checked only at its end.
constexpr std::size_t kHeldBodyBytesMax = 128U << 20U;
constexpr std::chrono::seconds kLastDownloads{2};

Status configure_tls(boost::asio::ssl::context& tls, const ServerSettings& settings) {
    SSL_CTX* native = tls.native_handle();
    if (SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION) != 1 ||
        SSL_CTX_set_num_tickets(native, 0) != 1) {
        return fail(Code::kInternal, "this OpenSSL build does not support TLS 1.3");
    }
    SSL_CTX_set1_groups_list(native, kTlsKeyExchanges);
    try {
        tls.use_certificate_chain(boost::asio::buffer(settings.certificate_pem));
    } catch (const boost::system::system_error& error) {
        return fail(Code::kKeyInvalid, "the service's TLS key: " + error.code().message());
    }
    return SSL_CTX_use_PrivateKey(native, settings.key.get()) == 1
               ? Status()
               : fail(Code::kKeyInvalid, "the service's TLS key does not fit its certificate");
}

Result<TcpAcceptor> open_for_both_families(boost::asio::io_context& context, std::uint16_t port) {
    try {
        TcpAcceptor acceptor(context.get_executor(), tcp::v6());
        // The system's default may be IPv6 alone.
        acceptor.set_option(boost::asio::ip::v6_only(false));
        acceptor.set_option(TcpAcceptor::reuse_address(true));
        acceptor.bind({tcp::v6(), port});
        acceptor.listen();
        return acceptor;
    } catch (const boost::system::system_error&) {
        // The machine has no IPv6, or the second attempt names the trouble.
        return open_acceptor(context, {"0.0.0.0", port});
    }
}

class Listener final : public ServerLoop {
  public:
    Listener(TcpAcceptor acceptor, ServerParts& parts)
        : ServerLoop(std::move(acceptor), Threads::kShared), parts_(parts) {}

  private:
    void admit(std::unique_ptr<Arrival> arrival) override {
        constexpr std::string_view kMapped = "::ffff:";
        std::string peer = arrival->remote.address().to_string();
        peer.erase(0, peer.starts_with(kMapped) ? kMapped.size() : 0);
        if (make_room(peer)) {
            connections_.push_back(std::make_shared<TlsConnection>(
                parts_, std::move(arrival->socket), std::move(peer)));
            connections_.back()->start();
        }
    }

    // At a limit, the address with the most idle connections loses its oldest, so idlers cannot lock others out.
    bool make_room(const std::string& peer) {
        forget_closed();
        if (connections_.size() < kIdlePerAddressMax) {
            return true;
        }
        std::map<std::string_view, std::size_t> idle;
        for (const auto& connection : connections_) {
            idle[connection->peer()] += connection->is_idle() ? 1U : 0U;
        }
        if (connections_.size() < kConnectionsMax && idle[peer] < kIdlePerAddressMax) {
            return true;
        }
        const auto most = std::ranges::max_element(idle, {}, &decltype(idle)::value_type::second);
        const auto oldest = std::ranges::find_if(connections_, [&](const auto& connection) {
            return connection->is_idle() && connection->peer() == most->first;
        });
        if (oldest == connections_.end()) {
            return false;
        }
        (*oldest)->close({});
        return true;
    }

    // Beyond the limit, the address that holds most loses its unfinished bodies, the newest first.
    void shed_bodies() {
        std::map<std::string_view, std::size_t> pending;
        std::size_t held = 0;
        for (const auto& connection : connections_) {
            pending[connection->peer()] += connection->pending_body_bytes();
            held += connection->pending_body_bytes() + connection->handled_bytes();
        }
        while (held > kHeldBodyBytesMax) {
            const auto most =
                std::ranges::max_element(pending, {}, &decltype(pending)::value_type::second);
            const auto newest =
                std::find_if(connections_.rbegin(), connections_.rend(), [&](const auto& one) {
                    return one->peer() == most->first && !one->is_closed() &&
                           one->pending_body_bytes() > 0;
                });
            if (newest == connections_.rend()) {
                return;
            }
            most->second -= (*newest)->pending_body_bytes();
            held -= (*newest)->pending_body_bytes();
            (*newest)->close({});
        }
    }

    void forget_closed() {
        std::erase_if(connections_, [](const auto& connection) { return connection->is_closed(); });
    }

    bool tick(SteadyTime now) override {
        if (!stop_at_ && parts_.settings.must_stop()) {
            stop_at_ = now + kLastDownloads;
            stop_accepting();
        }
        for (const auto& connection : connections_) {
            if (stop_at_ && (connection->is_idle() || now > *stop_at_)) {
                connection->close({Code::kUnreachable, "the service is stopping"});
            }
            connection->tick(now);
        }
        forget_closed();
        if (parts_.settings.body_bytes_max != 0) {
            shed_bodies();
        }
        parts_.origins.tick(now);
        if (parts_.async_handler) {
            parts_.async_handler->tick(now);
        }
        return !stop_at_ || !connections_.empty();
    }

    ServerParts& parts_;
    std::vector<std::shared_ptr<TlsConnection>> connections_;  // oldest first
    std::optional<SteadyTime> stop_at_;
};

}  // namespace

Status run_https_server(const ServerSettings& settings) {
    raise_descriptor_limit();
    // A log reader or a store that goes away must not end the service.
    std::ignore = std::signal(SIGPIPE, SIG_IGN);
    ServerParts parts(settings);
    SANQUAN_TRY(configure_tls(parts.tls, settings));
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor,
                       settings.listen.host.empty()
                           ? open_for_both_families(parts.network, settings.listen.port)
                           : open_acceptor(parts.network, settings.listen));
    Listener listener(std::move(acceptor), parts);
    settings.on_listening();
    parts.async_handler = settings.async.make_handler(parts);
    listener.run();
    // Requests and renewals that have not begun are dropped. The readers still have to end the bodies.
    parts.handlers.stop();
    parts.renewals.stop();
    parts.readers.join();
    parts.handlers.join();
    parts.renewals.join();
    parts.async_handler->stop();
    return {};
}

}  // namespace sanquan::inline support
