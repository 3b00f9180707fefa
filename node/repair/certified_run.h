// Chooses the next blocks of the ledger among what the sources offer. A block and its certificate may come from different ones.
#pragma once

#include "ledger/model/block.h"
#include "node/repair/source.h"

namespace sanquan::node {

struct RunStart {
    Height height;
    BlockDigest parent;
    ValidatorSet validators;  // of that height
};

struct CertifiedRun {
    std::vector<SharedBlock> blocks;
    // Of the last block. That of a restart has no signatures, and verify_data() judges it.
    // It is empty if no source has one; the blocks then go as far as they follow each other.
    Bytes certificate;
};

CertifiedRun find_certified_run(const Chain& chain, const RepairSources& sources,
                                const RunStart& start);

// As above, but it reads every source, so that the run ends at the earliest certificate.
CertifiedRun find_shortest_run(const Chain& chain, const RepairSources& sources,
                               const RunStart& start);

}  // namespace sanquan::node
