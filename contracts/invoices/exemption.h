// Whether a listing's or a seller's income is exempt from VAT. Pure.
#pragma once

#include <algorithm>

#include "contracts/core/records.h"
#include "ledger/codec/invoice.pb.h"

namespace sanquan::contracts {

// As with `vat_before`, only what was stated before `time` counts.
inline bool is_exempt_before(const ReadView& view, ByteView listing_or_party,
                             TimeMs time = TimeMs{UINT64_MAX}) {
    const auto record = peek<tables::VatExemption>(view, listing_or_party);
    const auto is_earlier = [time](std::uint64_t moment) { return moment < time.value; };
    return record && std::ranges::count_if(record->changed_ms(), is_earlier) % 2 == 1;
}

}  // namespace sanquan::contracts
