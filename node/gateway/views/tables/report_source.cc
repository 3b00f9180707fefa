#include "node/gateway/views/tables/report_source.h"

#include <set>

#include "ledger/state/read_meter.h"
#include "node/gateway/access/asset_access.h"
#include "node/gateway/access/record_access.h"
#include "node/gateway/views/listing.h"
#include "node/index/index_walk.h"

namespace sanquan::node {
namespace {

// BOUND: a scan counts against the request's ReadAllowance, like a search through the past.
constexpr std::size_t kRecordsPerStep = 32;

void visit_if_present(const ReadView& state, const Bytes& key,
                      const reports::RecordVisitor& visit) {
    if (const auto value = state.get(key)) {
        visit(key, *value);
    }
}

// A stale draft or negotiation is erased to make room for a new one. Only the journal still has its id.
Status scan_by_journal(const journal::Journal& all, const PastState& past, ByteView prefix,
                       journal::Kind kind, const reports::RecordVisitor& visit) {
    std::set<Bytes> found;
    SANQUAN_TRY(all.walk({.to = past.state.height, .kinds = {kind}}, [&](const journal::Row& row) {
        found.insert(Bytes(prefix) + row.subject);
        return true;
    }));
    for (const Bytes& key : found) {
        visit_if_present(*past.state.view, key, visit);
        SANQUAN_TRY(past.complete());
    }
    return {};
}

}  // namespace

reports::Reader make_reader(const StateSnapshot& now, const Viewer& viewer) {
    return {viewer.organisation,
            viewer.sees_everything,
            viewer.sees_everything || has_role(now, viewer.organisation, wire::SETTLEMENT_BANK),
            [&](const std::string& sector) {
                return has_role(now, viewer.organisation, wire::SECTOR_AUTHORITY, sector);
            },
            [&](const Bytes& key) { return may_read(now, key, viewer).has_value(); },
            [&](const std::string& asset) { return sees_any_asset(now, {asset}, viewer); }};
}

Status scan_records(const LedgerService& ledger, const journal::Journal& all, const PastState& past,
                    ByteView prefix, const reports::RecordVisitor& visit) {
    const StateSnapshot& state = past.state;
    if (!state.scan && (prefix == "draft/" || prefix == "negotiation/")) {
        return scan_by_journal(
            all, past, prefix,
            prefix == "draft/" ? journal::Kind::kDraft : journal::Kind::kNegotiation, visit);
    }
    for (Bytes cursor; count_step();) {
        SANQUAN_TRY(WalkDeadline::check());
        auto records = state.scan ? state.scan(prefix, cursor, kRecordsPerStep) : std::nullopt;
        if (records) {
            for (const auto& [key, value] : *records) {
                visit(key, value);
            }
        } else {
            records = read_range(ledger, prefix, cursor, kRecordsPerStep).records;
            for (const auto& record : *records) {
                visit_if_present(*state.view, record.first, visit);
            }
        }
        SANQUAN_TRY(past.complete());
        if (records->size() < kRecordsPerStep) {
            return {};
        }
        cursor = records->back().first;
    }
    return fail(Code::kTooLong);
}

}  // namespace sanquan::node
