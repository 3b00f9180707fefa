// Goal: a service's document becomes routes and parameters, and gives nothing internal away. Method: small documents of each dialect.
#include <fmt/format.h>

#include <string>
#include <vector>

#include "client/support/write_file.h"
#include "client/trade/sell/api/api_sale.h"
#include "client/trade/sell/api/openapi_sale.h"
#include "client/trade/sell/api/redactor.h"
#include "client/trade/sell/sale_note.h"
#include "ledger/base/text.h"
#include "tests/support/catch.h"
#include "tests/unit/client/temporary_folder.h"
#include "tests/unit/trade/typed_options.h"

namespace sanquan::trade {
namespace {

using ApiWords = std::vector<std::string>;

struct DocumentWorld {
    // Plans a sale, and saves it as if it were registered.
    Result<Sale> sell(const std::string& document, SaleChoices choices = {{"pick", "all"}}) {
        REQUIRE(replace_file(folder.path / "api.yaml", document));
        choices.insert({{"api", "rain"},
                        {"url", "http://rain:8000"},
                        {"openapi", folder.path / "api.yaml"},
                        {"price", "1.00:CNY"}});
        Sale sale = sale_of_api(session, typed_options(choices)).value();
        sale.terms.uses = 1;
        SellingParty party;
        party.folder = folder.path;
        const auto picker = [this](const std::vector<ApiOperation>& operations) {
            for (const ApiOperation& operation : operations) {
                offered.push_back(operation.route.name + operation.obstacle);
            }
            return Result<std::string>("1");
        };
        SANQUAN_TRY(take_openapi(session, party, picker, sale));
        SANQUAN_TRY(recall_sale(session, party, {}, sale));
        SANQUAN_TRY(read_api_terms(session, party, sale));
        sale.file.asset = "A-1";
        SANQUAN_TRY(save_sales(session, party, {&sale}));
        CHECK(seller::load_route_guides(folder.path, "A-1").value() == sale.guides);
        return sale;
    }

