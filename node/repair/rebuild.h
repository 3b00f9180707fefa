// Executes the sources' blocks into new stores. Receipts, indexes and the state all follow from the blocks.
#pragma once

#include "ledger/store/block_store.h"
#include "ledger/store/state_store.h"
#include "node/repair/survey.h"

namespace sanquan::node {

struct RebuildParts {
    const Genesis& genesis;
    const Survey& survey;
    std::filesystem::path target;  // receives state/ and blocks/
    StateOptions state;
    RepairProgress progress;
};

FinalizedBlock stored_genesis(const Genesis& genesis);
// Without the receipts.
Result<FinalizedBlock> stored_block(const Chain& chain, const Block& block,
                                    const Bytes& certificate);

Status begin_at_genesis(const RebuildParts& parts);

// Continues the stores up to the sources' last certified block. Returns the blocks whose nearest certificate is too far
// above them for vouchers and for catching up. kCertificateInvalid, kStateMismatch, kRulesUnknown, kIo.
Result<HeightSet> rebuild_stores(const RebuildParts& parts);

}  // namespace sanquan::node
