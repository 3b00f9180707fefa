// Blocks and headers.
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/json_format.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/block.h"
#include "node/gateway/http/problem.h"
#include "node/gateway/routes/route_specs.h"
#include "node/gateway/routes/routes.h"
#include "node/gateway/views/receipt_json.h"
#include "node/gateway/views/transaction_view.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

Result<json::object> header_json(const Block& block) {
    SANQUAN_TRY_ASSIGN(const auto header,
                       decode<wire::BlockHeader>(block.header_bytes, limits::kFrameBytesMax));
    json::object object = to_json(header);
    object["digest"] = block.digest.hex();
    return object;
}

Result<Height> parse_block_height(const std::string& height_text) {
    SANQUAN_TRY_ASSIGN(const Height height, parse_height(height_text));
    if (height.value == 0) {
        return fail(Code::kNotFound, "block 0 is the genesis file: /v1/genesis");
    }
    return height;
}

Result<Answer> show_header(const RouteContext& context, const Call& call) {
    SANQUAN_TRY_ASSIGN(const Height height, parse_block_height(call.value("height")));
    SANQUAN_TRY_ASSIGN(auto stored, context.ledger.bare_block(height));
    SANQUAN_TRY_ASSIGN(const auto block,
                       decode_block(std::move(stored.block), context.ledger.chain()));
    SANQUAN_TRY_ASSIGN(auto header, header_json(block));
    json::object body;
    body["header"] = std::move(header);
    body["header_bytes"] = to_hex(block.header_bytes);
    body["certificate"] = to_hex(stored.certificate);
    return json_answer(stamp_of(context.ledger.state()), std::move(body));
}

// One transaction of a block, as far as the viewer may see it.
Result<json::object> transaction_json(const StateSnapshot& state, const Bytes& raw,
                                      const Bytes& receipt_bytes, const Viewer& viewer,
                                      double& work) {
    SANQUAN_TRY_ASSIGN(const auto envelope,
                       decode<wire::SignedTransaction>(raw, limits::kTransactionBytesMax));
    SANQUAN_TRY_ASSIGN(const auto body, decode<wire::TransactionBody>(
                                            envelope.body(), limits::kTransactionBytesMax));
    SANQUAN_TRY_ASSIGN(const auto receipt, decode<wire::Receipt>(receipt_bytes, kReceiptBytesMax));
    const TransactionView view(state, body, receipt, viewer);
    work += view.work();
    json::object shown{{"receipt", view.receipt()}};
    if (view.sees_any()) {
        shown["transaction"] = view.transaction();
    }
    return shown;
}

Result<Answer> show_block(const RouteContext& context, const Call& call, const Viewer& viewer) {
    SANQUAN_TRY_ASSIGN(const Height height, parse_block_height(call.value("height")));
    SANQUAN_TRY_ASSIGN(auto stored, context.ledger.block(height));
    SANQUAN_TRY_ASSIGN(const auto block,
                       decode_block(std::move(stored.block), context.ledger.chain()));
    if (block.transactions.size() != stored.receipts.size()) {
        return fail(Code::kCorrupt, "the block's receipts and transactions differ in number");
    }
    const StateSnapshot state = context.ledger.state();
    json::array transactions;
    double work = 0;
    for (std::size_t i = 0; i < block.transactions.size(); ++i) {
        SANQUAN_TRY_ASSIGN(auto one, transaction_json(state, block.transactions[i],
                                                      stored.receipts[i], viewer, work));
        transactions.push_back(std::move(one));
    }
    SANQUAN_TRY_ASSIGN(auto header, header_json(block));
    json::object body;
    body["header"] = std::move(header);
    body["transactions"] = std::move(transactions);
    body["certificate"] = to_hex(stored.certificate);
    Answer answer = json_answer(stamp_of(state), std::move(body));
    answer.work = work;
    return answer;
}

}  // namespace

void add_block_routes(Router& router, const RouteContextPtr& context) {
    router.add(api::kGetHeader,
               public_read(context, [context](const Call& call, const MaybeViewer&) {
                   return show_header(*context, call);
               }));
    router.add(api::kGetBlock,
               member_read(context, [context](const Call& call, const Viewer& viewer) {
                   return show_block(*context, call, viewer);
               }));
}

}  // namespace sanquan::node