    Session session;
    TemporaryFolder folder;
    ApiWords offered;
};

std::string document_with(const ApiWords& paths) {
    return fmt::format("openapi: 3.0.3\npaths:\n  {}: {{get: {{}}}}\n",
                       fmt::join(paths, ": {get: {}}\n  "));
}

TEST_CASE_METHOD(DocumentWorld, "routes get short names", "[openapi]") {
    REQUIRE(sell(document_with({"/cities/{id}/days", "/cities/", "/cities/{id}", "/days", "/status",
                                "/status/{jobId}", "/findByName", "/rain fall.csv", "/v1/雨量", "/",
                                "/boxes/{id}", "/days/all"}),
                 {}));
    CHECK(offered == ApiWords{"city-days", "cities", "city", "days", "status", "status-by-job-id",
                              "find-by-name", "rain-fall", "route-1", "root", "box", "days-all"});
}

TEST_CASE_METHOD(DocumentWorld, "a changed document renames nothing and sells no more",
                 "[openapi]") {
    REQUIRE(sell(document_with({"/old/days/{day}"})));
    const std::string grown = document_with({"/day", "/old/days/export", "/old/days/{day}"});
    const Sale same = sell(grown, {}).value();
    CHECK(same.options.route.text == "day=GET /old/days/{day}");
    CHECK_FALSE(same.options.route.is_stated);
    CHECK(same.api.unsold_paths == ApiWords{"/day", "/old/days/export"});
    for (const char* picks : {"2-3", "day，export", "GET /old/days/{day} /old/days/export"}) {
        CHECK(sell(grown, {{"pick", picks}}).value().options.route.text ==
              "export=GET /old/days/export\nday=GET /old/days/{day}");
    }
    CHECK_FALSE(sell(grown, {{"pick", "4"}}));
    CHECK(offered.empty());
}

TEST_CASE_METHOD(DocumentWorld, "an example is published as a caller must send it", "[openapi]") {
    const auto example = [this](const std::string& rest) {
        const Sale sale =
            sell("openapi: 3.0.3\npaths: {/a: {get: {parameters: [{name: p, in: query, " + rest +
                 "}]}}}")
                .value();
        return sale.guides.begin()->second.parameters.at(0).example;
    };
    CHECK(example("schema: {type: array}, example: [102.1, 24], explode: false") == "102.1,24");
    CHECK(example("schema: {type: array}, example: [1, 2], style: pipeDelimited") == "1|2");
    CHECK(example("schema: {type: array}, example: [1, 2]") == "1");
    CHECK(example("type: array, x-example: [1, 2]") == "1,2");
    CHECK(example("examples: {one: {value: 26532000000012345678}}") == "26532000000012345678");
    CHECK(example("schema: {type: string}, example: 1.10") == "1.10");
    CHECK(example("schema: {type: string, enum: [12e3]}, required: true") == "12e3");
    CHECK(example("content: {application/json: {example: {x: 1}}}") == R"({"x":1})");
}

TEST_CASE("a relative server keeps its path", "[openapi]") {
    const auto base = [](const std::string& url) {
        const auto document =
            parse_openapi({}, "openapi: 3.0.3\nservers: [{url: '" + url + "'}]").value();
        return path_of_url(server_urls(OpenApiNode(document)).at(0));
    };
    for (const char* url : {"v2", "./v2", "/v2", "rain.corp/v2", "rain:80/v2", "http://rain/v2"}) {
        CHECK(base(url) == "/v2");
    }
    CHECK(base("v2.1/rain") == "/v2.1/rain");
}

TEST_CASE_METHOD(DocumentWorld, "what cannot be sold has a reason", "[openapi]") {
    const std::string document = R"(openapi: 3.1.0
components: {securitySchemes: {query: {type: apiKey, in: query, name: k}, login: {type: http}}}
paths:
  x-note: {get: {}}
  /a: {get: {security: [{query: []}, {login: []}], parameters: [{name: s, in: cookie, required: true}]}, put: {}}
  /b/{rest:path}: {get: {}}
  /c: {$ref: other.yaml}
  /d: {get: {parameters: [{$ref: '#/components/none'}]}}
  /e: {get: {security: [{query: []}]}}
  /f: {get: {responses: {200: {content: {text/event-stream: {}}}}}}
  /g: {get: {requestBody: {required: true}}}
  /h: {servers: [{url: /elsewhere}], get: {}}
)";
    const Sale sale = sell(document, {}).value();
    const ApiWords reasons{"a",     "only GET", "form", "other.yaml", "#/components/none",
                           "query", "streams",  "body", "server"};
    REQUIRE(offered.size() == reasons.size());
    for (std::size_t at = 0; at < reasons.size(); ++at) {
        CHECK_THAT(offered[at], Catch::Contains(reasons[at]));
    }
    CHECK_THAT(sale.findings.at(0).sentence, Catch::Contains("Authorization"));
    CHECK_THAT(sale.findings.at(1).sentence, Catch::Contains("Cookie"));
    CHECK_THAT(sell(document, {{"pick", "PUT /a"}}).error().context, Catch::Contains("only GET"));
}

TEST_CASE_METHOD(DocumentWorld, "parameters come through references, aliases and choices",
                 "[openapi]") {
    const std::string document = R"(openapi: 3.1.0
servers: [{url: 'https://rain.corp/{v}/', variables: {v: {default: v2}}}]
x-query: &query {in: query, required: True}
components:
  schemas:
    a/b c: {type: [string, 'null'], enum: [no, 007]}
    Loop: {$ref: '#/components/schemas/Loop'}
    Tree: {required: [at, password], properties: {at: {example: 1.5}, password: {example: real}, up: {$ref: '#/components/schemas/Tree'}}}
paths:
  /days/{day}:
    parameters: [{name: day, in: path, examples: {one: {value: 2026-03-01}}}, {name: n, in: query, required: true}]
    post:
      parameters:
        - {<<: *query, name: land, schema: {$ref: '#/components/schemas/a~1b%20c'}}
        - {name: n, in: query, schema: {anyOf: [{type: 'null'}, {type: integer, minimum: 1.0, exclusiveMaximum: 9}], default: 5}}
        - {<<: *query, name: api_key, example: real, schema: {$ref: '#/components/schemas/Loop'}}
        - {name: by, in: query, style: deepObject, schema: {properties: {city: {example: a&b}}}}
        - {name: X-Tenant, in: header, example: ours}
      requestBody: {content: {text/xml: {}, application/json: {schema: {$ref: '#/components/schemas/Tree'}}}}
      responses: {200: {headers: {X-Stations: {}, X-Auth-Token: {}, Set-Cookie: {}, Link: {}}}}
)";
    Sale sale = sell(document).value();
    seller::RouteGuide& guide = sale.guides.at("day");
    CHECK(sale.api.url == "http://rain:8000/v2");
    CHECK(sale.api.answer_headers == ApiWords{"X-Stations"});
    CHECK(guide.parameters.size() == 8);
    CHECK(guide.example_call("day") == "day/2026-03-01?land=no&api_key=API_KEY&by%5Bcity%5D=a%26b");
    CHECK(guide.parameter("land", "query").values == ApiWords{"no", "007"});
    CHECK(guide.parameter("n", "query") ==
          seller::RouteParameter{"n", "query", false, "integer ≥1 <9", "", "", "5"});
    CHECK(guide.body_example == R"({"at":1.5,"password":"…"})");
    CHECK(sell(document).value().api == sale.api);
    CHECK(sell(document, {{"url", "http://rain:8000/"}}).value().api.url == "http://rain:8000/");
}

