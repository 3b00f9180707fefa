// Goal: `sell` names what will not work, and tries nothing unsafe. Method: scripted answers, and a server on loopback.
#include "client/trade/sell/api/route_probe.h"

#include <future>
#include <string>
#include <thread>
#include <vector>

#include "client/lib/call_protocol.h"
#include "client/support/http/loopback.h"
#include "tests/support/catch.h"

namespace sanquan::trade {
namespace {

struct ProbeWorld {
    ProbeWorld() {
        sale.api.url = "http://127.0.0.1:8000/v1";
        sale.api.routes = {{"days", "GET /days"}};
    }

    std::string kinds(const ProbeSender& send) {
        sale.findings.clear();
        probe_routes(Session(), {}, sale, send);
        std::string found;
        for (const RouteFinding& finding : sale.findings) {
            found += (found.empty() ? "" : " ") + finding.kind;
        }
        return found;
    }

    std::string kinds_after(const OriginAnswer& answer) {
        return kinds([&](const CurlRequest& request) -> Result<OriginAnswer> {
            asked.push_back(request);
            if (answer.status == 0) {
                return fail(Code::kUnreachable);
            }
            return request.url.ends_with("/days/") ? OriginAnswer{200} : answer;
        });
    }

    Sale sale;
    std::vector<CurlRequest> asked;
};

TEST_CASE_METHOD(ProbeWorld, "each kind of answer gets its finding", "[probe]") {
    CHECK(kinds_after({401}) == "login");
    CHECK(kinds_after({404}) == "refused");
    CHECK(kinds_after({500}) == "failed");
    CHECK(kinds_after({302, "", "", {{"Location", "/login"}}}) == "redirect");
    CHECK(kinds_after({301, "", "", {{"Location", "https://127.0.0.1/v1/days"}}}) == "redirect");
    CHECK(kinds_after({307, "", "", {{"Location", "/v1/days/"}}}) == "works");
    CHECK(kinds_after({200, "", "", {{"Link", "<?page=2>; rel=next"}}}) == "works");
    CHECK(kinds_after({202, "", "", {{"Location", "/v1/jobs/1"}}}) == "link");
    CHECK(kinds_after({200, "text/csv", "see http://127.0.0.1:8000/"}) == "address");
    CHECK(kinds_after({200, "", "plain", {{"Content-Encoding", "gzip"}}}) == "failed");
    sale.api.allow_cut_answers = true;
    CHECK(kinds_after({.status = 200, .may_be_cut = true}) == "works");
}

TEST_CASE_METHOD(ProbeWorld, "no POST is sent and no value is invented", "[probe]") {
    sale.api.routes = {{"ask", "POST /ask"}, {"day", "GET /days/{day}"}};
    CHECK(kinds_after({}) == "untried untried unreachable");
    CHECK(asked.at(0).method == CurlRequest::Method::kHead);
    sale.guides["day"].parameter("day", "path").example = "..";
    CHECK(kinds_after({404}) == "untried example");
    sale.guides["day"].parameter("day", "path").example = "a b";
    sale.api.routes["later"] = "GET /later";
    CHECK(kinds_after({}) == "untried unreachable");
    CHECK(asked.back().url == "http://127.0.0.1:8000/v1/days/a%20b");
}

TEST_CASE_METHOD(ProbeWorld, "a mark of success decides within status 200", "[probe]") {
    const auto after = [&](const char* body) {
        return kinds_after({200, "application/json", body});
    };
    CHECK(after(R"({"code": 500})") == "unmarked");
    sale.api.success = {{"*", "result.code=0, 200"}};
    CHECK(after(R"({"result": {"code": 200}})") == "works");
    CHECK(after("\xEF\xBB\xBF{\"result\": {\"code\": \"0\", \"gbk\": \"\xB3\xC9\"}}") == "works");
    CHECK(after(R"({"result": {"code": 2000}})") == "unsuccessful");
    CHECK(after(R"({"result": {"code": [200]}})") == "failed");
    CHECK(after(R"({"code": 200})") == "failed");
    CHECK(after("code,200") == "failed");
    sale.api.success["days"] = "none";
    CHECK(after("code,200") == "works");
    for (const char* mark : {"code", "code=", "=0", "code==0", "code!=0", "$.code=0"}) {
        CHECK_FALSE(seller::SuccessMark::parse(mark));
    }
}

TEST_CASE_METHOD(ProbeWorld, "the example answer keeps no text or number", "[probe]") {
    kinds_after({200, "",
                 R"({"ok": true, "rows": [{"a": "x"}, {"a": "y", "b": 7}], "13800138000": null})"});
    CHECK(sale.probed_answers.at("days") ==
          R"({"ok": true, "rows": [{"a": "***", "b": ***} ×2], "***": null})");
    kinds_after({200, "text/csv", "x,7"});
    CHECK(sale.probed_answers.at("days").empty());
}

void answer_badly(LocalConnection& connection) {
    while (const auto request = connection.read()) {
        if (request->target == "/large") {
            connection.answer(200, {}, std::string(client::kCallAnswerBytesMax + 1, 'x'));
        } else if (request->target != "/silent") {
            connection.write(request->target == "/cut"
                                 ? "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nrain"
                                 : "HTTP/1.0 200 OK\r\n\r\nrain");
            return;
        }
    }
}

TEST_CASE_METHOD(ProbeWorld, "real answers are judged by their framing, size and time", "[probe]") {
    std::promise<std::uint16_t> promise;
    auto port = promise.get_future();
    std::thread([listening = std::move(promise)]() mutable {
        return serve_loopback(
            0, [&](std::uint16_t chosen) { listening.set_value(chosen); }, answer_badly, 4);
    }).detach();
    sale.api.url = "http://127.0.0.1:" + std::to_string(port.get());
    sale.api.routes = {{"a", "GET /cut"}, {"b", "GET /large"}, {"c", "GET /unsized"}};
    CHECK(kinds(send_probe) == "failed large no-length");
    sale.api.routes = {{"a", "GET /silent"}};
    sale.api.timeout = "2s";
    CHECK(kinds(send_probe) == "slow");
}

}  // namespace
}  // namespace sanquan::trade
