// Opens a complete copy with the released key. Memory does not depend on its size. Main thread only.
#pragma once

#include <optional>

#include "client/trade/buy/copy_file.h"
#include "ledger/proof/bad_chunk.h"

namespace sanquan::trade {

// Gives `file` its name if the copy holds the ordered content. Otherwise returns the proof that it does not.
// kCopyLost if this is not the copy that was confirmed, since no proof can be made from it.
Result<std::optional<wire::ProveBadChunk>> open_copy(const Session& session, const CopyFile& copy,
                                                     const wire::SealedOrderRecord& seal,
                                                     IncomingFile& file);

}  // namespace sanquan::trade
