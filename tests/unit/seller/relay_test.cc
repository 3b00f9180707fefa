// Goal: a buyer reaches only the paths that are sold, and sees the service's headers and links but never its address.
// Method: the functions between buyer and service, with the description of one API and answers that are written by hand.
#include "client/seller/calls/relay.h"

#include "client/lib/call_headers.h"
#include "client/seller/apis/served_apis.h"
#include "client/seller/calls/content_coding.h"
#include "client/seller/calls/links.h"
#include "tests/support/catch.h"

namespace sanquan::seller {
namespace {

ServedApi gauge_api() {
    ApiText text;
    text.url = "http://gauge_api:8080/v2";
    text.routes = {{"gauges", "GET /gauges/"},
                   {"gauge", "GET /gauges/{id}"},
                   {"newest", "GET /gauges/newest"},
                   {"day", "GET /gauges/{id}/日/{day}.csv"},
                   {"point", "GET /at/{lat},{lon}"}};
    text.unsold_paths = {"/gauges/dump", "/gauges/{name}", "/gauges/{id}:reset", "/{a}/{b}"};
    text.answer_headers = {"X-Zone"};
    text.public_links = {"https://docs.example.org/"};
    return open_api({}, text).value();
}

struct Relay {
    ServedApi api = gauge_api();
    ServerRequest request{
        "", "GET", "", {{"X-Sanquan-Protocol", "2"}, {"X-Sanquan-Base", "http://localhost:1"}}};
    std::string target = "/v2/gauges/?page=1";

