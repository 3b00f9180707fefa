#include "client/support/http/loopback.h"

#include <poll.h>

#include <chrono>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "client/support/http/connection.h"
#include "client/support/http/local_user.h"
#include "client/support/problem_document.h"
#include "ledger/base/limits.h"

namespace sanquan::inline support {
namespace {

constexpr RequestLimits kLocalLimits{.head_bytes = limits::kHttpHeaderBytesMax,
                                     .body_bytes = limits::kHttpBodyBytesMax,
                                     .timeout = std::chrono::seconds(30)};

SocketEnd end_of(const boost::asio::ip::tcp::endpoint& end) {
    return {end.address().to_v4().to_uint(), end.port()};
}

class BlockingConnection final : public LocalConnection, public HttpConnection {
  public:
    BlockingConnection(TcpSocket accepted, const boost::asio::ip::tcp::endpoint& remote)
        : HttpConnection(std::move(accepted), remote.address().to_string(), kLocalLimits),
          ends_{end_of(remote), end_of(socket().local_endpoint())} {}

    std::optional<ServerRequest> read() override {
        if (!is_kept_alive()) {
            return std::nullopt;
        }
        read_request([] {});
        if (!complete()) {
            return std::nullopt;
        }
        ServerRequest request = take_request();
        chinese_ = request.header("accept-language").starts_with("zh");
        if (refusal()) {
            refuse(refusal()->status, refusal()->error);
            return std::nullopt;
        }
        return request;
    }

    void answer(unsigned status, HeaderMap headers, std::optional<std::string_view> body) override {
        // SECURITY: the default policy keeps a relayed answer from running as a page in this server's origin.
        headers.insert({{"Content-Security-Policy", "default-src 'none'; sandbox allow-downloads"},
                        {"Referrer-Policy", "no-referrer"}});
        std::erase_if(headers, [](const auto& header) { return header.second.empty(); });
        write(make_answer(status, HeaderList(headers.begin(), headers.end()),
                          body ? std::optional(body->size()) : std::nullopt, body.value_or("")));
    }

    bool deliver(unsigned status, HeaderMap headers, std::string_view body) override {
        // A client may close its sending half and still read. One that has left answers with a reset.
        const bool had_ended = has_event(POLLRDHUP);
        answer(status, std::move(headers), body);
        return !is_closed() && !(had_ended && has_event(POLLHUP));
    }

    void refuse(unsigned status, const Error& error) override {
        answer(status, {{"Content-Type", "application/problem+json"}},
               problem_document(error, status, chinese_));
    }

    bool write(std::string_view bytes) override {
        send(bytes, kLocalLimits.timeout, [] {});
        return complete();
    }

    [[nodiscard]] bool is_own_user() const override { return is_own_connection(ends_); }

  private:
    bool has_event(short event) {
        pollfd watched{socket().native_handle(), event, 0};
        return ::poll(&watched, 1, 0) > 0;
    }

    // Runs the operation that has begun; false if it fails or takes too long.
    bool complete() {
        boost::asio::io_context& context = socket().get_executor().context();
        context.restart();
        do {
            context.run_until(deadline());
        } while (!context.stopped() && std::chrono::steady_clock::now() < deadline());
        if (!context.stopped()) {
            close({});
            context.run();
        }
        return !is_closed();
    }

    SocketEnds ends_;
    bool chinese_ = false;
};

}  // namespace

bool names_this_machine(const ServerRequest& request) {
    const std::string& host = request.header("host");
    const std::string name = host.substr(0, host.find(':'));
    return (name == "127.0.0.1" || name == "localhost") &&
           host.find_first_not_of(":0123456789", name.size()) == std::string::npos;
}

Status serve_loopback(std::uint16_t port, const std::function<void(std::uint16_t)>& on_listening,
                      const std::function<void(LocalConnection&)>& on_connection,
                      std::size_t connections_max) {
    boost::asio::io_context listening;
    SANQUAN_TRY_ASSIGN(TcpAcceptor acceptor, open_acceptor(listening, {"127.0.0.1", port}));
    on_listening(acceptor.local_endpoint().port());
    std::mutex turn;
    const auto work = [&] {
        while (true) {
            try {
                std::unique_lock lock(turn);
                boost::asio::io_context context(1);
                TcpSocket socket(context.get_executor());
                boost::asio::ip::tcp::endpoint remote;
                acceptor.accept(socket, remote);
                lock.unlock();
                on_connection(*std::make_shared<BlockingConnection>(std::move(socket), remote));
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

}  // namespace sanquan::inline support
