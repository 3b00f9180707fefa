#include "client/support/http/origin_pool.h"

#include <sys/socket.h>

#include <boost/asio/connect.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_static_buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <optional>

#include "client/support/http/connection.h"
#include "client/support/http/system_authorities.h"

namespace sanquan::inline support {

// One request at a time. A connection that fails is not used again.
class OriginConnection : public std::enable_shared_from_this<OriginConnection> {
  public:
    OriginConnection(boost::asio::io_context& network, OriginLine& line)
        : line_(line), resolver_(network), socket_(network.get_executor()) {}

    void send(std::string request, SteadyTime deadline, OriginReply reply) {
        request_ = std::move(request);
        deadline_ = deadline;
        reply_ = std::move(reply);
        is_reused_ = socket_.is_open();
        may_repeat_ = is_reused_ && is_repeatable(request_);
        if (socket_.is_open()) {
            write();
        } else {
            resolve();
        }
    }

    // Whether the service has neither closed it nor sent something unasked. A busy connection saves that question.
    bool is_usable(const std::string& request, SteadyTime now) {
        const bool is_warm = now < idle_since_ + kSafeIdle;
        if (closed_ || (!is_repeatable(request) && (!is_warm || now < line_.wary_until))) {
            return false;
        }
        char byte = 0;
        const bool is_quiet =
            (now < idle_since_ + kTrustedIdle && is_repeatable(request)) ||
            (::recv(socket_.native_handle(), &byte, 1, MSG_PEEK | MSG_DONTWAIT) < 0 &&
             errno == EAGAIN);
        if (is_warm && !is_quiet) {
            line_.wary_until = now + kIdleTimeout;
        }
        return is_quiet;
    }

    void tick(SteadyTime now) {
        if (now > deadline_) {
            close("the service did not answer in time");
        }
    }

    [[nodiscard]] bool is_closed() const { return closed_; }

  private:
    using Tcp = boost::asio::ip::tcp;
    using Failure = boost::system::error_code;
    using Step = void (OriginConnection::*)();

    static constexpr std::size_t kHeadBytesMax = 32U << 10U;
    static constexpr std::chrono::milliseconds kTrustedIdle{5};
    // Services keep an idle connection for a second or more. The rest of that second is for the way there and back.
    static constexpr std::chrono::milliseconds kSafeIdle{250};
    static constexpr std::chrono::seconds kIdleTimeout{30};

    // The service may close a kept connection just as a request leaves. Only a GET is safe to send again.
    static bool is_repeatable(const std::string& request) { return request.starts_with("GET "); }

    auto then(Step next) {
        return [self = shared_from_this(), next](const Failure& error, const auto&... /*result*/) {
            if (error) {
                self->lose(error);
            } else if (!self->closed_) {
                std::invoke(next, *self);
            }
        };
    }

    void resolve() {
        const client::HostPort& place = line_.origin.place;
        resolver_.async_resolve(
            place.host, std::to_string(place.port), Tcp::resolver::numeric_service,
            [self = shared_from_this()](const Failure& error,
                                        const Tcp::resolver::results_type& found) {
                if (error) {
                    self->lose(error);
                } else if (!self->closed_) {
                    boost::asio::async_connect(self->socket_, found,
                                               self->then(&OriginConnection::shake_hands));
                }
            });
    }

    void shake_hands() {
        Failure ignored;
        std::ignore = socket_.set_option(Tcp::no_delay(true), ignored);
        if (!line_.tls) {
            write();
            return;
        }
        std::string host = line_.origin.place.host;
        SSL* native = tls_.emplace(socket_, *line_.tls).native_handle();
        if (client::host_kind(host) != client::HostKind::kAddress) {
            SSL_ctrl(native, SSL_CTRL_SET_TLSEXT_HOSTNAME, TLSEXT_NAMETYPE_host_name, host.data());
        }
        if (SSL_set1_host(native, host.c_str()) != 1) {
            close("the service's name cannot be checked");
            return;
        }
        tls_->async_handshake(boost::asio::ssl::stream_base::client,
                              then(&OriginConnection::write));
    }

