// RecordCollection 采集记录: the owners of live data name a batch that sellers may then deliver. It is also the
// series' next edition (collected_editions.h).
#include <algorithm>

#include "contracts/assets/edition_log.h"
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/market/delivery/collected_editions.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/content/content_verdicts.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::contracts {
namespace {

// BOUND: a feed runs for years. Older batches remain in the receipts.
constexpr int kCollectedBatchesMax = 32;

}  // namespace

Verdict RecordCollectionContract::preflight(const Operation& operation,
                                            const Context& /*context*/) {
    SANQUAN_TRY_PASS(check_digest("content", operation.content()));
    return check_edition_note(operation.edition());
}

Verdict RecordCollectionContract::check(const Preflighted<Operation>& stage, const ReadView& view) {
    const std::string& code = stage.operation.asset();
    SANQUAN_TRY_PASS(certified(view, stage.context, code));
    if (stage.operation.has_edition()) {
        return check_collected_edition(view, stage.context, stage.operation);
    }
    SANQUAN_TRY_PASS(require_owner_signatures(view, stage.context, load_asset(view, code)));
    if (!load_existing<wire::DatasetRecord>(view, keys::dataset(code)).dataset().real_time()) {
        return refuse(Code::kNotLiveData, {fact("asset", code), fact("real_time", "no")},
                      {fact("operation", "process_asset")});
    }
    // Otherwise a live asset would be another name for any banned or frozen data.
    SANQUAN_TRY_PASS(digest_not_banned(view, stage.context, stage.operation.content()));
    return check_collected_edition(view, stage.context, stage.operation);
}

Outcome RecordCollectionContract::apply(const Checked<Operation>& stage, Overlay& overlay) {
    const Operation& operation = stage.operation;
    Outcome outcome{operation.asset(), {hex_fact("content", operation.content())}};
    const bool is_batch = !describes_first_edition(overlay, operation);
    collect_edition(overlay, stage.context, operation, outcome.facts);
    if (!is_batch) {
        return outcome;
    }
    const Bytes key = keys::collection(operation.asset());
    auto record = load<wire::CollectionRecord>(overlay, key).value_or(wire::CollectionRecord());
    auto& contents = *record.mutable_contents();
    contents.erase(std::remove(contents.begin(), contents.end(), operation.content()),
                   contents.end());
    if (contents.size() >= kCollectedBatchesMax) {
        contents.erase(contents.begin());
    }
    record.add_contents(operation.content());
    store(overlay, key, record);
    return outcome;
}

}  // namespace sanquan::contracts
