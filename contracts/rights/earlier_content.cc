#include "contracts/rights/earlier_content.h"

#include <algorithm>
#include <cstdint>

#include "contracts/core/records.h"
#include "contracts/rights/content_claims.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: a delivery looks back over this many processings.
constexpr std::uint32_t kProcessingsBackMax = 16;

}  // namespace

Bytes content_at(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                 TimeMs time) {
    Bytes content = asset.content();
    for (std::uint32_t back = 0; back < asset.processings(); ++back) {
        const auto processing =
            peek<wire::ProcessingRecord>(view, keys::processing(code, asset.processings() - back));
        if (!processing || processing->time_ms() <= time.value) {
            break;
        }
        if (back == kProcessingsBackMax) {
            return {};
        }
        content = processing->steps(0).input();
    }
    return content;
}

bool is_earlier_content(const ReadView& view, std::string_view code, const wire::AssetRecord& asset,
                        ByteView digest) {
    return digest != asset.content() &&
           std::ranges::any_of(holders_of(view, digest),
                               [&](const auto& holder) { return holder.asset() == code; });
}

}  // namespace sanquan::contracts
