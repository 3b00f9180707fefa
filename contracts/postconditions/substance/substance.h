// The guards of the substance door. Each compares what somebody states with what the ledger holds.
#pragma once

#include <string_view>

#include "contracts/postconditions/passage.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts::substance {

// citations.cc. Each takes a new statement on the form that it names: kCitationUnrelated.
Verdict check_sanction(Passage& passage, const wire::StatementRecord& sanction);
Verdict check_task_completion(Passage& passage, const wire::StatementRecord& completion);

// claims.cc: kClaimWithoutStanding, kCitationUnrelated, kStatementsFull.
Verdict check_insurance_claim(Passage& passage, const wire::StatementRecord& claim);

// batches.cc
Verdict count_batch(Passage& passage, const Written<wire::CollectionRecord>& collection);
Verdict check_collection_day(Passage& passage, const wire::StatementRecord& summary);

// kStatementContradicted.
Verdict contradicted(const wire::StatementRecord& statement, std::string_view field,
                     std::string_view expected);

}  // namespace sanquan::contracts::substance
