// Vouchers and other proofs, as the files that `sanquan verify` reads.
#include "ledger/base/limits.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/proof/voucher.h"
#include "node/gateway/access/proof_access.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/history_entry.h"
#include "node/gateway/views/history_gap.h"
#include "node/gateway/views/market/trade_prover.h"
#include "node/gateway/views/transaction_view.h"

namespace sanquan::node {
namespace {

Answer attachment(Bytes file, std::string_view content_type) {
    Answer answer;
    answer.content_type = std::string(content_type);
    answer.body = std::move(file);
    return answer;
}

// With the state that the voucher speaks of: after its first block, whose result the next header certifies.
Answer voucher_answer(Bytes file) {
    Answer answer = attachment(std::move(file), "application/vnd.sanquan.voucher");
    const auto voucher = decode<wire::Voucher>(answer.body, kVoucherBytesMax);
    if (voucher && voucher->headers_size() >= 2) {
        const auto block = decode_header(voucher->headers(0));
        const auto next = decode_header(voucher->headers(1));
        if (block && next) {
            answer.headers = {{"X-Sanquan-Height", std::to_string(block->height.value)},
                              {"X-Sanquan-State-Root", next->state_root.hex()}};
        }
    }
    return answer;
}

Result<Answer> prove_receipt(const RouteContext& context, const Call& call, const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const auto id, parse_transaction_id(call.value("id")));
    SANQUAN_TRY_ASSIGN(const auto outcome, context.ledger.find_transaction(id));
    if (outcome.receipt == nullptr) {
        return fail(Code::kNotSealed,
                    "the transaction is admitted but not yet in a block; retry shortly");
    }
    SANQUAN_TRY_ASSIGN(const auto entry,
                       HistoryReader(context.ledger).load({outcome.height, outcome.index}));
    const TransactionView view(context.ledger.state(), entry.transaction->body,
                               entry.transaction->receipt, viewer);
    SANQUAN_TRY(view.check_provable());
    SANQUAN_TRY_ASSIGN(Bytes voucher, context.ledger.prove_receipt(id));
    Answer answer = voucher_answer(std::move(voucher));
    answer.work = view.work();
    return answer;
}

Result<Answer> prove_state(const RouteContext& context, const Call& call,
                           const MaybeViewer& viewer) {
    const auto key = call.parameter("key").value_or("");
    if (key.empty() || key.size() > limits::kStateKeyBytesMax) {
        return fail(Code::kBadRequest,
                    "key must be 1 to 255 bytes, such as asset/530000S0100000001S");
    }
    SANQUAN_TRY(may_read(context.ledger.state(), key, viewer));
    std::optional<Height> at;
    if (const auto text = call.parameter("at")) {
        SANQUAN_TRY_ASSIGN(at, parse_height(*text));
    }
    SANQUAN_TRY_ASSIGN(Bytes voucher, context.ledger.prove_state(key, at));
    SANQUAN_TRY(check_state_voucher(context.ledger, voucher, at, viewer));
    return voucher_answer(std::move(voucher));
}

Result<Bytes> trade_voucher(TradeProver& prover, const Call& call) {
    const std::string id = call.parameter("id").value_or("");
    const std::string reference = call.parameter("reference").value_or("");
    if (id.empty() == reference.empty()) {
        return fail(Code::kBadRequest, "give either id or reference");
    }
    if (id.empty()) {
        return prover.prove_reference(reference);
    }
    if (id.starts_with("O-")) {
        return prover.prove_order(id);
    }
    if (const auto place = journal::parse_place(id)) {
        return prover.prove_row(*place);
    }
    if (const auto transaction = parse_transaction_id(id)) {
        return prover.prove_transaction(*transaction);
    }
    return fail(
        Code::kBadRequest,
        "id must be an order, a transaction, or a row that `sanquan trades --wide` shows, such as "
        "812.0.17.0");
}

Answer prove_trade(const RouteContext& context, const Call& call, const Viewer& viewer) {
    TradeProver prover(context.ledger, context.indexes->history(), viewer);
    auto file = trade_voucher(prover, call);
    Answer answer = file ? attachment(*std::move(file), "application/vnd.sanquan.trade-voucher")
                         : read_problem(context.ledger, call, file.error());
    answer.work = prover.work();
    return answer;
}

Result<Answer> prove_consistency(const RouteContext& context, const Call& call) {
    SANQUAN_TRY_ASSIGN(const Height from, parse_height(call.parameter("from").value_or("")));
    SANQUAN_TRY_ASSIGN(const Height to, parse_height(call.parameter("to").value_or("")));
    if (to < from) {
        return fail(Code::kBadRequest, "'from' must not be greater than 'to'");
    }
    SANQUAN_TRY_ASSIGN(Bytes proof, context.ledger.prove_consistency(from, to));
    return attachment(std::move(proof), "application/vnd.sanquan.consistency");
}

Result<Answer> give_checkpoint(const RouteContext& context, const Call& call) {
    std::optional<Height> at;
    if (const auto text = call.parameter("at")) {
        SANQUAN_TRY_ASSIGN(at, parse_height(*text));
    }
    SANQUAN_TRY_ASSIGN(Bytes file, context.ledger.checkpoint(at));
    return voucher_answer(std::move(file));
}

Result<Answer> give_trust_file(const RouteContext& context) {
    SANQUAN_TRY_ASSIGN(Bytes file, context.ledger.trust_file());
    return attachment(std::move(file), "application/vnd.sanquan.trust");
}

}  // namespace

void add_proof_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kProveReceipt,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return prove_receipt(*context, call, viewer);
               }));
    router.add(api::kProveTrade,
               member_list(router, context, [context](const Call& call, const Viewer& viewer) {
                   return prove_trade(*context, call, viewer);
               }));
    router.add(api::kProveState,
               public_read(context, [context](const Call& call, const MaybeViewer& viewer) {
                   return prove_state(*context, call, viewer);
               }));
    router.add(api::kProveCheckpoint,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return give_checkpoint(*context, call);
               }));
    router.add(api::kGetTrustFile, public_read(context, [context](const Call&, const MaybeViewer&) {
                   return give_trust_file(*context);
               }));
    router.add(api::kProveConsistency,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return prove_consistency(*context, call);
               }));
}

}  // namespace sanquan::node
