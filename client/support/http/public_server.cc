#include "client/support/http/public_server.h"

#include <future>
#include <list>
#include <utility>

#include "client/support/http/blocking_connection.h"
#include "client/support/http/connection_slots.h"
#include "client/support/http/server_loop.h"

namespace sanquan::inline support {
namespace {

constexpr std::chrono::seconds kLastRequests{2};

Status load_public_certificate(boost::asio::ssl::context& tls, const PublicServer& server) {
    SSL_CTX* native = tls.native_handle();
    // Companies' filtering proxies often lack TLS 1.3.
    SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION);
    SSL_CTX_set_cipher_list(native, "ECDHE+AESGCM:ECDHE+CHACHA20");
    SSL_CTX_set_session_cache_mode(native, SSL_SESS_CACHE_OFF);
    // OpenSSL would ask the terminal for a passphrase.
    SSL_CTX_set_default_passwd_cb(native, [](char*, int, int, void*) { return 0; });
    if (SSL_CTX_use_certificate_chain_file(native, server.certificate.c_str()) != 1) {
        return fail(Code::kKeyInvalid,
                    "cannot read a PEM certificate from " + server.certificate.string());
    }
    if (SSL_CTX_use_PrivateKey_file(native, server.key.c_str(), SSL_FILETYPE_PEM) != 1 ||
        SSL_CTX_check_private_key(native) != 1) {
        return fail(
            Code::kKeyInvalid,
            server.key.string() +
                " must be the certificate's key, readable, in PEM and without a passphrase");
    }
    return {};
}

struct PublicParts {
    const PublicServer& server;
    const PublicHooks& hooks;
    boost::asio::ssl::context tls{boost::asio::ssl::context::tls_server};
    ConnectionSlots slots{server.connections_max};
};

class PublicConnection final : public BlockingConnection {
  public:
    PublicConnection(TcpSocket accepted, std::string address, PublicParts& parts,
                     ConnectionSlots::Slot slot)
        : BlockingConnection(std::move(accepted), std::move(address),
                             blocking_limits([](std::string_view /*target*/) { return true; })),
          parts_(parts),
          slot_(slot) {}
    ~PublicConnection() override { parts_.slots.leave(slot_); }

    void run() {
        if (!parts_.server.certificate.empty()) {
            start_tls(parts_.tls, [] {});
            complete();
        }
        parts_.hooks.on_connection(*this);
    }

    std::optional<ServerRequest> read() override {
        waiting_ = ConnectionSlots::Activity::kIdling;
        auto request = BlockingConnection::read();
        waiting_ = ConnectionSlots::Activity::kAwaitingClient;
        if (request) {
            request->peer = visitor_address(peer(), request->header("x-forwarded-for"),
                                            parts_.server.web_servers);
            parts_.slots.pass_to(slot_, request->peer);
        }
        return request;
    }

    void answer(unsigned status, HeaderMap headers, std::optional<std::string_view> body) override {
        headers.insert(parts_.server.headers.begin(), parts_.server.headers.end());
        headers.emplace("Retry-After", status == 429 ? "1" : "");
        BlockingConnection::answer(status, std::move(headers), body);
    }

    void close(const Error& reason) override {
        parts_.slots.forget_socket(slot_);
        HttpConnection::close(reason);
    }

    [[nodiscard]] bool is_own_user() const override { return false; }

  private:
    bool complete() override {
        parts_.slots.note(slot_, waiting_);
        const bool is_open = BlockingConnection::complete();
        parts_.slots.note(slot_, ConnectionSlots::Activity::kWorking);
        return is_open;
    }

    PublicParts& parts_;
    ConnectionSlots::Slot slot_;
    ConnectionSlots::Activity waiting_ = ConnectionSlots::Activity::kIdling;
};

// ORDER: a connection ends before its context.
struct PublicVisit {
    std::unique_ptr<Arrival> arrival;
    std::shared_ptr<PublicConnection> connection;
};

class PublicLoop final : public ServerLoop {
  public:
    PublicLoop(TcpAcceptor acceptor, PublicParts& parts)
        : ServerLoop(std::move(acceptor), Threads::kOwn), parts_(parts) {}

  private:
    bool tick(std::chrono::steady_clock::time_point /*now*/) override {
        forget_ended();
        return !parts_.hooks.must_stop();
    }

    void admit(std::unique_ptr<Arrival> arrival) override {
        forget_ended();
        const std::string peer = arrival->remote.address().to_string();
        TcpSocket& socket = arrival->socket;
        if (const auto slot =
                parts_.slots.take(visitor_address(peer, {}, {}), socket.native_handle())) {
            PublicVisit visit{std::move(arrival), std::make_shared<PublicConnection>(
                                                      std::move(socket), peer, parts_, *slot)};
            visits_.push_back(std::async(
                std::launch::async, [](PublicVisit own) { own.connection->run(); },
                std::move(visit)));
        }
    }

    void forget_ended() {
        std::erase_if(visits_, [](const std::future<void>& visit) {
            return visit.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
        });
    }

    PublicParts& parts_;
    std::list<std::future<void>> visits_;
};

}  // namespace

Status serve_public(const PublicServer& server, const PublicHooks& hooks) {
    raise_descriptor_limit();
    PublicParts parts{server, hooks};
    SANQUAN_TRY(server.certificate.empty() ? Status() : load_public_certificate(parts.tls, server));
    boost::asio::io_context listening;
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor, open_acceptor(listening, server.listen));
    SANQUAN_TRY(hooks.on_listening(acceptor.local_endpoint().port()));
    PublicLoop loop(std::move(acceptor), parts);
    loop.run();
    parts.slots.clear(kLastRequests);
    return {};
}

}  // namespace sanquan::inline support
