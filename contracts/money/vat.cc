#include "contracts/money/vat.h"

#include "contracts/core/records.h"

namespace sanquan::contracts {

std::optional<wire::VatRate> vat_before(const ReadView& view, ByteView listing_or_party,
                                        TimeMs time) {
    const auto record = peek<tables::Vat>(view, listing_or_party);
    for (int i = record ? record->rates_size() : 0; i > 0; --i) {
        if (record->rates(i - 1).stated_ms() < time.value) {
            return record->rates(i - 1);
        }
    }
    return std::nullopt;
}

Amount vat_of(Amount price, const wire::VatRate& rate) {
    const std::uint64_t part = rate.rate_basis_points();
    const std::uint64_t whole = kBasisPointsWhole + (rate.not_included() ? 0 : part);
    // Dividing first keeps the largest price from overflowing.
    const Amount each = price.divided_by(whole);
    const Amount rest = *price.minus(*each.times(whole));
    return *each.times(part)->plus(rest.times(part)->plus(Amount(whole / 2))->divided_by(whole));
}

}  // namespace sanquan::contracts
