#include "contracts/rights/as_seen.h"

#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/rights/asset_records.h"
#include "ledger/model/asset_as_seen.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Digest present_as_seen(const ReadView& view, const Chain& chain, std::string_view code) {
    const auto more = load<wire::DatasetDetailsRecord>(view, keys::dataset_details(code))
                          .value_or(wire::DatasetDetailsRecord());
    return asset_as_seen(chain, load_asset(view, code),
                         load_existing<wire::DatasetRecord>(view, keys::dataset(code)).dataset(),
                         more.details().description());
}

Verdict require_as_seen(const ReadView& view, const Chain& chain, std::string_view code,
                        ByteView seen) {
    return seen.empty() || seen == present_as_seen(view, chain, code).view()
               ? kPass
               : refuse(Code::kCaseChanged, {fact("asset", code)});
}

}  // namespace sanquan::contracts
