#include "node/gateway/gateway.h"

#include <pthread.h>

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <chrono>
#include <exception>
#include <thread>
#include <vector>

#include "ledger/crypto/tls_certificate.h"
#include "ledger/crypto/x509_chain.h"
#include "ledger/crypto/x509_profile.h"
#include "node/base/listen_advice.h"
#include "node/base/wall_clock.h"
#include "node/gateway/http/access_log.h"
#include "node/gateway/http/event_stream.h"
#include "node/gateway/http/session.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/block_event.h"
#include "node/net/await.h"
#include "node/net/handler_loop.h"
#include "node/net/tls.h"

namespace sanquan::node {
namespace {

namespace asio = boost::asio;
using asio::ip::tcp;

// Certificates of clients are judged by their registered key after the handshake, unless a CA is
// configured. SECURITY: in place of OpenSSL's look at the chain, which can cost most of a second.
int accept_any_certificate(X509_STORE_CTX* /*store*/, void* /*unused*/) { return 1; }

// Whether a path leads from the client's certificate to one of the configured roots, by our own profile
// (docs/reference/configuration.md) in place of the library's rules.
int judge_client_certificate(X509_STORE_CTX* store, void* roots) {
    X509Question question;
    question.chain =
        pem_chain(X509_STORE_CTX_get0_cert(store), X509_STORE_CTX_get0_untrusted(store));
    question.roots = *static_cast<const std::vector<Bytes>*>(roots);
    question.time_seconds = static_cast<std::int64_t>(wall_clock().value / 1000);
    question.purpose = X509Purpose::kClient;
    const bool accepted = verify_x509_path(question).has_value();
    X509_STORE_CTX_set_error(store, accepted ? X509_V_OK : X509_V_ERR_CERT_REJECTED);
    return accepted ? 1 : 0;
}

// `client_roots` is filled and must outlive the context.
Status configure_tls(asio::ssl::context& context, const GatewayConfig& config,
                     std::vector<Bytes>& client_roots) {
    SSL_CTX* native = context.native_handle();
    if (SSL_CTX_set_min_proto_version(native, TLS1_3_VERSION) != 1 ||
        SSL_CTX_set_num_tickets(native, 0) != 1) {
        return fail(Code::kInternal, "this OpenSSL build does not support TLS 1.3");
    }
    SSL_CTX_set1_groups_list(native, kTlsKeyExchanges);
    boost::system::error_code error;
    context.use_certificate_chain(asio::buffer(config.certificate_pem), error);
    if (error) {
        return fail(Code::kKeyInvalid, "client port: " + error.message());
    }
    SANQUAN_TRY(use_tls_key(context, config.key));
    if (config.client_ca_pem.empty()) {
        SSL_CTX_set_cert_verify_callback(native, &accept_any_certificate, nullptr);
        SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
        return {};
    }
    auto roots = split_pem_certificates(config.client_ca_pem);
    if (!roots) {
        return fail(Code::kBadConfig, "client_ca: " + roots.error().context);
    }
    client_roots = std::move(*roots);
    SSL_CTX_set_cert_verify_callback(native, &judge_client_certificate, &client_roots);
    SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
    return {};
}

// What a stop leaves to answers that are on their way.
constexpr auto kLastAnswers = std::chrono::seconds(1);
constexpr auto kLastAlerts = std::chrono::milliseconds(250);

// How a coroutine ends: what it throws goes on to run_handlers(), which tells it in the log.
void rethrow(const std::exception_ptr& thrown) {
    if (thrown) {
        std::rethrow_exception(thrown);
    }
}

// After a failed accept, most likely for want of descriptors: others may give theirs back meanwhile.
constexpr auto kAcceptPause = std::chrono::milliseconds(100);
constexpr auto kAccessLogTick = std::chrono::seconds(10);

}  // namespace

struct Gateway::Parts {
    Parts(GatewayConfig settings, LedgerService& service)
        : config(std::move(settings)),
          ledger(service),
          gate({config.limits.connections_max, config.limits.connections_per_address_max,
                config.limits.event_streams_per_address_max,
                config.limits.anonymous_requests_per_second, config.limits.anonymous_burst,
                std::max<std::size_t>(config.limits.connections_max / 4, 1),
                config.limits.body_bytes_max}),
          context(static_cast<int>(config.threads)),
          acceptor(context) {}

