// One page of the journal or of a statement, as a request asks for it (docs/reference/journal.md). Any thread.
#pragma once

#include "node/gateway/access/viewer.h"
#include "node/gateway/views/tables/table_answer.h"
#include "node/index/history_index.h"

namespace sanquan::node {

// BOUND: a page ends with a cursor after about so many rows examined.
constexpr std::uint64_t kRowsExaminedMax = 100'000;

// `rows` is the journal as the caller may see it. Both return kBadRequest, and the errors of period_of and of a walk.
Result<Sheet> load_journal_page(const LedgerService& ledger, const HistoryIndex& index,
                                const journal::Journal& rows, const Call& call);

// The currencies that a statement may need; kNotFound, kBadRequest.
Result<std::set<std::string>> statement_currencies(const LedgerService& ledger,
                                                   const HistoryIndex& index, const Call& call,
                                                   const std::string& party);

// Opening and closing balances come from the state and the lines from the journal; kStateMismatch if they disagree.
Result<Sheet> load_statement_page(const LedgerService& ledger, const HistoryIndex& index,
                                  const journal::Journal& rows, const Call& call,
                                  const std::string& party);

// One page of /v1/deals; kBadRequest, kNotFound, and the errors of the journal.
Result<Sheet> load_deals_page(const LedgerService& ledger, const HistoryIndex& index,
                              const Call& call, const Viewer& viewer);

// The deals of a case's table of rows, with their totals and without their splits. A pruned node may return no table.
// SECURITY: it hides nothing, so the caller checks that its reader may see those rows with their prices.
Result<journal::Tables> load_cited_deals(const LedgerService& ledger, const HistoryIndex& index,
                                         const StateSnapshot& now, const journal::Table& cited);

}  // namespace sanquan::node
