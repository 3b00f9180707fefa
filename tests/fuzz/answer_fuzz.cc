// Goal: no answer of a node passes for another one: neither a refusal for success, nor a number for another code, nor an
// open outcome for a final one. Method: the input is an answer's body, with a status of success and of refusal; what was
// read must stand in the document.
#include <algorithm>

#include "client/lib/ledger_client.h"
#include "ledger/codec/strict_json.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

std::string text_in(const boost::json::object& body, std::string_view name) {
    const auto* value = body.if_contains(name);
    return value != nullptr && value->is_string() ? std::string(value->get_string())
                                                  : std::string();
}

void judge_refusal(const client::HttpResponse& response) {
    const Error error = client::problem_error(response);
    REQUIRE_THAT(error.code != Code::kOk);
    if (error.code != Code::kBadAnswer) {
        const auto document = parse_strict_json(response.body);
        REQUIRE_THAT(document && document->is_object());
        const auto* number = document->get_object().if_contains("number");
        REQUIRE_THAT(number != nullptr && number->is_int64());
        REQUIRE_THAT(number->get_int64() == static_cast<std::int64_t>(error.code));
    }
    const auto answer = client::parse_submit_answer(response);
    REQUIRE_THAT(!answer && answer.error().code == error.code);
}

void judge_answer(const client::HttpResponse& response) {
    const auto answer = client::parse_submit_answer(response);
    if (!answer) {
        REQUIRE_THAT(answer.error().code == Code::kBadAnswer);
        return;
    }
    REQUIRE_THAT(answer->id.hex() == text_in(answer->body, "id"));
    REQUIRE_THAT(answer->stage == text_in(answer->body, "stage"));
    if (answer->stage == "admitted") {
        return;
    }
    REQUIRE_THAT(answer->stage == "final" || answer->stage == "sealed");
    const std::string height = text_in(answer->body, "height");
    REQUIRE_THAT(
        std::all_of(height.begin(), height.end(), [](char c) { return c >= '0' && c <= '9'; }));
    REQUIRE_THAT(height.ends_with(std::to_string(answer->height)));
}

}  // namespace

int fuzz_answer(const std::uint8_t* data, std::size_t size) {
    client::HttpResponse response;
    response.body = fuzz::input(data, size);
    response.status = 400;
    judge_refusal(response);
    response.status = 200;
    judge_answer(response);
    return 0;
}