    GatewayConfig config;
    LedgerService& ledger;
    AdmissionGate gate;
    AccessLog access_log{config.access_log};
    std::vector<Bytes> client_roots;  // before the context, whose handshakes read it
    asio::ssl::context tls{asio::ssl::context::tls_server};
    std::unique_ptr<Router> router;
    std::shared_ptr<SessionShared> shared;
    asio::io_context context;
    tcp::acceptor acceptor;
    std::vector<std::thread> threads;

    Status listen() {
        boost::system::error_code error;
        const auto address = asio::ip::make_address(config.host, error);
        if (error) {
            return fail(Code::kBadConfig,
                        "client.listen: '" + config.host + "' is not an IP address");
        }
        const tcp::endpoint endpoint(address, config.port);
        acceptor.open(endpoint.protocol(), error);
        if (!error) {
            acceptor.set_option(tcp::acceptor::reuse_address(true), error);
        }
        if (!error) {
            acceptor.bind(endpoint, error);
        }
        if (!error) {
            acceptor.listen(asio::socket_base::max_listen_connections, error);
        }
        if (error) {
            return fail(Code::kAddressInUse,
                        "client.listen " + config.host + ":" + std::to_string(config.port) + ": " +
                            error.message() + "; " + listen_advice(error, config.port));
        }
        return {};
    }

    asio::awaitable<void> tick_access_log() {
        while (acceptor.is_open()) {
            asio::steady_timer pause(context, kAccessLogTick);
            co_await pause.async_wait(kWait);
            access_log.tick(wall_clock());
        }
    }

    asio::awaitable<void> accept_clients() {
        while (acceptor.is_open()) {
            auto [error, socket] =
                co_await acceptor.async_accept(asio::make_strand(context), kWait);
            if (error == asio::error::operation_aborted) {
                co_return;
            }
            if (error) {
                asio::steady_timer pause(context, kAcceptPause);
                co_await pause.async_wait(kWait);
                continue;
            }
            auto executor = socket.get_executor();
            asio::co_spawn(executor, serve(shared, std::move(socket)), rethrow);
        }
    }
};

Gateway::Gateway(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

Result<std::unique_ptr<Gateway>> Gateway::start(GatewayConfig config, LedgerService& ledger) {
    auto parts = std::make_unique<Parts>(std::move(config), ledger);
    SANQUAN_TRY(configure_tls(parts->tls, parts->config, parts->client_roots));
    SANQUAN_TRY_ASSIGN(parts->router, make_router(ledger, parts->gate, parts->config));
    SANQUAN_TRY(parts->listen());
    parts->shared = std::make_shared<SessionShared>(
        SessionShared{*parts->router, ledger, parts->gate, parts->config.limits, parts->tls,
                      std::make_shared<EventTexts>(&block_event), parts->access_log});
    asio::co_spawn(parts->context, parts->accept_clients(), rethrow);
    asio::co_spawn(parts->context, parts->tick_access_log(), rethrow);
    for (unsigned i = 0; i < std::max(parts->config.threads, 1U); ++i) {
        parts->threads.emplace_back([context = &parts->context] {
            pthread_setname_np(pthread_self(), "gateway");
            run_handlers(*context, "client_handler_failed");
        });
    }
    return std::unique_ptr<Gateway>(new Gateway(std::move(parts)));
}

Gateway::~Gateway() { stop(); }

void Gateway::stop() {
    if (!parts_->threads.empty()) {
        parts_->shared->underway->wait_for_none(kLastAnswers);
        parts_->shared->stopping.request_stop();
        parts_->shared->unclosed->wait_for_none(kLastAlerts);
    }
    {
        const std::lock_guard lock(parts_->shared->alive->mutex);
        parts_->shared->alive->value = false;
    }
    parts_->context.stop();
    for (auto& thread : parts_->threads) {
        thread.join();
    }
    parts_->threads.clear();
}

std::uint16_t Gateway::port() const { return parts_->acceptor.local_endpoint().port(); }

}  // namespace sanquan::node
