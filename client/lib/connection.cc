#include "client/lib/connection.h"

#include <openssl/err.h>
#include <openssl/x509.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/write.hpp>
#include <chrono>
#include <fstream>
#include <mutex>
#include <sstream>
#include <thread>

#include "client/lib/host_port.h"
#include "ledger/base/number.h"
#include "ledger/crypto/tls_certificate.h"
#include "ledger/crypto/x509_chain.h"
#include "ledger/crypto/x509_profile.h"

namespace sanquan::client {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::awaitable;
using asio::ip::tcp;

constexpr std::uint32_t kHeaderBytesMax = 64U << 10U;
constexpr std::size_t kTlsRecordBytes = 16U << 10U;
constexpr std::size_t kCaFileBytesMax = 4U << 20U;

struct CertificateFree {
    void operator()(X509* certificate) const { X509_free(certificate); }
};
using Certificate = std::unique_ptr<X509, CertificateFree>;

Result<SpkiHash> pin_of(X509* certificate) {
    unsigned char* der = nullptr;
    const int size = i2d_X509(certificate, &der);
    if (size <= 0) {
        return fail(Code::kWrongServer, "the server's certificate cannot be read");
    }
    auto pin = spki_hash_of_der(as_view(der, static_cast<std::size_t>(size)));
    OPENSSL_free(der);
    return pin;
}

Status check_pin(const NodeAddress& node, X509* certificate) {
    SANQUAN_TRY_ASSIGN(const auto pin, pin_of(certificate));
    if (pin.hex() != node.tls_pin) {
        return fail(Code::kWrongServer,
                    node.name + " at " + host_port(node.host, node.port) + " presented the key " +
                        pin.hex() + ", expected " + node.tls_pin +
                        "; if the node has a new key, run `sanquan network refresh`");
    }
    return {};
}

// By our own profile (docs/reference/configuration.md), not by the library's rules.
Status check_path(const NodeAddress& node, const std::vector<Bytes>& roots, SSL* ssl,
                  X509* certificate) {
    X509Question question;
    question.chain = pem_chain(certificate, SSL_get_peer_cert_chain(ssl));
    question.roots = roots;
    question.time_seconds = std::chrono::duration_cast<std::chrono::seconds>(
                                std::chrono::system_clock::now().time_since_epoch())
                                .count();
    question.purpose = X509Purpose::kServer;
    question.peer_name = node.host;
    const Status judged = verify_x509_path(question);
    if (!judged) {
        return fail(Code::kWrongServer, node.name + " at " + host_port(node.host, node.port) +
                                            ": " + to_string(judged.error()));
    }
    return {};
}

Status check_server(const NodeAddress& node, const ServerTrust& trust, SSL* ssl) {
    const Certificate certificate(SSL_get1_peer_certificate(ssl));
    if (certificate == nullptr) {
        return fail(Code::kWrongServer, "the server presented no certificate");
    }
    return node.tls_pin.empty() ? check_path(node, trust.roots, ssl, certificate.get())
                                : check_pin(node, certificate.get());
}

// What a look-up brings back, while somebody waits for it.
struct Lookup {
    std::mutex mutex;
    asio::steady_timer* waiter = nullptr;
    boost::system::error_code error = beast::error::timeout;
    tcp::resolver::results_type endpoints;
};

// In a thread that nobody waits for: a look-up cannot be cancelled, and a name server that does not answer would hold up the
// caller's deadline and end.
void look_up(const std::shared_ptr<Lookup>& lookup, const HostPort& server) {
    std::thread([lookup, host = server.host, port = std::to_string(server.port)] {
        asio::io_context context;
        tcp::resolver resolver(context);
        boost::system::error_code error;
        auto endpoints = resolver.resolve(host, port, error);
        const std::lock_guard lock(lookup->mutex);
        if (lookup->waiter != nullptr) {
            lookup->error = error;
            lookup->endpoints = std::move(endpoints);
            asio::post(lookup->waiter->get_executor(), [lookup] {
                if (lookup->waiter != nullptr) {
                    lookup->waiter->cancel();
                }
            });
        }
    }).detach();
}

Result<Bytes> read_ca_file(const std::string& path) {
    std::ifstream stream(path, std::ios::binary);
    Bytes text(kCaFileBytesMax + 1, '\0');
    stream.read(text.data(), static_cast<std::streamsize>(text.size()));
    text.resize(static_cast<std::size_t>(stream.gcount()));
    if (!stream.is_open() || stream.bad() || text.size() > kCaFileBytesMax) {
        return fail(Code::kIo, "CA file '" + path + "' cannot be read or has more than 4 MiB");
    }
    return text;
}

}  // namespace

