// An accepted transaction is the commonest answer by far, so its text is written directly: a JSON tree would cost several
// allocations for every fact. INVARIANT: the text equals that of outcome_json (submit_answers_test.cc).
#include "node/gateway/routes/submit_answers.h"

#include <google/protobuf/arena.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/codec/canonical.h"
#include "ledger/model/fact_money.h"
#include "node/base/outcome_unknown.h"
#include "node/gateway/views/receipt_json.h"

namespace sanquan::node {
namespace {

void append_json_string(std::string_view value, std::string& out) {
    const bool needs_escapes = std::ranges::any_of(value, [](char c) {
        return static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\';
    });
    if (needs_escapes) {
        out += boost::json::serialize(boost::json::value(value));
    } else {
        out += '"';
        out += value;
        out += '"';
    }
}

void append_accepted_result(const wire::OperationResult& result, std::string& out) {
    out += R"({"code":"OK","number":0,"done":true,"rule":)";
    append_json_string(result.rule(), out);
    out.append(R"(,"rule_version":)").append(std::to_string(result.rule_version()));
    out += R"(,"subject":)";
    append_json_string(result.subject(), out);
    out += R"(,"facts":[)";
    const auto named =
        std::find_if(result.facts().begin(), result.facts().end(),
                     [](const wire::Fact& fact) { return fact.name() == "currency"; });
    const std::string_view currency =
        named == result.facts().end() ? "" : std::string_view(named->value());
    for (const auto& fact : result.facts()) {
        out += out.back() == '[' ? R"({"name":)" : R"(,{"name":)";
        append_json_string(fact.name(), out);
        out += R"(,"value":)";
        append_json_string(fact.value(), out);
        if (const auto money = money_of_fact(fact.name(), fact.value(), currency);
            money && money->has_currency()) {
            out.append(R"(,"money":{"currency":")").append(money->currency);
            out.append(R"(","amount":")").append(money->amount).append(R"("})");
        }
        out += '}';
    }
    out += "]}";
}

std::string accepted_text(const TransactionOutcome& outcome, const wire::Receipt& receipt) {
    std::string out;
    out.reserve(512 + 3 * outcome.receipt->size());
    out.append(R"({"id":")").append(outcome.id.hex());
    out.append(R"(","duplicate":)").append(outcome.duplicate ? "true" : "false");
    out.append(R"(,"stage":")").append(outcome.sealed ? "sealed" : "final");
    out.append(R"(","height":")").append(std::to_string(outcome.height.value));
    out.append(R"(","index":)").append(std::to_string(outcome.index));
    out.append(R"(,"accepted":true,"operations_done":)");
    out.append(std::to_string(receipt.results_size())).append(R"(,"operations_refused":0)");
    out.append(R"(,"receipt":{"transaction_id":")").append(to_hex(receipt.transaction_id()));
    out.append(R"(","height":")").append(std::to_string(receipt.height()));
    out.append(R"(","index":)").append(std::to_string(receipt.index()));
    out.append(R"(,"code":"OK","number":0,"done":true,"results":[)");
    for (const auto& result : receipt.results()) {
        if (out.back() != '[') {
            out += ',';
        }
        append_accepted_result(result, out);
    }
    out += "]}}";
    return out;
}

Result<std::string> outcome_text(const TransactionOutcome& outcome) {
    if (outcome.receipt != nullptr) {
        google::protobuf::Arena arena;
        auto& receipt = *google::protobuf::Arena::CreateMessage<wire::Receipt>(&arena);
        SANQUAN_TRY(decode_canonical(*outcome.receipt, kReceiptBytesMax, receipt));
        if (is_accepted(receipt)) {
            return accepted_text(outcome, receipt);
        }
    }
    SANQUAN_TRY_ASSIGN(const auto tree, outcome_json(outcome, /*in_full=*/true));
    return boost::json::serialize(tree);
}

}  // namespace

Answer refusal_answer(Language language, const Error& error,
                      const std::optional<TransactionId>& id) {
    boost::json::object more;
    if (id) {
        more["transaction_id"] = id->hex();
    }
    Answer answer = problem(error, language, std::move(more));
    answer.charge = error.code != Code::kPoolFull && error.code != Code::kTimeout &&
                    error.code != Code::kStopping;
    return answer;
}

Answer submit_answer(Language language, const Answer& stamped,
                     const Result<TransactionOutcome>& outcome,
                     const std::optional<TransactionId>& id) {
    if (!outcome) {
        return refusal_answer(language, outcome.error(), id);
    }
    auto body = outcome_text(*outcome);
    if (!body) {
        return refusal_answer(language, outcome_unknown(body.error()), id);
    }
    Answer answer;
    answer.status = outcome->receipt == nullptr ? 202 : 200;
    answer.headers = stamped.headers;
    answer.body = std::move(*body);
    answer.body.back() = ',';  // joins the two objects
    answer.body.append(stamped.body, 1);
    answer.charge = outcome->duplicate;
    return answer;
}

}  // namespace sanquan::node
