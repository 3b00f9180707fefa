// Goal: the servers of `sanquan` keep their limits, and find the same requests however the network cuts the bytes.
// Method: any bytes pass through a pair of sockets into an HttpConnection, once whole and once in small pieces.
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <memory>
#include <string>
#include <vector>

#include "client/support/http/connection.h"
#include "client/support/http/ip_address.h"
#include "tests/fuzz/fuzz.h"

namespace {

bool is_upload(std::string_view target) { return target.starts_with("/up"); }

// Short inputs reach these limits, and all three ways of treating a body.
constexpr sanquan::RequestLimits kSmallLimits{.head_bytes = 512,
                                              .body_bytes = 64,
                                              .body_prefix = "/v",
                                              .is_streamed = is_upload,
                                              .streamed_bytes = 1'024};

struct HeardRequests {
    std::vector<std::string> requests;
    bool has_long_head = false;
};

std::string checked_request(const sanquan::ServerRequest& request) {
    static const std::array kWebServers{sanquan::parse_address_range("127.0.0.0/8").value()};
    std::string head = request.method + ' ' + request.target;
    REQUIRE_THAT(std::ranges::count(head, ' ') == 1);
    for (const auto& [name, value] : request.headers) {
        REQUIRE_THAT(!name.empty() && request.header(name) == value);
        head.append("|").append(name).append(":").append(value);
    }
    REQUIRE_THAT(head.find_first_of(std::string_view("\r\n\0", 3)) == std::string::npos);
    REQUIRE_THAT(request.body.size() <= kSmallLimits.body_bytes);
    REQUIRE_THAT(
        sanquan::parse_ip_address(
            sanquan::visitor_address(request.peer, request.header("x-forwarded-for"), kWebServers))
            .has_value());
    return head + '\n' + request.body;
}

class RecordingConnection final : public sanquan::HttpConnection {
  public:
    RecordingConnection(sanquan::TcpSocket accepted, HeardRequests& heard)
        : HttpConnection(std::move(accepted), "127.0.0.1", kSmallLimits), heard_(heard) {}

    void await_request() {
        read_request([this] { record(); });
    }

  private:
    void record() {
        if (const auto& refused = refusal()) {
            REQUIRE_THAT(!is_kept_alive());
            heard_.has_long_head = refused->status == 431;
            respond(refused->status);
            return;
        }
        heard_.requests.push_back(checked_request(take_request()));
        REQUIRE_THAT(unread_body_bytes() <= kSmallLimits.streamed_bytes);
        buffer_.resize(unread_body_bytes());
        receive_body(buffer_, [this] {
            heard_.requests.back() += buffer_;
            respond(200);
        });
    }

    void respond(unsigned status) {
        buffer_ = make_answer(status, {}, 2, "ok");
        send(buffer_, {}, [this] { is_kept_alive() ? await_request() : close({}); });
    }

    HeardRequests& heard_;
    std::string buffer_;
};

HeardRequests hear_in_pieces(std::string_view bytes, std::size_t piece_bytes) {
    std::array<int, 2> ends{};
    REQUIRE_THAT(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()) == 0);
    HeardRequests heard;
    boost::asio::io_context context(1);
    const auto connection = std::make_shared<RecordingConnection>(
        sanquan::TcpSocket(context.get_executor(), boost::asio::ip::tcp::v4(), ends[0]), heard);
    connection->await_request();
    std::array<char, 4'096> answers{};
    while (!bytes.empty() && !connection->is_closed()) {
        const auto sent =
            ::send(ends[1], bytes.data(), std::min(bytes.size(), piece_bytes), MSG_NOSIGNAL);
        REQUIRE_THAT(sent > 0);
        bytes.remove_prefix(static_cast<std::size_t>(sent));
        while (context.poll() > 0 || ::read(ends[1], answers.data(), answers.size()) > 0) {
        }
    }
    ::close(ends[1]);
    context.run();
    REQUIRE_THAT(connection->is_closed());
    return heard;
}

}  // namespace

int fuzz_connection(const std::uint8_t* data, std::size_t size) {
    const auto bytes = sanquan::fuzz::input(data, size);
    HeardRequests whole = hear_in_pieces(bytes, size);
    HeardRequests cut = hear_in_pieces(bytes, 1 + (size % 23));
    // Beast counts only the part of a head that it has not parsed yet, so one near the limit may pass or not.
    if (whole.has_long_head || cut.has_long_head) {
        whole.requests.resize(std::min(whole.requests.size(), cut.requests.size()));
        cut.requests.resize(whole.requests.size());
    }
    REQUIRE_THAT(whole.requests == cut.requests);
    return 0;
}
