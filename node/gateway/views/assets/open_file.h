// An open dataset's file as a visitor may know it: which edition, who sends it, and its lasting addresses. Any thread.
#pragma once

#include <cstdint>
#include <string>

#include "contracts/core/block_context.h"
#include "ledger/base/bytes.h"
#include "ledger/base/error.h"
#include "ledger/state/read_view.h"
#include "node/ledger_service.h"

namespace sanquan::node {

// SECURITY: of an asset that is not open, only the first two are set.
struct OpenFileFacts {
    Code code = Code::kAccessNotOpen;
    bool is_gone = false;  // it was corrected or withdrawn
    std::string seller = {};
    std::uint32_t edition = 0;
    std::uint32_t newest = 0;
    Bytes fingerprint = {};
    std::uint64_t size = 0;  // 0 if nobody stated it
    std::string name = {};
    std::string path = {};  // always leads to the newest edition
    std::string edition_path = {};
};

// Edition 0 means the newest.
OpenFileFacts find_open_file(const ReadView& view, const contracts::BlockContext& block,
                             const std::string& code, std::uint32_t edition = 0);
// The edition with this fingerprint; kWrongContent if there is none.
OpenFileFacts find_open_content(const ReadView& view, const contracts::BlockContext& block,
                                const std::string& code, ByteView content);

// The portal of the first exchange that has published one; empty if none has.
std::string network_portal(const LedgerService& ledger, const ReadView& view,
                           const contracts::BlockContext& block);
// The portal of the seller's host, or else `usual_portal`.
std::string portal_of_seller(const ReadView& view, const contracts::BlockContext& block,
                             const std::string& seller, const std::string& usual_portal);
// What stands before a path: that portal, or else the seller's service. Empty if there is neither.
std::string open_origin(const ReadView& view, const contracts::BlockContext& block,
                        const std::string& seller, const std::string& usual_portal);

}  // namespace sanquan::node
