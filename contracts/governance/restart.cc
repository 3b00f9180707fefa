#include "contracts/governance/restart.h"

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"

namespace sanquan::contracts {

const wire::RestartLedger* restart_order(std::span<const Transaction* const> transactions) {
    if (transactions.size() != 1 || transactions.front()->body.operations_size() != 1) {
        return nullptr;
    }
    const wire::Operation& only = transactions.front()->body.operations(0);
    return only.has_restart_ledger() ? &only.restart_ledger() : nullptr;
}

Status check_accepted(ByteView receipt) {
    SANQUAN_TRY_ASSIGN(const auto decoded, decode<wire::Receipt>(receipt, limits::kBlockBytesMax));
    const wire::OperationResult& result = decoded.results(0);
    if (result.code() == 0) {
        return {};
    }
    std::string facts;
    for (const auto& fact : result.facts()) {
        facts += (facts.empty() ? "" : ", ") + fact.name() + " " + fact.value();
    }
    return fail(static_cast<Code>(result.code()), facts);
}

BlockContext context_of(const ReadView& parent, const Chain& chain, const BlockHeader& header,
                        std::span<const Transaction* const> transactions) {
    return block_on(parent, chain, header.height, header.time,
                    restart_order(transactions) != nullptr);
}

}  // namespace sanquan::contracts
