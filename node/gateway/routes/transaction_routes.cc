// Submitting and looking up transactions.
#include <boost/json/object.hpp>
#include <charconv>

#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/transaction.h"
#include "node/base/log.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/history_entry.h"
#include "node/gateway/views/receipt_json.h"
#include "node/gateway/views/transaction_view.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

constexpr std::chrono::milliseconds kWaitDefault{10'000};

Result<Bytes> read_signed_transaction(Call& call) {
    if (is_media_type(call.content_type, "application/x-protobuf")) {
        return std::move(call.body);
    }
    if (!is_media_type(call.content_type, "application/json")) {
        return fail(Code::kUnsupportedMediaType, "Content-Type: " + call.content_type);
    }
    SANQUAN_TRY_ASSIGN(const auto document, parse_strict_json(call.body));
    wire::SignedTransaction transaction;
    SANQUAN_TRY(from_json(document, transaction));
    return encode(transaction);
}

Result<WaitFor> read_wait(const Call& call) {
    const auto wait = call.parameter("wait").value_or("admitted");
    if (wait == "admitted") {
        return WaitFor::kAdmitted;
    }
    if (wait == "final") {
        return WaitFor::kFinal;
    }
    if (wait == "sealed") {
        return WaitFor::kSealed;
    }
    return fail(Code::kBadRequest, "wait must be admitted, final or sealed");
}

Result<std::chrono::milliseconds> read_timeout(const Call& call, std::chrono::milliseconds max) {
    const auto text = call.parameter("timeout_ms");
    if (!text) {
        return kWaitDefault;
    }
    std::uint32_t value = 0;
    const char* end = text->data() + text->size();
    const auto [stop, error] = std::from_chars(text->data(), end, value);
    if (error != std::errc() || stop != end || std::chrono::milliseconds(value) > max) {
        return fail(Code::kBadRequest,
                    "timeout_ms must be a whole number up to " + std::to_string(max.count()));
    }
    return std::chrono::milliseconds(value);
}

// The id of the transaction in `raw`, when it can be read at all: told with every refusal, so that
// it can be looked up.
std::optional<TransactionId> readable_id(const Bytes& raw, const Chain& chain) {
    wire::SignedTransaction envelope;
    if (raw.size() > limits::kTransactionBytesMax || !envelope.ParseFromString(raw)) {
        return std::nullopt;
    }
    return transaction_id(chain, envelope.body());
}

Answer outcome_answer(Language language, const LedgerService& ledger,
                      const TransactionOutcome& outcome) {
    auto body = outcome_json(outcome, /*in_full=*/true);
    if (!body) {
        return problem(body.error(), language);
    }
    Answer answer = json_answer(stamp_of(ledger.state()), std::move(*body),
                                outcome.receipt == nullptr ? 202 : 200);
    answer.charge = outcome.duplicate;
    return answer;
}

// What did not enter the pool costs a token, but for a pool that is full, which is not the sender's doing.
Answer refusal_answer(Language language, const Error& error,
                      const std::optional<TransactionId>& id) {
    json::object more;
    if (id) {
        more["transaction_id"] = id->hex();
    }
    Answer answer = problem(error, language, std::move(more));
    answer.charge = error.code != Code::kPoolFull && error.code != Code::kTimeout &&
                    error.code != Code::kStopping;
    return answer;
}

void submit(const RouteContextPtr& context, Call call, const Reply& reply) {
    auto raw = read_signed_transaction(call);
    const auto id = raw ? readable_id(*raw, context->ledger.chain()) : std::nullopt;
    if (id) {
        log_step(1, *id, Height{}, View{});  // built by the client, which keeps no log
    }
    const auto wait = read_wait(call);
    const auto timeout = read_timeout(call, context->limits.wait_max);
    if (!raw || !wait || !timeout) {
        const Error& error = !raw ? raw.error() : !wait ? wait.error() : timeout.error();
        reply(refusal_answer(call.language, error, std::nullopt));
        return;
    }
    if (id) {
        log_step(2, *id, Height{}, View{});
    }
    auto on_done = [context, language = call.language, reply,
                    id](Result<TransactionOutcome> outcome) {
        Answer answer;
        answer.later = [context, language, id, outcome = std::move(outcome)] {
            return outcome ? outcome_answer(language, context->ledger, *outcome)
                           : refusal_answer(language, outcome.error(), id);
        };
        reply(std::move(answer));
    };
    context->ledger.submit(std::move(*raw), *wait, *timeout, std::move(on_done));
}

// What the ledger said of the transaction in `state`, which may be older than what is known by now.
Result<TransactionOutcome> find_in(const LedgerService& ledger, const StateSnapshot& state,
                                   const TransactionId& id) {
    SANQUAN_TRY_ASSIGN(auto outcome, ledger.find_transaction(id));
    if (outcome.height > state.height) {
        outcome = TransactionOutcome{};
        outcome.id = id;
    }
    outcome.sealed = outcome.receipt != nullptr && outcome.height < state.height;
    return outcome;
}

Result<Answer> look_up(const RouteContext& context, const Call& call, const MaybeViewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto id, parse_transaction_id(call.value("id")));
    const StateSnapshot state = context.ledger.state();
    SANQUAN_TRY_ASSIGN(const auto outcome, find_in(context.ledger, state, id));
    SANQUAN_TRY_ASSIGN(auto body, outcome_json(outcome, /*in_full=*/false));
    if (outcome.receipt == nullptr) {
        return json_answer(stamp_of(state), std::move(body));
    }
    SANQUAN_TRY_ASSIGN(const auto entry,
                       HistoryReader(context.ledger).load({outcome.height, outcome.index}));
    const TransactionView view(state, entry.transaction->body, entry.transaction->receipt, viewer);
    body["receipt"] = view.receipt();
    if (view.sees_any()) {
        body["transaction"] = view.transaction();
    }
    if (call.parameter("proof")) {
        if (!viewer) {
            return fail(Code::kAuthenticationRequired, call.path + "?proof");
        }
        SANQUAN_TRY(view.check_provable());
        SANQUAN_TRY_ASSIGN(const Bytes voucher, context.ledger.prove_receipt(id));
        body["voucher"] = to_hex(voucher);
    }
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = view.work();
    return answer;
}

}  // namespace

void add_transaction_routes(Router& router, const RouteContextPtr& context) {
    router.add(
        {"POST",
         "/v1/transactions",
         {"wait", "timeout_ms"},
         [context](Call call, const Reply& reply) { submit(context, std::move(call), reply); }});
    router.add("GET", "/v1/transactions/{id}", {"proof"},
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return look_up(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
