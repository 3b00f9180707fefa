#include "node/service/execute_again.h"

#include <utility>
#include <vector>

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

}  // namespace sanquan::node
