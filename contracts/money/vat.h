// The VAT that a seller has stated, and its part of a price. Pure.
//
// Example: at 6%, a price of 10,000 fen includes 10,000 * 6 / 106 = 566 fen of VAT, rounded from
// 566.04. If the price does not include VAT, 600 fen come on top.
#pragma once

#include <optional>

#include "ledger/base/amount.h"
#include "ledger/base/ids.h"
#include "ledger/codec/invoice.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

constexpr std::uint32_t kVatBasisPointsMax = 5'000;

// BOUND: a hundred million amounts below 10^30 can be summed without overflow.
inline bool is_bookable(Amount amount) {
    constexpr std::uint64_t kRoot = 1'000'000'000'000'000;
    return amount.divided_by(kRoot) < Amount(kRoot);
}

// The last rate that was stated before `time`. One from the same block does not count, because no buyer could see it.
std::optional<wire::VatRate> vat_before(const ReadView& view, ByteView listing_or_party,
                                        TimeMs time);

// The VAT inside the price, or on top of it. Half a minor unit is rounded up, as on an invoice.
Amount vat_of(Amount price, const wire::VatRate& rate);

}  // namespace sanquan::contracts
