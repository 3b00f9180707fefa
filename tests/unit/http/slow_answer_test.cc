// Goal: an answer may take longer than its time limit while it keeps arriving, from a node as from a seller.
// Method: a TLS server on loopback that paces one answer like a slow link, and may fall silent halfway.
#include <openssl/ssl.h>
#include <poll.h>

#include <catch2/catch.hpp>
#include <csignal>
#include <thread>

#include "client/lib/http_client.h"
#include "client/support/http/curl.h"
#include "ledger/crypto/digest.h"

namespace sanquan {
namespace {

class PacedServer {
  public:
    static constexpr int kPieces = 30;
    static constexpr std::size_t kPieceBytes = 16U << 10U;
    static constexpr std::chrono::milliseconds kPace{100};

    explicit PacedServer(int pieces) {
        std::signal(SIGPIPE, SIG_IGN);
        const std::shared_ptr<EVP_PKEY> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"),
                                            &EVP_PKEY_free);
        const std::shared_ptr<X509> certificate(X509_new(), &X509_free);
        X509_gmtime_adj(X509_getm_notBefore(certificate.get()), 0);
        X509_gmtime_adj(X509_getm_notAfter(certificate.get()), 600);
        for (X509_NAME* name :
             {X509_get_subject_name(certificate.get()), X509_get_issuer_name(certificate.get())}) {
            X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, as_octets("paced"), -1, -1, 0);
        }
        X509_set_pubkey(certificate.get(), key.get());
        X509_sign(certificate.get(), key.get(), nullptr);
        REQUIRE(SSL_CTX_use_cert_and_key(context_.get(), certificate.get(), key.get(), nullptr,
                                         1) == 1);
        unsigned char* der = nullptr;
        const auto size = static_cast<std::size_t>(i2d_PUBKEY(key.get(), &der));
        pin = hash(HashAlgorithm::kSha256, {as_view(der, size)}).view();
        OPENSSL_free(der);
        REQUIRE(BIO_do_accept(listener_.get()) == 1);
        port = static_cast<const char*>(BIO_ptr_ctrl(listener_.get(), BIO_C_GET_ACCEPT, 1));
        thread_ = std::jthread([this, pieces] { answer(pieces); });
    }

    Bytes pin;
    std::string port;

  private:
    void answer(int pieces) {
        BIO_do_accept(listener_.get());
        const std::shared_ptr<BIO> link(
            BIO_push(BIO_new_ssl(context_.get(), 0), BIO_pop(listener_.get())), &BIO_free_all);
        std::string piece(kPieceBytes, 'p');
        BIO_read(link.get(), piece.data(), kPieceBytes);
        BIO_printf(link.get(), "HTTP/1.1 200 OK\r\nContent-Length: %zu\r\n\r\n",
                   kPieces * kPieceBytes);
        pollfd leaving{static_cast<int>(BIO_ctrl(link.get(), BIO_C_GET_FD, 0, nullptr)), POLLRDHUP,
                       0};
        for (int sent = 0; sent < pieces && poll(&leaving, 1, static_cast<int>(kPace.count())) <= 0;
             ++sent) {
            BIO_write(link.get(), piece.data(), kPieceBytes);
        }
        BIO_read(link.get(), piece.data(), 1);  // until the client leaves
    }

    std::shared_ptr<SSL_CTX> context_{SSL_CTX_new(TLS_server_method()), &SSL_CTX_free};
    std::shared_ptr<BIO> listener_{BIO_new_accept("127.0.0.1:0"), &BIO_free_all};
    std::jthread thread_;
};

TEST_CASE("only silence ends a slow answer", "[slow_answer]") {
    const bool is_whole = GENERATE(true, false);
    const PacedServer server(is_whole ? PacedServer::kPieces : 1);
    const auto limit = PacedServer::kPace * (PacedServer::kPieces - 5);
    const auto check = [&](const auto& answer) {
        CHECK((answer ? Code::kOk : answer.error().code) ==
              (is_whole ? Code::kOk : Code::kTimeout));
    };
    SECTION("of a node") {
        client::HttpClient node({"paced", "127.0.0.1", server.port, to_hex(server.pin), ""});
        check(node.request({"GET", "/", "", "", {}}, limit));
    }
    SECTION("of a seller") {
        Curl curl;
        check(curl.perform({.url = "https://127.0.0.1:" + server.port,
                            .pinned_key = server.pin,
                            .silence_max = limit}));
    }
}

}  // namespace
}  // namespace sanquan