    [[nodiscard]] std::string reached(std::string_view route) const {
        client::CallText call;
        call.route = route;
        const auto path = origin_target(api, "GET", call);
        return path ? *path : std::string(text(path.error().code));
    }
    [[nodiscard]] std::string link(std::string_view given) const {
        return buyers_link(api, target, given).value_or("");
    }
    [[nodiscard]] Result<OriginAnswer> seen(OriginAnswer answer) const {
        SANQUAN_TRY(prepare_answer({api, request, read_wishes(request).value(), target}, answer));
        return answer;
    }
};

TEST_CASE_METHOD(Relay, "Path parameters stay data", "[relay]") {
    CHECK(reached("gauge/%37") == "/v2/gauges/7");
    CHECK(reached("gauge/a%20b+5%25") == "/v2/gauges/a%20b%2B5%25");
    CHECK(reached("gauge/dumper") == "/v2/gauges/dumper");
    CHECK(reached("day/%e6%bb%87/3.1") == "/v2/gauges/%E6%BB%87/%E6%97%A5/3.1.csv");
    CHECK(reached("point/25.0/102.7") == "/v2/at/25.0,102.7");
    for (const std::string value :
         {"",      ".",     "..",      "%2e%2E",     "..%20",     "..;",     "a;b",
          "a%2Fb", "a%5cb", "a/b",     "%252e%252e", "%25u002e",  "%%32%65", "a%3Fb",
          "a%23",  "a%00",  "a%0d%0a", "%c0%ae",     "%EF%BC%8F", "%20a"}) {
        CAPTURE(value);
        CHECK(reached("gauge/" + value) == "BAD_REQUEST");
        CHECK(reached("day/" + value + "/1") == "BAD_REQUEST");
    }
    for (const std::string value : {"dump", "DUMP", "%64ump", "dump.json", "newest", "7:reset"}) {
        CAPTURE(value);
        CHECK(reached("gauge/" + value) == "BAD_REQUEST");
    }
    CHECK(reached("gauge") == "BAD_REQUEST");
    CHECK(reached("gauges/7") == "CALL_ROUTE_UNKNOWN");
    for (const char* path : {"a", "/{", "/}", "/{}", "/{a}{b}", "/{a}/{a}", "/{p:path}", "/a?b"}) {
        CHECK_FALSE(client::RoutePath::parse(path));
    }
}

TEST_CASE_METHOD(Relay, "Links lead to sold routes, or are dropped", "[relay]") {
    for (const char* next :
         {"?page=2", "/v2/gauges?page=2", "../gauges/?page=2", "//[::1]:9/v2/gauges/?page=2",
          "http://gauge_api:8080/v2/gauges/?page=2", "https://www.example.org/v2/gauges/?page=2"}) {
        CHECK(link(next) == "/gauges?page=2");
    }
    CHECK(link("7/日/3.1.csv") == "/day/7/3.1");
    CHECK(with_buyers_links(api, target, R"("http://gauge_api/v2/gauges/a b?p=2")", "") ==
          R"("/gauge/a%20b?p=2")");
    CHECK_FALSE(with_buyers_links(api, target, R"("http://gauge_api/v2/gauges/a is dry")", ""));
    CHECK(link("newest") == "/newest");
    CHECK(link("https://docs.example.org/terms") == "https://docs.example.org/terms");
    for (const char* other :
         {"dump", "/gauges/7", "a%2Fb", "mailto:a@example.org", "https://example.com/v2/gauges/7",
          "?back=http%3A%2F%2Fgauge_api%3A8080"}) {
        CHECK(link(other).empty());
    }
    CHECK(target_with_other_slash("/a?b", "http://gauge_api/a/?c") == "/a/?b");
    CHECK_FALSE(target_with_other_slash("/a", "/b/"));
    CHECK(client::next_link(R"(</a>; title="x, <y>; rel=next", </b?c,d>; REL="last next")") ==
          "/b?c,d");
}

TEST_CASE_METHOD(Relay, "Headers pass only to a buyer that asks for them", "[relay]") {
    const OriginAnswer answer{200,
                              "text/csv",
                              "a",
                              {{"link", "<dump>; rel=up, <?page=2>; rel=next"},
                               {"X-Total-Count", "9"},
                               {"x-zone", "滇"},
                               {"Set-Cookie", "a=b"},
                               {"X-Backend", "b7"},
                               {"X-Page-Source", "gauge_api:8080"},
                               {"X-Next-Page", "http://10.0.0.1/v2/gauges/7"}}};
    CHECK(seen(answer).value().headers == HeaderList{{"link", "</gauges?page=2>; rel=next"},
                                                     {"X-Total-Count", "9"},
                                                     {"x-zone", "%E6%BB%87"},
                                                     {"X-Next-Page", "/gauge/7"}});
    CHECK_FALSE(seen({200, "", "", {{"ETag", std::string(13'000, 'e')}}}));
    request.headers.clear();
    CHECK(seen(answer).value().headers.empty());
}

TEST_CASE_METHOD(Relay, "A buyer adds nothing to a header that the seller has fixed", "[relay]") {
    api.fixed_headers = {"Range"};
    request.headers.insert(request.headers.end(),
                           {{"range", "0-"}, {"If-Match", "x"}, {"Cookie", "a"}});
    CHECK(origin_request({api, request, read_wishes(request).value(), "/"}, "", "") ==
          "GET / HTTP/1.1\r\nHost: gauge_api:8080\r\nIf-Match: x\r\nAccept-Encoding: "
          "identity\r\n\r\n");
}

TEST_CASE_METHOD(Relay, "Redirects and pauses pass without the service's body", "[relay]") {
    const unsigned status = GENERATE(302U, 304U, 429U, 503U);
    const OriginAnswer answer{
        status, "text/plain", "secret", {{"Location", "7"}, {"Retry-After", "9"}}};
    CHECK(seen(answer).value().body.find("secret") == std::string::npos);
    CHECK(seen({status, "", "", {{"Location", "dump"}}}).has_value() == (status == 304));
    request.headers.clear();
    CHECK_FALSE(seen(answer));
}

TEST_CASE_METHOD(Relay, "Only the links of a JSON body change, also under compression", "[relay]") {
    const std::string kept =
        R"({"n": 1.50, "path":"/v2/gauges/7", "say":"\"\\", "a":["next","/v2/gauges/7"],)";
    const std::string given =
        kept +
        R"("u":"http:\/\/gauge_api:8080\/v2\/gauges\/7","next": "/v2/gauges/?p=2","v":"http://gauge_api:8080/x"})";
    const std::string wanted =
        kept + R"("u":"http://localhost:1/gauge/7","next": "/gauges?p=2","v":"/x"})";
    const std::string coding = GENERATE("gzip", "deflate");
    OriginAnswer answer{200,
                        "application/json",
                        compress_as(coding, given).value(),
                        {{"Content-Encoding", coding}}};
    CHECK(seen(answer).value().body == wanted);
    CHECK(seen(answer).value().headers.empty());
    request.headers.emplace_back("Accept-Encoding", "br;q=0, *;q=0.5");
    CHECK(decompress(coding, seen(answer).value().body, 999).value() == wanted);
    CHECK_FALSE(seen({200, "", "x", {{"Content-Encoding", "br"}}}));
    CHECK(seen({200, "", "x", {{"Content-Encoding", "zstd"}}}));
    CHECK_FALSE(decompress(coding, answer.body, 10));
    answer.body.pop_back();
    CHECK_FALSE(seen(answer));
    for (std::size_t length = 0; length < given.size(); ++length) {
        CHECK(seen({200, "application/json", given.substr(0, length)}));
    }
}

TEST_CASE_METHOD(Relay, "An answer that may be cut needs the seller's consent", "[relay]") {
    CHECK_FALSE(seen({.status = 200, .may_be_cut = true}));
    api.allows_cut_answers = true;
    CHECK(seen({.status = 200, .may_be_cut = true}));
}

}  // namespace
}  // namespace sanquan::seller