    void write() {
        const auto bytes = boost::asio::buffer(request_);
        if (tls_) {
            boost::asio::async_write(*tls_, bytes, then(&OriginConnection::await_answer));
        } else {
            boost::asio::async_write(socket_, bytes, then(&OriginConnection::await_answer));
        }
    }

    void await_answer() {
        parser_.emplace().eager(true);
        parser_->header_limit(kHeadBytesMax);
        parser_->body_limit(line_.answer_bytes_max);
        if (input_.size() > 0) {
            boost::asio::post(socket_.get_executor(),
                              [next = then(&OriginConnection::parse)] { next(Failure()); });
        } else {
            read();
        }
    }

    void read() {
        auto received = [this, next = then(&OriginConnection::parse)](const Failure& error,
                                                                      std::size_t count) {
            input_.commit(count);
            may_repeat_ = may_repeat_ && count == 0;
            next(error);
        };
        const auto space = input_.prepare(kHeadBytesMax - input_.size());
        if (tls_) {
            tls_->async_read_some(space, std::move(received));
        } else {
            socket_.async_read_some(space, std::move(received));
        }
    }

    void parse() {
        namespace http = boost::beast::http;
        Failure error;
        input_.consume(parser_.value().put(input_.data(), error));
        if (error == http::error::body_limit) {
            close("the service's answer is larger than " +
                  std::to_string(line_.answer_bytes_max >> 20U) + " MiB");
        } else if ((error && error != http::error::need_more) || input_.size() == kHeadBytesMax) {
            close("the service's answer is not HTTP");
        } else if (!parser_->is_done()) {
            read();
        } else if (parser_->get().result_int() < 200) {
            await_answer();
        } else if (is_reused_ && parser_->get().result() == http::status::request_timeout) {
            // Some services say this as they close an idle connection (RFC 9110 section 15.5.9).
            start_afresh();
        } else {
            finish(parser_->keep_alive() && input_.size() == 0 && !may_send_stray_body());
        }
    }

    // The parser reads no body after these statuses. One that comes all the same would be taken for the next call's answer.
    [[nodiscard]] bool may_send_stray_body() const {
        namespace http = boost::beast::http;
        const auto& head = parser_.value().get();
        const auto length = head[http::field::content_length];
        return (head.result() == http::status::no_content ||
                head.result() == http::status::not_modified) &&
               ((!length.empty() && length != "0") ||
                head.count(http::field::transfer_encoding) > 0);
    }

    void start_afresh() {
        Failure ignored;
        is_reused_ = false;
        parser_.reset();
        input_.clear();
        tls_.reset();
        std::ignore = socket_.close(ignored);
        resolve();
    }

    void lose(const Failure& error) {
        if (closed_) {
            return;
        }
        if (std::exchange(may_repeat_, false)) {
            start_afresh();
        } else if (error == boost::asio::error::eof && parser_ && parser_->is_header_done() &&
                   !parser_->chunked() && !parser_->content_length()) {
            finish(/*keep=*/false);
        } else {
            if (is_reused_) {
                line_.wary_until = std::chrono::steady_clock::now() + kIdleTimeout;
            }
            close("the connection to the service failed: " + error.message());
        }
    }

    OriginAnswer take_answer() {
        using Field = boost::beast::http::field;
        // Nobody needs these, and most answers have no others.
        constexpr std::array kSkipped{Field::content_type, Field::content_length,
                                      Field::date,         Field::server,
                                      Field::connection,   Field::keep_alive};
        auto& message = parser_.value().get();
        OriginAnswer answer{message.result_int(),
                            message[Field::content_type],
                            std::move(message.body()),
                            {},
                            !parser_->is_done()};
        for (const auto& field : message) {
            if (std::ranges::count(kSkipped, field.name()) == 0) {
                append_field(answer.headers, field.name_string(), field.value());
            }
        }
        parser_.reset();
        return answer;
    }