Error network_error(const NodeAddress& node, const boost::system::error_code& error,
                    std::string_view what) {
    Code code = Code::kUnreachable;
    if (error == beast::error::timeout) {
        code = Code::kTimeout;
    } else if (error == http::error::body_limit || error == http::error::header_limit ||
               (error.category() == http::make_error_code(http::error::bad_version).category() &&
                error != http::error::end_of_stream && error != http::error::partial_message)) {
        code = Code::kBadAnswer;
    }
    return Error{code, node.name + " (" + host_port(node.host, node.port) + "), " +
                           std::string(what) + ": " + error.message()};
}

Result<std::shared_ptr<ServerTrust>> make_server_trust(const NodeAddress& node) {
    auto trust = std::make_shared<ServerTrust>();
    if (SSL_CTX_set_min_proto_version(trust->context.native_handle(), TLS1_3_VERSION) != 1) {
        return fail(Code::kInternal, "this OpenSSL does not support TLS 1.3");
    }
    SSL_CTX_set1_groups_list(trust->context.native_handle(), kTlsKeyExchanges);
    // SECURITY: check_server judges after the handshake, which proves possession of the key, and before a byte is sent.
    trust->context.set_verify_mode(asio::ssl::verify_none);
    if (node.tls_pin.empty()) {
        SANQUAN_TRY_ASSIGN(const Bytes text, read_ca_file(node.ca_file));
        auto roots = split_pem_certificates(text);
        if (!roots) {
            return fail(roots.error().code,
                        "CA file '" + node.ca_file + "': " + roots.error().context);
        }
        trust->roots = std::move(*roots);
    }
    return trust;
}

Connection::Connection(asio::io_context& context, NodeAddress node,
                       std::shared_ptr<ServerTrust> trust)
    : context_(context), node_(std::move(node)), trust_(std::move(trust)) {}

Connection::Request Connection::make(const HttpRequest& request) const {
    Request message(http::string_to_verb(request.method), request.target, 11);
    message.set(http::field::host, host_port(node_.host, node_.port));
    message.set(http::field::accept, "application/json, application/problem+json, */*");
    if (!request.content_type.empty()) {
        message.set(http::field::content_type, request.content_type);
    }
    for (const auto& [name, value] : request.headers) {
        message.set(name, value);
    }
    message.body() = request.body;
    message.prepare_payload();
    return message;
}

awaitable<Status> Connection::open(Deadline deadline) {
    close();
    const Deadline began = std::chrono::steady_clock::now();
    const HostPort server{node_.host, parse_whole<std::uint16_t>(node_.port).value_or(0)};
    auto ways = ServerWays::to(server, is_loopback(node_.host) ? ServerWays::Proxies::kOnlyOurOwn
                                                               : ServerWays::Proxies::kAny);
    if (!ways) {
        co_return tl::unexpected(ways.error());
    }
    for (time_lost_ = {};; time_lost_ = std::chrono::steady_clock::now() - began) {
        const WebProxy* proxy = ways->proxy();
        const HostPort first_hop = proxy != nullptr ? proxy->address : server;
        proxy_status_ = 0;
        Status status = co_await connect(first_hop, deadline + time_lost_);
        if (status && proxy != nullptr) {
            status = co_await open_tunnel(proxy->authorization);
        }
        if (status) {
            status = co_await shake_hands();
        }
        if (status) {
            ways->note_success();
            co_return status;
        }
        close();
        if (!ways->turn_after(status.error(), proxy_status_)) {
            break;
        }
    }
    Error failure = ways->failure();
    failure.code = failure.code == Code::kTimeout ? Code::kUnreachable : failure.code;
    // A proxy's administrator will ask for the address.
    if (!ways->has_choice() && proxy_status_ >= 300) {
        failure.context =
            node_.name + " (" + host_port(node_.host, node_.port) + "): " + failure.context;
    }
    co_return tl::unexpected(std::move(failure));
}

