// Goal: a request encodes its values, asks for today's figures, and still reads an earlier node. Method: a scripted node.
#include "client/api/requests.h"

#include <boost/json/object.hpp>
#include <string>
#include <vector>

#include "tests/support/catch.h"

namespace sanquan::api {
namespace {

struct NodeThatRefuses {
    std::string word;
    Code code = Code::kBadRequest;
    std::vector<std::string> asked = {};

    Result<boost::json::object> get(const std::string& target) {
        asked.push_back(target);
        if (target.find(word) != std::string::npos) {
            return fail(code, "refused");
        }
        return boost::json::object();
    }
};

TEST_CASE("a request encodes its path and its query") {
    CHECK(GetEdition("a/{b}?", 7).grant("G&x=滇").target() ==
          "/v1/assets/a%2F%7Bb%7D%3F/editions/7?grant=G%26x%3D%E6%BB%87");
    CHECK(ListRecords("grant/").cursor("1").limit(0).cursor("2").target() ==
          "/v1/records?key=grant/&cursor=2&limit=0");
    CHECK(ListRecords("").cursor("").follow(false).target() == "/v1/records?key=");
    CHECK(with_parameter("/a", "b", "c d") == "/a?b=c%20d");
    CHECK(with_parameter("/a?b=c", "d", "e") == "/a?b=c&d=e");
    CHECK(with_parameter("/a?", "d", "e") == "/a?d=e");
}

TEST_CASE("a request asks for today's figures unless it is told otherwise") {
    CHECK(GetMarketDay().top(3).target() == "/v1/reports/market-day?top=3&net=true");
    CHECK(GetMarketDay().net(false).target() == "/v1/reports/market-day");
    CHECK(Request(GetBooksMonth::kPath).target() == "/v1/books/month?as_issued=true");
    CHECK(GetAlertCase("C").target() == "/v1/alert-cases/C?deals=true");
    CHECK(ListAlertCases().counts(false).target() == "/v1/alert-cases?counts=false&deals=true");
}

TEST_CASE("a request gives up the defaults that an earlier node refuses") {
    NodeThatRefuses node{"deals"};
    ListAlerts request;
    CHECK(request.get_json(node).has_value());
    CHECK(request.cursor("2").get_json(node).has_value());
    CHECK(request.dropped() == std::vector<std::string>{"deals"});
    CHECK(node.asked == std::vector<std::string>{"/v1/alerts?custody=true&deals=true",
                                                 "/v1/alerts?custody=true",
                                                 "/v1/alerts?cursor=2&custody=true"});
}

TEST_CASE("a request passes on the refusals that no fallback may hide") {
    NodeThatRefuses earlier{"deals"};
    CHECK_FALSE(ListAlerts().cursor("2").get_json(earlier).has_value());
    CHECK_FALSE(ListAlerts().deals(true).get_json(earlier).has_value());
    NodeThatRefuses closed{"deals", Code::kForbidden};
    CHECK(list_alerts(closed).error().code == Code::kForbidden);
    CHECK(closed.asked.size() == 1);
    CHECK(get_order(closed, "O-1").error().code == Code::kBadAnswer);
}

}  // namespace
}  // namespace sanquan::api
