#include "node/service/execute_again.h"

#include <utility>
#include <vector>

#include "contracts/core/versions.h"
#include "contracts/governance/restart.h"
#include "ledger/model/transaction.h"

namespace sanquan::node {

Result<contracts::BlockResult> execute_again(const Chain& chain, const Block& block,
                                             const ReadView& before) {
    std::vector<Transaction> transactions;
    for (const Bytes& bytes : block.transactions) {
        SANQUAN_TRY_ASSIGN(auto transaction, decode_transaction(bytes, chain));
        transactions.push_back(std::move(transaction));
    }
    std::vector<const Transaction*> pointers;
    pointers.reserve(transactions.size());
    for (const Transaction& transaction : transactions) {
        pointers.push_back(&transaction);
    }
    return contracts::apply_block(contracts::context_of(before, chain, block.header, pointers),
                                  pointers, before);
}

Result<std::vector<Bytes>> commit_again(const Chain& chain, const Block& block, StateStore& state) {
    const auto parent = state.head();
    const Height height = block.header.height;
    if (block.header.state_root != parent->root()) {
        return fail(Code::kStateMismatch,
                    "block " + std::to_string(height.value) + " was made on another state");
    }
    SANQUAN_TRY(contracts::check_rules_known(*parent, height));
    SANQUAN_TRY_ASSIGN(auto result, execute_again(chain, block, *parent));
    SANQUAN_TRY_ASSIGN(const auto next, state.extend(parent, height, result.writes));
    SANQUAN_TRY(state.commit(next));
    return std::move(result.receipts);
}

}  // namespace sanquan::node