awaitable<Result<tcp::resolver::results_type>> Connection::resolve(HostPort server,
                                                                   Deadline deadline) {
    boost::system::error_code is_a_name;
    asio::ip::make_address(server.host, is_a_name);
    if (!is_a_name) {
        tcp::resolver resolver(context_);
        co_return resolver.resolve(server.host, std::to_string(server.port),
                                   tcp::resolver::numeric_host);
    }
    const auto lookup = std::make_shared<Lookup>();
    asio::steady_timer waiter(context_, deadline);
    // However this coroutine ends, the timer and its context are not touched afterwards.
    const std::shared_ptr<void> forget(nullptr, [&lookup](void*) {
        const std::lock_guard lock(lookup->mutex);
        lookup->waiter = nullptr;
    });
    lookup->waiter = &waiter;
    look_up(lookup, server);
    co_await waiter.async_wait(kWait);
    const std::lock_guard lock(lookup->mutex);
    if (lookup->error) {
        co_return tl::unexpected(network_error(node_, lookup->error, "resolving"));
    }
    co_return std::move(lookup->endpoints);
}

awaitable<Status> Connection::connect(HostPort server, Deadline deadline) {
    auto endpoints = co_await resolve(std::move(server), deadline);
    if (!endpoints) {
        co_return tl::unexpected(std::move(endpoints.error()));
    }
    stream_ = std::make_unique<Stream>(context_, trust_->context);
    auto& socket = beast::get_lowest_layer(*stream_);
    boost::system::error_code connect_error = asio::error::host_not_found;
    auto untried = static_cast<int>(endpoints->size());
    for (auto entry = endpoints->begin(); connect_error && untried > 0; ++entry, --untried) {
        // Each address gets its share of the time, so that a silent one cannot hide the next.
        const tcp::endpoint address = entry->endpoint();
        socket.close();
        socket.expires_after((deadline - std::chrono::steady_clock::now()) / untried);
        auto [error] = co_await socket.async_connect(address, kWait);
        connect_error = error;
    }
    socket.expires_at(deadline);
    if (connect_error) {
        co_return tl::unexpected(network_error(node_, connect_error, "connecting"));
    }
    boost::system::error_code ignored;
    socket.socket().set_option(tcp::no_delay(true), ignored);
    co_return Status();
}

awaitable<Status> Connection::open_tunnel(std::string authorization) {
    const std::string server = host_port(node_.host, node_.port);
    std::string request =
        "CONNECT " + server + " HTTP/1.1\r\nHost: " + server + "\r\nUser-Agent: sanquan\r\n";
    request +=
        authorization.empty() ? "\r\n" : "Proxy-Authorization: " + authorization + "\r\n\r\n";
    auto& socket = beast::get_lowest_layer(*stream_);
    auto [write_error, written] = co_await asio::async_write(socket, asio::buffer(request), kWait);
    if (write_error) {
        co_return tl::unexpected(network_error(node_, write_error, "asking the proxy"));
    }
    // SECURITY: a buffer of its own, so that nothing which the proxy appends can pass for the node's answer.
    beast::flat_buffer untrusted;
    http::response_parser<http::string_body> parser;
    parser.header_limit(kHeaderBytesMax);
    parser.skip(true);
    auto [read_error, size] = co_await http::async_read_header(socket, untrusted, parser, kWait);
    if (read_error) {
        co_return tl::unexpected(network_error(node_, read_error, "asking the proxy"));
    }
    proxy_status_ = parser.get().result_int();
    co_return proxy_status_ / 100 == 2 ? Status() : fail(Code::kUnreachable);
}

