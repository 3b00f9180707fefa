// The reports of docs/reference/reports.md. Each passes on the errors of its source. Called by the gateway; pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "node/reports/journal/table.h"
#include "node/reports/source.h"

namespace sanquan::reports {

struct Options {
    std::string sector = {};
    std::string asset = {};
    std::string party = {};
    std::optional<std::uint64_t> top = {};  // rows of a ranking or list; each report has a default
    std::optional<std::uint64_t> within_days = {};  // what "ends soon" means
    std::string currency = {};
    std::int32_t zone_minutes = 0;  // east of UTC
    bool is_net =
        false;  // allows for refunds, other sources and repeated editions, unlike the released tables
    bool by_month = false;
    bool counts_obtainable = false;  // judges by files, where the released tables count entries
};

// Volume, value, prices, top traders and refusals.
Result<journal::Tables> market_day(const Source& source, const Options& options);
// Volume, value and prices of one currency over time, in a step that suits the span of its trades.
Result<journal::Tables> market_trend(const Source& source, const Options& options);
// The pairs of seller and buyer whose refunds, repeated purchases and prices are rarest; kForbidden.
Result<journal::Tables> pairs(const Source& source, const Options& options);
// Active datasets and their real-time share, against the policy's targets.
Result<journal::Tables> catalogue(const Source& source, const Options& options);
// Franchised platforms, against the policy's target.
Result<journal::Tables> platforms(const Source& source, const Options& options);
// The policy's targets against the ledger, and each sector's latest monitoring report.
Result<journal::Tables> targets(const Source& source, const Options& options);
// Yearly plans and their tasks.
Result<journal::Tables> plan(const Source& source, const Options& options);
// Requests for data, and the listings that were matched with them.
Result<journal::Tables> requests(const Source& source, const Options& options);
// Yearly disclosures and fee ceilings of public data, and the sellers that have not disclosed.
Result<journal::Tables> disclosure(const Source& source, const Options& options);
// The orders with a complaint in the period, and how they stand at its end.
Result<journal::Tables> complaints_by_seller(const Source& source, const Options& options);
// Points out of 100 for each platform and sector authority.
Result<journal::Tables> scorecard(const Source& source, const Options& options);
// What ends or is late, for whom.
Result<journal::Tables> due(const Source& source, const Options& options);
// What is due for the reader.
Result<journal::Tables> waiting(const Source& source, const Options& options);
// What was made from an asset, who bought it, and what its owners received; kBadRequest, kNotFound.
Result<journal::Tables> descendants(const Source& source, const Options& options);
// Money issued, held and in escrow.
Result<journal::Tables> money(const Source& source, const Options& options);
// Where members pay in, their registered accounts, payouts and corrected credits; kForbidden.
Result<journal::Tables> custody(const Source& source, const Options& options);
// The custody accounts against the ledger's money, with open items and signed days; kForbidden.
Result<journal::Tables> reconciliation(const Source& source, const Options& options);

}  // namespace sanquan::reports
