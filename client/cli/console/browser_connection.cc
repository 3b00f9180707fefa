#include "client/cli/console/browser_connection.h"

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/string_body.hpp>
#include <cctype>
#include <chrono>
#include <mutex>
#include <thread>
#include <vector>

#include "client/cli/console/local_user.h"
#include "client/support/problem_document.h"
#include "ledger/base/limits.h"

namespace sanquan::cli {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using asio::ip::tcp;
using SocketError = boost::system::error_code;

constexpr std::chrono::seconds kBrowserTimeout{30};

class LoopbackConnection final : public BrowserConnection {
  public:
    LoopbackConnection(asio::io_context& context, tcp::socket socket)
        : context_(context), socket_(std::move(socket)) {}

    std::optional<BrowserRequest> read() override {
        if (!keep_alive_) {
            return std::nullopt;
        }
        http::request_parser<http::string_body> parser;
        parser.header_limit(limits::kHttpHeaderBytesMax);
        parser.body_limit(limits::kHttpBodyBytesMax);
        const SocketError error =
            finish([&](auto done) { http::async_read(socket_, buffer_, parser, done); });
        auto& message = parser.get();
        keep_alive_ = !error && message.keep_alive();
        head_only_ = message.method() == http::verb::head;
        chinese_ = message[http::field::accept_language].starts_with("zh");
        if (error == http::error::body_limit || error == http::error::header_limit) {
            refuse(error == http::error::body_limit ? 413 : 431, {Code::kTooLong, error.message()});
        } else if (error && parser.got_some()) {
            refuse(400, {Code::kBadRequest, error.message()});
        }
        if (error) {
            return std::nullopt;
        }
        BrowserRequest request{
            message.method_string(), message.target(), {}, std::move(message.body())};
        for (const auto& field : message) {
            std::string name = field.name_string();
            std::transform(name.begin(), name.end(), name.begin(), [](unsigned char letter) {
                return static_cast<char>(std::tolower(letter));
            });
            std::string& value = request.headers[name];
            value.append(value.empty() ? "" : ", ")
                .append(field.value().data(), field.value().size());
        }
        return request;
    }

    void answer(unsigned status, HeaderMap headers, std::optional<std::string_view> body) override {
        keep_alive_ = keep_alive_ && body.has_value();
        // SECURITY: the default policy keeps a lying node from running a page in the console's origin.
        headers.insert({{"Content-Security-Policy", "default-src 'none'; sandbox allow-downloads"},
                        {"X-Content-Type-Options", "nosniff"},
                        {"Referrer-Policy", "no-referrer"},
                        {"Cache-Control", "no-store"},
                        {"Content-Length", body && !head_only_ ? std::to_string(body->size()) : ""},
                        {"Connection", keep_alive_ ? "keep-alive" : "close"}});
        const std::string reason = http::obsolete_reason(http::int_to_status(status));
        std::string head = "HTTP/1.1 ";
        head.append(std::to_string(status)).append(" ").append(reason).append("\r\n");
        for (const auto& [name, value] : headers) {
            if (!value.empty()) {
                head.append(name).append(": ").append(value).append("\r\n");
            }
        }
        const std::string_view bytes = head_only_ ? std::string_view() : body.value_or("");
        const std::array<asio::const_buffer, 2> both{asio::buffer(head.append("\r\n")),
                                                     asio::buffer(bytes)};
        finish([&](auto done) { asio::async_write(socket_, both, done); });
    }

    void refuse(unsigned status, const Error& error) override {
        answer(status, {{"Content-Type", "application/problem+json"}},
               problem_document(error, status, chinese_));
    }

    bool write(std::string_view bytes) override {
        return !finish([&](auto done) { asio::async_write(socket_, asio::buffer(bytes), done); });
    }

    [[nodiscard]] bool is_own_user() const override {
        const auto end_of = [](const tcp::endpoint& end) {
            return SocketEnd{end.address().to_v4().to_uint(), end.port()};
        };
        SocketError closed;
        return is_own_connection(
            {end_of(socket_.remote_endpoint(closed)), end_of(socket_.local_endpoint(closed))});
    }

  private:
    // Runs the operation that `start` begins, and closes the socket if it takes too long.
    template <typename Start>
    SocketError finish(Start start) {
        SocketError result;
        start([&result](const SocketError& error, std::size_t) { result = error; });
        context_.restart();
        context_.run_for(kBrowserTimeout);
        if (!context_.stopped()) {
            socket_ = tcp::socket(context_);
            context_.run();
        }
        return result;
    }

    asio::io_context& context_;
    tcp::socket socket_;
    boost::beast::flat_buffer buffer_{limits::kHttpBodyBytesMax};
    bool keep_alive_ = true;
    bool head_only_ = false;
    bool chinese_ = false;
};

}  // namespace

bool names_this_machine(const BrowserRequest& request) {
    const std::string host = request.header("host");
    const std::string name = host.substr(0, host.find(':'));
    return (name == "127.0.0.1" || name == "localhost") &&
           host.find_first_not_of(":0123456789", name.size()) == std::string::npos;
}

Status serve_browsers(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                      const std::function<void(BrowserConnection&)>& on_connection,
                      std::size_t connections_max) {
    asio::io_context listening;
    tcp::acceptor acceptor(listening);
    try {
        acceptor = tcp::acceptor(listening, tcp::endpoint(asio::ip::address_v4::loopback(), port));
    } catch (const boost::system::system_error& error) {
        return fail(Code::kAddressInUse, error.code().message());
    }
    on_listening(acceptor.local_endpoint().port());
    std::mutex turn;
    const auto work = [&] {
        while (true) {
            try {
                std::unique_lock lock(turn);
                asio::io_context context(1);
                tcp::socket socket(context);
                acceptor.accept(socket);
                lock.unlock();
                socket.set_option(tcp::no_delay(true));
                LoopbackConnection connection(context, std::move(socket));
                on_connection(connection);
            } catch (const boost::system::system_error&) {
                // The process is out of descriptors until another connection ends.
                std::this_thread::sleep_for(std::chrono::seconds(1));
            }
        }
    };
    std::vector<std::jthread> workers(connections_max);
    for (auto& worker : workers) {
        worker = std::jthread(work);
    }
    return {};
}

}  // namespace sanquan::cli