awaitable<Status> Connection::shake_hands() {
    SSL* ssl = stream_->native_handle();
    boost::system::error_code not_an_address;
    asio::ip::make_address(node_.host, not_an_address);
    if (not_an_address) {  // RFC 6066, 3: server names only, never addresses
        SSL_ctrl(ssl, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, node_.host.data());
    }
    auto [error] = co_await stream_->async_handshake(asio::ssl::stream_base::client, kWait);
    if (error) {
        Error failure = network_error(node_, error, "TLS handshake");
        if (error.category() == asio::error::get_ssl_category()) {
            // A server whose key's device is away sends this alert, and it may well be the right one.
            const bool cannot_sign = ERR_GET_REASON(static_cast<unsigned long>(error.value())) ==
                                     SSL_R_TLSV1_ALERT_INTERNAL_ERROR;
            failure.code = cannot_sign ? Code::kUnreachable : Code::kWrongServer;
            failure.context += cannot_sign ? "; if its TLS key is in a device, check that" : "";
        }
        co_return tl::unexpected(std::move(failure));
    }
    co_return check_server(node_, *trust_, ssl);
}

awaitable<Result<HttpResponse>> Connection::exchange(Request request, Deadline deadline) {
    beast::get_lowest_layer(*stream_).expires_at(deadline);
    auto [write_error, written] = co_await http::async_write(*stream_, request, kWait);
    if (write_error) {
        close();
        co_return tl::unexpected(network_error(node_, write_error, "sending"));
    }
    co_return co_await receive(deadline, request.method() == http::verb::head);
}

awaitable<Status> Connection::send_all(std::vector<Request> requests, Deadline deadline) {
    std::ostringstream text;
    for (const Request& request : requests) {
        text << request;
    }
    const std::string bytes = text.str();
    beast::get_lowest_layer(*stream_).expires_at(deadline);
    auto [error, written] = co_await asio::async_write(*stream_, asio::buffer(bytes), kWait);
    if (error) {
        close();
        co_return tl::unexpected(network_error(node_, error, "sending"));
    }
    co_return Status();
}

awaitable<Result<HttpResponse>> Connection::receive(Deadline deadline, bool is_head) {
    const auto allowed = deadline - std::chrono::steady_clock::now();
    beast::get_lowest_layer(*stream_).expires_at(deadline);
    buffer_.reserve(kTlsRecordBytes);  // Beast would otherwise read 512 bytes at a time
    http::response_parser<http::string_body> parser;
    parser.body_limit(kAnswerBytesMax);
    parser.header_limit(kHeaderBytesMax);
    parser.skip(is_head);
    parser.eager(true);
    for (std::size_t credited_bytes = 0; !parser.is_done();) {
        auto [read_error, size] = co_await http::async_read_some(*stream_, buffer_, parser, kWait);
        if (read_error) {
            close();
            co_return tl::unexpected(network_error(node_, read_error, "receiving"));
        }
        // BOUND: only the body counts, which has a limit. A node that sends a byte now and then has stalled too.
        if (parser.get().body().size() >= credited_bytes + kTlsRecordBytes) {
            credited_bytes += kTlsRecordBytes;
            beast::get_lowest_layer(*stream_).expires_after(allowed);
        }
    }
    auto message = parser.release();
    HttpResponse response;
    response.status = message.result_int();
    response.content_type = std::string(message[http::field::content_type]);
    response.height = std::string(message["X-Sanquan-Height"]);
    response.state_root = std::string(message["X-Sanquan-State-Root"]);
    response.next_cursor = std::string(message["X-Sanquan-Next-Cursor"]);
    response.body = std::move(message.body());
    if (!message.keep_alive()) {
        close();
    }
    co_return response;
}

void Connection::close() {
    if (stream_ != nullptr) {
        boost::system::error_code ignored;
        beast::get_lowest_layer(*stream_).socket().close(ignored);
        stream_.reset();
    }
    buffer_.clear();
}

}  // namespace sanquan::client
