// Goal: a request head means one thing or is refused. Method: what is accepted is written down again from its parts, and
// must be accepted and mean the same; what two readers could take differently must not have come through.
#include <algorithm>

#include "ledger/base/limits.h"
#include "ledger/base/text.h"
#include "node/gateway/access/viewer.h"
#include "node/gateway/http/api_types.h"
#include "node/gateway/http/request_head.h"
#include "tests/fuzz/fuzz.h"

namespace {

using sanquan::Bytes;
using sanquan::node::RequestHead;

Bytes written(const RequestHead& head) {
    Bytes text =
        head.method + " " + head.target + (head.version_1_1 ? " HTTP/1.1" : " HTTP/1.0") + "\r\n";
    for (const auto& [name, value] : head.headers) {
        text += name + ": " + value + "\r\n";
    }
    return text + "\r\n";
}

void require_unambiguous(const RequestHead& head) {
    std::size_t hosts = 0;
    for (const auto& [name, value] : head.headers) {
        hosts += name == "host" ? 1U : 0U;
        REQUIRE_THAT(!name.empty());
        REQUIRE_THAT(name.find_first_of(" \t\r\n:ABCDEFGHIJKLMNOPQRSTUVWXYZ") == std::string::npos);
        REQUIRE_THAT(value.find_first_of("\r\n") == std::string::npos);
        REQUIRE_THAT(value.find('\0') == std::string::npos);
    }
    REQUIRE_THAT(hosts == 1 || (hosts == 0 && !head.version_1_1));
    REQUIRE_THAT(!(head.chunked && head.content_length));
    REQUIRE_THAT(head.target.starts_with('/'));
    REQUIRE_THAT(head.target.find_first_of(" \t\r\n#") == std::string::npos);
    REQUIRE_THAT(head.method.find_first_of(" \t\r\n") == std::string::npos);
}

// Every byte of `text` as an escape, but the slashes of a path.
Bytes escaped(const std::string& text) {
    constexpr std::string_view kDigits = "0123456789ABCDEF";
    Bytes out;
    for (const char c : text) {
        const auto byte = static_cast<unsigned char>(c);
        if (c == '/') {
            out += c;
        } else {
            out += {'%', kDigits[byte >> 4U], kDigits[byte & 15U]};
        }
    }
    return out;
}

// Whatever its escapes say, a target has one path and one value a parameter, in clean text.
void require_one_target(const Bytes& target) {
    sanquan::node::Call call;
    if (!sanquan::node::parse_target(target, call)) {
        return;
    }
    REQUIRE_THAT(call.path.starts_with('/') &&
                 sanquan::check_free_text(call.path, target.size()).has_value());
    Bytes again = escaped(call.path);
    for (const auto& [name, value] : call.query) {
        REQUIRE_THAT(sanquan::check_free_text(name + value, target.size()).has_value());
        again +=
            (again.find('?') == Bytes::npos ? "?" : "&") + escaped(name) + "=" + escaped(value);
    }
    sanquan::node::Call same;
    REQUIRE_THAT(sanquan::node::parse_target(again, same).has_value());
    REQUIRE_THAT(same.path == call.path && same.query == call.query);
}

class EmptyView final : public sanquan::ReadView {
  public:
    [[nodiscard]] std::optional<Bytes> get(sanquan::ByteView) const override {
        return std::nullopt;
    }
};

// A ledger without keys knows nobody, whatever the request says of its sender.
void require_stranger(const RequestHead& head) {
    static const sanquan::node::StateSnapshot kState{
        {}, sanquan::TimeMs{1'700'000'000'000}, {}, std::make_shared<EmptyView>(), {}};
    sanquan::node::Call call;
    call.received = kState.time;
    call.authorization = std::string(head.header("authorization"));
    const auto viewer = sanquan::node::identify(call, sanquan::Chain{}, kState);
    REQUIRE_THAT(viewer.has_value() == call.authorization.empty());
    REQUIRE_THAT(!viewer || !viewer->has_value());
}

}  // namespace

int fuzz_request(const std::uint8_t* data, std::size_t size) {
    const auto bytes = sanquan::fuzz::input(data, size);
    if (const auto head = sanquan::node::parse_request_head(bytes)) {
        require_unambiguous(*head);
        require_one_target(head->target);
        require_stranger(*head);
        const Bytes again = written(*head);
        // Written down with a blank after each colon it may have grown past the limit.
        const auto same = sanquan::node::parse_request_head(again);
        REQUIRE_THAT(same.has_value() || again.size() > sanquan::limits::kHttpHeaderBytesMax);
        if (same) {
            REQUIRE_THAT(same->method == head->method && same->target == head->target);
            REQUIRE_THAT(same->headers == head->headers);
            REQUIRE_THAT(same->content_length == head->content_length);
            REQUIRE_THAT(same->chunked == head->chunked && same->keep_alive == head->keep_alive);
        }
    }
    if (const auto body_bytes = sanquan::node::check_http_request(bytes)) {
        // RFC 9112, 2.2: one empty line may come first.
        const auto request = bytes.substr(bytes.starts_with("\r\n") ? 2 : 0);
        const auto end = request.find("\r\n\r\n");
        REQUIRE_THAT(end != sanquan::ByteView::npos);
        REQUIRE_THAT(*body_bytes <= request.size() - end - 4);
        REQUIRE_THAT(sanquan::node::parse_request_head(request.substr(0, end + 4)).has_value());
    }
    return 0;
}
