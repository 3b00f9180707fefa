// Submitting and looking up transactions.
#include <boost/json/object.hpp>

#include "ledger/base/limits.h"
#include "ledger/base/number.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/strict_json.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/transaction.h"
#include "node/base/log.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/bundle.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/routes/submit_answers.h"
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
    const auto value = parse_whole<std::uint32_t>(*text);
    if (!value || std::chrono::milliseconds(*value) > max) {
        return fail(Code::kBadRequest,
                    "timeout_ms must be a whole number up to " + std::to_string(max.count()));
    }
    return std::chrono::milliseconds(*value);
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
            return submit_answer(language, json_answer(stamp_of(context->ledger.state()), {}),
                                 outcome, id);
        };
        reply(std::move(answer));
    };
    context->ledger.submit(std::move(*raw), *wait, *timeout, std::move(on_done));
}

Status submit_bundle(const RouteContextPtr& context, const Call& call, const Reply& reply) {
    SANQUAN_TRY_ASSIGN(auto transactions, read_bundle(call));
    SANQUAN_TRY_ASSIGN(const auto wait, read_wait(call));
    SANQUAN_TRY_ASSIGN(const auto timeout, read_timeout(call, context->limits.wait_max));
    for (auto& one : transactions) {
        one.id = readable_id(one.raw, context->ledger.chain());
        if (one.id) {
            log_step(1, *one.id, Height{}, View{});
            log_step(2, *one.id, Height{}, View{});
        }
    }
    submit_each(context, call, std::move(transactions), wait, timeout, reply);
    return {};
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
    router.add(api::kSubmitTransaction, [context](Call call, const Reply& reply) {
        submit(context, std::move(call), reply);
    });
    router.add(api::kSubmitBundle, [context](const Call& call, const Reply& reply) {
        if (const Status begun = submit_bundle(context, call, reply); !begun) {
            reply(refusal_answer(call.language, begun.error(), std::nullopt));
        }
    });
    router.add(api::kGetTransaction,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return look_up(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
