#include "client/lib/http_client.h"

#include <poll.h>

#include <algorithm>
#include <array>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <boost/beast/http/write.hpp>
#include <exception>
#include <optional>

#include "client/lib/connection.h"
#include "client/lib/node_lines.h"
#include "client/lib/request_observer.h"
#include "client/lib/submit_doubt.h"

namespace sanquan::client {
namespace {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = beast::http;
using asio::awaitable;

using DataHandler = std::function<bool(std::string_view)>;

constexpr std::size_t kRefusalBytesMax = 64U << 10U;

Connection::Deadline after(std::chrono::milliseconds timeout) {
    return std::chrono::steady_clock::now() + timeout;
}

// Runs one coroutine to its end on `context`, which may have other work that lasts longer.
template <typename T>
T run(asio::io_context& context, awaitable<T> task) {
    std::optional<T> result;
    context.restart();
    asio::co_spawn(context, std::move(task), [&result](const std::exception_ptr& thrown, T value) {
        if (thrown) {
            try {
                std::rethrow_exception(thrown);
            } catch (const std::exception& error) {
                result = T(fail(Code::kInternal, error.what()));
            }
        } else {
            result = std::move(value);
        }
    });
    while (!result && context.run_one() > 0) {
    }
    context.poll();  // releases what the coroutine has cancelled
    return std::move(*result);
}

}  // namespace

struct HttpClient::State {
    explicit State(NodeAddress address) : node(std::move(address)) {}
    NodeAddress node;
    asio::io_context context{1};
    std::unique_ptr<Connection> own_connection;
    Connection* connection = nullptr;  // of the request under way

    Status prepare(NodeLines* shared = nullptr) {
        if (shared != nullptr) {
            SANQUAN_TRY_ASSIGN(connection, shared->idle_connection(node));
            return {};
        }
        if (own_connection == nullptr) {
            SANQUAN_TRY_ASSIGN(auto trust, make_server_trust(node));
            own_connection = std::make_unique<Connection>(context, node, std::move(trust));
        }
        connection = own_connection.get();
        return {};
    }

    awaitable<Result<HttpResponse>> exchange(Connection::Request request,
                                             Connection::Deadline deadline,
                                             std::chrono::milliseconds connect_timeout) {
        if (connection->is_open()) {
            auto response = co_await connection->exchange(request, deadline);
            // A kept connection that the server closed meanwhile shows only when it is used.
            if (response || response.error().code != Code::kUnreachable) {
                co_return response;
            }
        }
        Status opened = co_await connection->open(std::min(deadline, after(connect_timeout)));
        if (!opened) {
            co_return tl::unexpected(std::move(opened).error());
        }
        co_return co_await connection->exchange(std::move(request),
                                                deadline + connection->time_lost());
    }

    // As exchange, but a second attempt must not hide that the first may have been admitted.
    awaitable<Result<HttpResponse>> submit(Connection::Request request,
                                           Connection::Deadline deadline,
                                           std::chrono::milliseconds connect_timeout) {
        SubmitDoubt doubt;
        if (connection->is_open() && !was_closed_by_server()) {
            auto response = co_await connection->exchange(request, deadline);
            if (response || response.error().code != Code::kUnreachable) {
                co_return response;
            }
            doubt.note(response);
        }
        connection->close();
        auto response = co_await exchange(std::move(request), deadline, connect_timeout);
        co_return doubt.settle(std::move(response));
    }

    awaitable<Result<HttpResponse>> stream(Connection::Request request,
                                           std::chrono::milliseconds idle, DataHandler on_data) {
        Status opened = co_await connection->open(after(kConnectTimeout));
        if (!opened) {
            co_return tl::unexpected(std::move(opened).error());
        }
        beast::get_lowest_layer(connection->stream()).expires_after(idle);
        auto [error, size] = co_await http::async_write(connection->stream(), request, kWait);
        Result<HttpResponse> response = fail(Code::kUnreachable);
        if (error) {
            response = tl::unexpected(network_error(node, error, "sending"));
        } else {
            response = co_await read_pieces(idle, std::move(on_data));
        }
        connection->close();
        co_return response;
    }

  private:
    // A server sends nothing between two requests, except when it closes the connection.
    [[nodiscard]] bool was_closed_by_server() const {
        pollfd idle{beast::get_lowest_layer(connection->stream()).socket().native_handle(), POLLIN,
                    0};
        return ::poll(&idle, 1, 0) != 0;
    }

    awaitable<Result<HttpResponse>> read_pieces(std::chrono::milliseconds idle,
                                                DataHandler on_data) {
        auto& stream = connection->stream();
        http::response_parser<http::buffer_body> parser;
        parser.body_limit(boost::none);
        auto [header_error, header_size] =
            co_await http::async_read_header(stream, connection->buffer(), parser, kWait);
        if (header_error) {
            co_return tl::unexpected(network_error(node, header_error, "receiving"));
        }
        HttpResponse response;
        response.status = parser.get().result_int();
        if (response.status != 200) {
            on_data = [&response](std::string_view piece) {
                response.body += piece;
                return response.body.size() < kRefusalBytesMax;
            };
        }
        std::array<char, 16'384> piece{};
        while (!parser.is_done()) {
            parser.get().body().data = piece.data();
            parser.get().body().size = piece.size();
            beast::get_lowest_layer(stream).expires_after(idle);
            auto [error, size] =
                co_await http::async_read_some(stream, connection->buffer(), parser, kWait);
            if (error && error != http::error::need_buffer) {
                co_return tl::unexpected(network_error(node, error, "receiving"));
            }
            const std::size_t filled = piece.size() - parser.get().body().size;
            if (filled > 0 && !on_data(std::string_view(piece.data(), filled))) {
                break;
            }
        }
        co_return response;
    }
};

HttpClient::HttpClient(NodeAddress node) : state_(std::make_unique<State>(std::move(node))) {}
HttpClient::HttpClient(HttpClient&&) noexcept = default;
HttpClient& HttpClient::operator=(HttpClient&&) noexcept = default;
HttpClient::~HttpClient() = default;

const NodeAddress& HttpClient::node() const { return state_->node; }

Result<HttpResponse> HttpClient::request(const HttpRequest& request,
                                         std::chrono::milliseconds timeout,
                                         std::chrono::milliseconds connect_timeout) {
    const RequestObserver observer = request_observer();
    const auto observed = observer == nullptr ? nullptr : observer(node(), request);
    NodeLines* shared = NodeLines::of_thread();
    if (shared != nullptr) {
        if (request.method != "GET") {
            shared->forget_answers();
        } else if (auto early = shared->take_answer(node(), request)) {
            return *std::move(early);
        }
    }
    SANQUAN_TRY(state_->prepare(shared));
    const auto send = is_submission(request) ? &State::submit : &State::exchange;
    return run(shared != nullptr ? shared->context() : state_->context,
               (*state_.*send)(state_->connection->make(request), after(timeout), connect_timeout));
}

Result<HttpResponse> HttpClient::stream(const HttpRequest& request, std::chrono::milliseconds idle,
                                        const DataHandler& on_data) {
    SANQUAN_TRY(state_->prepare());
    return run(state_->context, state_->stream(state_->connection->make(request), idle, on_data));
}

}  // namespace sanquan::client