TEST_CASE_METHOD(DocumentWorld, "Swagger 2 describes typed routes, also in UTF-16", "[openapi]") {
    const std::string document =
        R"({"swagger": "2.0", "host": "rain.corp", "basePath": "/v1", "paths": {"/ask": {"post": {
        "summary": "As at rain.corp", "parameters": [{"name": "city", "in": "formData", "type": "string", "x-example": "Da li"}]}}}})";
    std::string wide = "\xFF\xFE";
    for (const char letter : document) {
        wide += {letter, '\0'};
    }
    for (const std::string& bytes : {"\xEF\xBB\xBF" + document, wide}) {
        const Sale sale = sell(bytes, {{"route", "mine=POST /v1/ask"}}).value();
        CHECK(sale.api.url == "http://rain:8000");
        CHECK(sale.options.route.text == "mine=POST /v1/ask As at …");
        CHECK(sale.guides.at("mine").body_example == "city=Da%20li");
    }
}

TEST_CASE_METHOD(DocumentWorld, "typed examples and switches outlast a new reading", "[openapi]") {
    const std::string document = document_with({"/days/{day}"});
    REQUIRE(sell(document,
                 {{"pick", "day"}, {"example", "day/3?city=Da+li"}, {"allow-cut-answers", "yes"}}));
    const Sale sale = sell(document).value();
    CHECK(sale.guides.at("day").example_call("day") == "day/3?city=Da%20li");
    CHECK(sale.api.allow_cut_answers == true);
    for (const char* wrong : {"day", "day/1/2", "day/..", "night/1", "day/1?a=%FF", "day/1 {"}) {
        CHECK_THAT(sell(document, {{"example", wrong}}).error().context,
                   Catch::Contains("'day/DAY'"));
    }
}

TEST_CASE("a broken or endless document is refused", "[openapi]") {
    const auto refusal = [](const std::string& bytes) { return parse_openapi({}, bytes).error(); };
    std::string swelling = "a0: &a0 " + std::string(10'000, 'x');
    for (int level = 1; level < 40; ++level) {
        swelling += fmt::format("\na{0}: &a{0} [*a{1}, *a{1}]", level, level - 1);
    }
    CHECK(refusal(swelling).code == Code::kTooLong);
    CHECK(refusal("a: &a [*a]").code == Code::kTooLong);
    CHECK(refusal(std::string(10'000, '[')).code == Code::kBadEncoding);
    CHECK(refusal("title: \xD3\xEA\xC1\xBF").code == Code::kBadUtf8);
    CHECK_THAT(refusal("openapi: 3.0.0\na: b: c\n").context, Catch::Contains("line 2"));
    for (const char* other : {"", "<!DOCTYPE html>", "[]", R"({"detail": "Not Found"})"}) {
        CHECK_THAT(refusal(other).context, Catch::Contains("/openapi.json"));
    }
}

TEST_CASE("public texts lose only what is internal", "[openapi]") {
    Redactor redactor;
    redactor.add_host_of("http://rain:8000/api");
    redactor.add_path("/day/{day}");
    redactor.add_path("/雨量");
    redactor.add_secrets(
        "Host: rain:8000\r\nAuthorization: Bearer s3cr3t-word\r\nX-Version: 2\r\n");
    CHECK(redactor.public_text("rain in mm/day,\n2 a day", 99) == "rain in mm/day, 2 a day");
    CHECK(redactor.public_text("See `/day/7` at RAIN:8000 or 10.0.0.7 with key=s3cr3t-word", 99) ==
          "See … at … or … with …");
    CHECK(redactor.public_text("见http://wiki/a，或 /雨量 接口", 99) == "见…，或 … 接口");
    CHECK(redactor.public_text("逐日降雨量", 14) == "逐日降…");
    CHECK(check_name(redactor.public_text("\u200B rain\u00A0\x1B ", 99)));
}

}  // namespace
}  // namespace sanquan::trade
