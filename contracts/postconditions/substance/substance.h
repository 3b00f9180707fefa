// The guards of the substance postcondition. Each compares what somebody states with what the ledger holds.
#pragma once

#include <string_view>

#include "contracts/postconditions/write_set.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::substance {

// citations.cc. Each takes a new statement on the form that it names: kCitationUnrelated.
Verdict check_sanction(WriteSet& writes, const wire::StatementRecord& sanction);
Verdict check_task_completion(WriteSet& writes, const wire::StatementRecord& completion);

// claims.cc: kClaimWithoutStanding, kCitationUnrelated, kStatementsFull.
Verdict check_insurance_claim(WriteSet& writes, const wire::StatementRecord& claim);

// batches.cc
Verdict count_batch(WriteSet& writes, const Written<wire::CollectionRecord>& collection);
Verdict check_collection_day(WriteSet& writes, const wire::StatementRecord& summary);

// kStatementContradicted.
Verdict contradicted(const wire::StatementRecord& statement, std::string_view field,
                     std::string_view expected);

}  // namespace sanquan::contracts::substance
