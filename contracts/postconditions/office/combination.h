// Information in combination 信息汇聚: datasets that are harmless one by one may reveal a secret together.
//
// Where combination.review_required is 1, a buyer and its related parties acquire only so many datasets of one sector
// or region before the secrecy authority has reviewed that. Elsewhere nothing is counted here, and only the alert in
// node/reports/alerts remains.
#pragma once

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::office {

// Every way to a dataset writes one of these three records: kStatementMissing, kSignatureRequired.
Verdict count_order(WriteSet& writes, const Written<wire::OrderRecord>& order);
Verdict count_grant(WriteSet& writes, const Written<wire::GrantRecord>& grant);
Verdict count_new_owners(WriteSet& writes, const Written<wire::AssetRecord>& asset);

// A new `combination-review` names a sector or a region: kStatementValue.
Verdict guard_combination_review(WriteSet& writes, const wire::StatementRecord& statement);

}  // namespace sanquan::contracts::office
