// Goal: a connection's deadline counts silence, and a client that expects 100 Continue gets it.
// Method: both ends run on this thread, step by step, and the test watches the deadline move.
#include <boost/asio/write.hpp>
#include <catch2/catch.hpp>

#include "client/support/http/connection.h"

namespace sanquan {
namespace {

struct WatchedConnection final : HttpConnection {
    using HttpConnection::deadline;
    using HttpConnection::HttpConnection;
    using HttpConnection::make_answer;
    using HttpConnection::read_request;
    using HttpConnection::send;
};

TEST_CASE("each progress of a body moves the deadline", "[http]") {
    constexpr std::chrono::seconds kSilence{30};
    boost::asio::io_context context;
    const auto work = boost::asio::make_work_guard(context);
    auto acceptor = open_acceptor(context, {"127.0.0.1", 0}).value();
    TcpSocket peer(context.get_executor());
    peer.connect(acceptor.local_endpoint());
    const auto server = std::make_shared<WatchedConnection>(acceptor.accept(), "",
                                                            RequestLimits{999, 9, "", kSilence});
    const auto moves_deadline = [&](std::string_view bytes) {
        const auto before = server->deadline();
        boost::asio::write(peer, boost::asio::buffer(bytes));
        context.run_one_for(kSilence);
        context.poll();
        return server->deadline() > before;
    };
    server->read_request([] {});
    CHECK_FALSE(moves_deadline("POST / HTTP/1.1\r\nContent-Length: 2\r\n"));
    REQUIRE(moves_deadline("Expect: 100-continue\r\n\r\n"));
    std::string received(99, ' ');
    received.resize(peer.read_some(boost::asio::buffer(received)));
    CHECK(received == "HTTP/1.1 100 Continue\r\n\r\n");
    CHECK(moves_deadline("a"));
    moves_deadline("b");

    server->read_request([] {});
    moves_deadline("HEAD / HTTP/1.1\r\n\r\n");
    CHECK(server->make_answer(200, {}, 2, "ok").ends_with("Content-Length: 2\r\n\r\n"));

    const std::string large(1U << 20U, 'x');
    server->send(large, kSilence, [] {});
    CHECK(moves_deadline(""));
}

}  // namespace
}  // namespace sanquan
