// ProveBadChunk 举证内容不符: the buyer of a sealed order shows that the confirmed copy does not open to the ordered content,
// and gets its money back without anybody's decision.
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/market/delivery/sealed_orders.h"
#include "contracts/market/disputes/complaint_time.h"
#include "contracts/market/market_rules.h"
#include "ledger/model/sealed_keys.h"
#include "ledger/proof/bad_chunk.h"

namespace sanquan::contracts {
namespace {

ReleasedCopy released_copy(const wire::SealedOrderRecord& seal) {
    return {*Digest::from_bytes(seal.content()),
            *MerkleRoot::from_bytes(seal.root()),
            {seal.length()},
            *AesKey::from_bytes(seal.key())};
}

// A buyer that has complained in time can still prove its case until the complaint is decided.
Verdict require_open_to_proof(const ReadView& view, const Context& context,
                              const wire::OrderRecord& order) {
    if (order.status() == wire::COMPLAINED) {
        return kPass;
    }
    SANQUAN_TRY_PASS(require_order_status(order, wire::DELIVERED));
    return require_before("acceptance_deadline", complaint_deadline(view, context, order),
                          context.time);
}

}  // namespace

Verdict ProveBadChunkContract::preflight(const Operation& /*operation*/,
                                         const Context& /*context*/) {
    return kPass;  // every size follows from the confirmed length
}

Verdict ProveBadChunkContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const auto [order, verdict] = find_order(view, stage.operation.order());
    if (verdict.refused()) {
        return verdict;
    }
    SANQUAN_TRY_PASS(require_buyer(order, stage.context));
    SANQUAN_TRY_PASS(require_sealed(view, order.id()));
    SANQUAN_TRY_PASS(require_open_to_proof(view, stage.context, order));
    const ChunkVerdict chunk =
        judge_bad_chunk(released_copy(*find_seal(view, order.id())), stage.operation);
    if (chunk == ChunkVerdict::kBad) {
        return kPass;
    }
    return refuse(chunk == ChunkVerdict::kRight ? Code::kChunkIsRight : Code::kProofInvalid,
                  {fact("chunk", stage.operation.index())});
}

Outcome ProveBadChunkContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    auto order = find_order(overlay, stage.operation.order()).record;
    wire::SealedOrderRecord seal = *find_seal(overlay, order.id());
    seal.set_proven_bad(true);
    seal.set_bad_chunk(stage.operation.index());
    store(overlay, keys::sealed_order(order.id()), seal);
    Outcome outcome = refund(overlay, std::move(order), stage.context);
    outcome.facts.push_back(fact("chunk", seal.bad_chunk()));
    return outcome;
}

}  // namespace sanquan::contracts
