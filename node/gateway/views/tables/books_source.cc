#include "node/gateway/views/tables/books_source.h"

#include <utility>

#include "contracts/core/records.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "node/gateway/views/tables/report_source.h"
#include "node/reports/journal/row_table.h"

namespace sanquan::node {

BooksSource::BooksSource(const LedgerService& ledger, HistoryIndex& index, const StateSnapshot& now,
                         const Viewer& viewer, std::string party)
    : ledger_(ledger),
      index_(index),
      now_(now),
      state_(*now_.view),
      party_(std::move(party)),
      tap_(index),
      visible_(tap_, now, viewer, VisibleJournal::Reading::kOnePage) {}

Status BooksSource::Tap::walk(const journal::Filter& filter, const journal::Visitor& visit) const {
    return all.walk(filter, [&](const journal::Row& row) {
        whole = &row;
        return visit(row);
    });
}

Status BooksSource::walk(const journal::Filter& filter, const accounting::RowTaker& take) {
    Result<bool> goes_on = true;
    SANQUAN_TRY(visible_.walk(filter, [&](const journal::Row& shown) {
        note_reference(shown);
        goes_on = take(shown, *tap_.whole);
        return goes_on && *goes_on;
    }));
    SANQUAN_TRY(goes_on);
    return {};
}

accounting::Source BooksSource::between(Height from, Height to) {
    const auto walk_period = [this, from, to](const accounting::RowVisitor& visit) {
        return walk({from, to, journal::kinds_with_money(), party_},
                    [&](const journal::Row& shown, const journal::Row& whole) -> Result<bool> {
                        SANQUAN_TRY(visit(shown, whole));
                        return true;
                    });
    };
    return {state_, party_, walk_period,
            [this](ByteView prefix, const reports::RecordVisitor& visit) {
                return scan(prefix, visit);
            },
            [this](const std::string& order) { return order_reference(order); }};
}

Status BooksSource::scan(ByteView prefix, const reports::RecordVisitor& visit) const {
    return scan_records(ledger_, index_, {now_, [] { return Status(); }}, prefix, visit);
}

void BooksSource::note_reference(const journal::Row& shown) {
    if (shown.kind == journal::Kind::kOrder) {
        references_[shown.subject] = shown.hides_origin ? journal::Cell::hidden() : shown.reference;
    }
}

// One look serves all orders of the block, those that the viewer may not see too.
Status BooksSource::read_orders_at(Height height) {
    const journal::Filter orders{height, height, {journal::Kind::kOrder}};
    SANQUAN_TRY(index_.walk(orders, [&](const journal::Row& row) {
        references_.try_emplace(row.subject, journal::Cell::hidden());
        return true;
    }));
    return visible_.walk(orders, [&](const journal::Row& shown) {
        note_reference(shown);
        return true;
    });
}

// The order's record lacks the reference, and its row may lie before the period.
Status BooksSource::read_placing_block(const std::string& order) {
    SANQUAN_TRY_ASSIGN(const auto history, index_.find(order, "", 1));
    SANQUAN_TRY(history.places.empty() ? Status() : read_orders_at(history.places[0].height));
    if (references_.contains(order)) {
        return {};
    }
    // The index does not know what a draft or an agreement ordered.
    const TimeMs placed{
        contracts::peek_existing<wire::OrderRecord>(state_, keys::order(order))->placed_ms()};
    SANQUAN_TRY_ASSIGN(const Height height, height_at(ledger_, placed));
    return read_orders_at(height);
}

// The state keeps a buyer's references when their blocks are gone.
Status BooksSource::read_own_references() {
    for (const char* kind : {"order", "trade"}) {
        const Bytes prefix = keys::reference(party_, kind, "");
        SANQUAN_TRY(scan(prefix, [&](const Bytes& key, const Bytes& value) {
            wire::ReferenceRecord record;
            if (record.ParseFromString(value) && record.subject().starts_with("O-")) {
                references_.try_emplace(record.subject(), key.substr(prefix.size()));
            }
        }));
    }
    return {};
}

Result<journal::Cell> BooksSource::order_reference(const std::string& order) {
    if (!references_.contains(order)) {
        const Status read = read_placing_block(order);
        if (!read && read.error().code != Code::kHistoryPruned) {
            return tl::unexpected(read.error());
        }
    }
    if (!references_.contains(order) && !std::exchange(has_own_references_, true)) {
        SANQUAN_TRY(read_own_references());
    }
    return references_.try_emplace(order, journal::Cell::hidden()).first->second;
}

}  // namespace sanquan::node