    void finish(bool keep) {
        OriginAnswer answer = take_answer();
        const OriginReply reply = std::exchange(reply_, nullptr);
        if (keep) {
            idle_since_ = std::chrono::steady_clock::now();
            deadline_ = idle_since_ + kIdleTimeout;
            line_.idle.push_back(shared_from_this());
        } else {
            close({});
        }
        reply(std::move(answer));
    }

    void close(const std::string& reason) {
        closed_ = true;
        Failure ignored;
        std::ignore = socket_.close(ignored);
        if (const OriginReply reply = std::exchange(reply_, nullptr)) {
            reply(fail(Code::kCallFailed, reason));
        }
    }

    OriginLine& line_;
    Tcp::resolver resolver_;
    TcpSocket socket_;
    std::optional<boost::asio::ssl::stream<TcpSocket&>> tls_;
    std::string request_;
    boost::beast::flat_static_buffer<kHeadBytesMax> input_;
    std::optional<boost::beast::http::response_parser<boost::beast::http::string_body>> parser_;
    OriginReply reply_;
    SteadyTime deadline_;
    SteadyTime idle_since_;
    bool is_reused_ = false;
    bool may_repeat_ = false;
    bool closed_ = false;
};

namespace {

// Null if the authorities cannot be read.
std::shared_ptr<boost::asio::ssl::context> make_origin_tls(const std::string& ca_file) {
    auto tls = std::make_shared<boost::asio::ssl::context>(boost::asio::ssl::context::tls_client);
    SSL_CTX* native = tls->native_handle();
    SSL_CTX_set_verify(native, SSL_VERIFY_PEER, nullptr);
    const char* const file = ca_file.empty() ? system_authorities_file() : ca_file.c_str();
    const int loaded = file == nullptr ? SSL_CTX_set_default_verify_paths(native)
                                       : SSL_CTX_load_verify_file(native, file);
    return loaded == 1 && SSL_CTX_set_min_proto_version(native, TLS1_2_VERSION) == 1 ? tls
                                                                                     : nullptr;
}

}  // namespace

void OriginPool::forward(const Origin& origin, std::string request,
                         std::chrono::milliseconds timeout, OriginReply reply) {
    const auto key = std::tie(origin.is_tls, origin.place.host, origin.place.port, origin.ca_file);
    auto found = lines_.find(key);
    if (found == lines_.end()) {
        found = lines_.emplace(key, OriginLine{origin, answer_bytes_max_}).first;
    }
    OriginLine& line = found->second;
    if (origin.is_tls && !line.tls) {
        line.tls = make_origin_tls(origin.ca_file);
    }
    if (origin.is_tls && !line.tls) {
        boost::asio::post(network_, [reply = std::move(reply)] {
            reply(fail(Code::kCallFailed, "the service's ca_file cannot be read"));
        });
        return;
    }
    const auto now = std::chrono::steady_clock::now();
    while (!line.idle.empty() && !line.idle.back()->is_usable(request, now)) {
        std::erase(line.all, line.idle.back());
        line.idle.pop_back();
    }
    if (line.idle.empty()) {
        line.idle.push_back(
            line.all.emplace_back(std::make_shared<OriginConnection>(network_, line)));
    }
    const auto connection = std::move(line.idle.back());
    line.idle.pop_back();
    connection->send(std::move(request), now + timeout, std::move(reply));
}

void OriginPool::tick(SteadyTime now) {
    for (auto& [key, line] : lines_) {
        // A timeout is answered at once, which may start further calls.
        const auto connections = line.all;
        for (const auto& connection : connections) {
            connection->tick(now);
        }
        const auto is_closed = [](const auto& connection) { return connection->is_closed(); };
        std::erase_if(line.all, is_closed);
        std::erase_if(line.idle, is_closed);
    }
}

}  // namespace sanquan::inline support
