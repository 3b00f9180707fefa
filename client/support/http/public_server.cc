#include "client/support/http/public_server.h"

#include <poll.h>

#include <future>
#include <list>
#include <stdexcept>
#include <thread>
#include <utility>

#include "client/support/http/blocking_connection.h"
#include "client/support/http/seats.h"

namespace sanquan::inline support {
namespace {

constexpr int kAcceptWaitMs = 100;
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
    Seats seats{server.connections_max};
};

class PublicConnection final : public BlockingConnection {
  public:
    PublicConnection(TcpSocket accepted, std::string address, PublicParts& parts, Seats::Seat seat)
        : BlockingConnection(std::move(accepted), std::move(address), blocking_limits("")),
          parts_(parts),
          seat_(seat) {}
    ~PublicConnection() override { parts_.seats.leave(seat_); }

    void run() {
        if (!parts_.server.certificate.empty()) {
            start_tls(parts_.tls, [] {});
            complete();
        }
        parts_.hooks.on_connection(*this);
    }

    std::optional<ServerRequest> read() override {
        waiting_ = Seats::Doing::kIdling;
        auto request = BlockingConnection::read();
        waiting_ = Seats::Doing::kAwaitingClient;
        if (request) {
            request->peer = visitor_address(peer(), request->header("x-forwarded-for"),
                                            parts_.server.web_servers);
            parts_.seats.pass_to(seat_, request->peer);
        }
        return request;
    }

    void answer(unsigned status, HeaderMap headers, std::optional<std::string_view> body) override {
        headers.insert(parts_.server.headers.begin(), parts_.server.headers.end());
        headers.emplace("Retry-After", status == 429 ? "1" : "");
        BlockingConnection::answer(status, std::move(headers), body);
    }

    void close(const Error& reason) override {
        parts_.seats.forget_socket(seat_);
        HttpConnection::close(reason);
    }

    [[nodiscard]] bool is_own_user() const override { return false; }

  private:
    bool complete() override {
        parts_.seats.note(seat_, waiting_);
        const bool is_open = BlockingConnection::complete();
        parts_.seats.note(seat_, Seats::Doing::kWorking);
        return is_open;
    }

    PublicParts& parts_;
    Seats::Seat seat_;
    Seats::Doing waiting_ = Seats::Doing::kIdling;
};

// ORDER: a connection ends before its context.
struct PublicVisit {
    boost::asio::io_context context{1};
    std::shared_ptr<PublicConnection> connection;
};

// Null if there is no room.
std::unique_ptr<PublicVisit> accept_visit(TcpAcceptor& acceptor, PublicParts& parts) {
    auto visit = std::make_unique<PublicVisit>();
    TcpSocket socket(visit->context.get_executor());
    boost::asio::ip::tcp::endpoint remote;
    acceptor.accept(socket, remote);
    const std::string peer = remote.address().to_string();
    const auto seat = parts.seats.take(visitor_address(peer, {}, {}), socket.native_handle());
    if (!seat) {
        return nullptr;
    }
    visit->connection = std::make_shared<PublicConnection>(std::move(socket), peer, parts, *seat);
    return visit;
}

}  // namespace

Status serve_public(const PublicServer& server, const PublicHooks& hooks) {
    raise_descriptor_limit();
    PublicParts parts{server, hooks};
    SANQUAN_TRY(server.certificate.empty() ? Status() : load_public_certificate(parts.tls, server));
    boost::asio::io_context listening;
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor, open_acceptor(listening, server.listen));
    acceptor.non_blocking(true);
    SANQUAN_TRY(hooks.on_listening(acceptor.local_endpoint().port()));
    std::list<std::future<void>> threads;
    while (!hooks.must_stop()) {
        std::erase_if(threads, [](const std::future<void>& thread) {
            return thread.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
        });
        pollfd watched{acceptor.native_handle(), POLLIN, 0};
        try {
            if (auto visit = ::poll(&watched, 1, kAcceptWaitMs) > 0 ? accept_visit(acceptor, parts)
                                                                    : nullptr) {
                threads.push_back(std::async(
                    std::launch::async,
                    [](std::unique_ptr<PublicVisit> own) { own->connection->run(); },
                    std::move(visit)));
            }
        } catch (const std::runtime_error&) {
            // The process is out of descriptors or threads until another connection ends.
            std::this_thread::sleep_for(std::chrono::milliseconds(kAcceptWaitMs));
        }
    }
    acceptor.close();
    parts.seats.clear(kLastRequests);
    return {};
}

}  // namespace sanquan::inline support
