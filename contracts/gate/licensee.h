// Decides whether the holder of a licence may use, call or download the data now. It chooses the
// matching Way of gate.h and calls may_give(). Fewer reasons can refuse a licence that was paid for
// in advance. Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "contracts/rights/grants/grant_chain.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {

struct Taking {
    enum class Kind : std::uint8_t {
        kUse,
        kCall,
        kDownload,
        kDownloadOfPaidUse,  // its fee has bought this one
    };
    Kind kind = Kind::kUse;
    std::optional<wire::Money> price = {};  // of one use or call, for one payee
    std::string purpose = {};
    Bytes content = {};  // of a download; empty for what the order delivered
};

// `chain` begins with the licence. The codes are those of may_give().
Verdict may_take(const ReadView& view, const Context& context, const std::vector<GrantLink>& chain,
                 const Taking& taking);

// Returns the digest that the order's licence covers, which is normally the delivered one. If a
// withdrawal of consent bars those bytes, a settled order covers the asset's present content.
Bytes licensed_content(const ReadView& view, const Context& context,
                       const wire::OrderRecord& order);

}  // namespace sanquan::contracts
