// Gives the books of one party their rows and records. One per request, on the request's thread.
#pragma once

#include <string>
#include <unordered_map>

#include "ledger/state/read_cache.h"
#include "node/gateway/access/visible_journal.h"
#include "node/gateway/views/period.h"
#include "node/index/history_index.h"
#include "node/reports/books/statement_page.h"

namespace sanquan::node {

class BooksSource {
  public:
    // `now` is no older than any period that will be asked for.
    BooksSource(const LedgerService& ledger, HistoryIndex& index, const StateSnapshot& now,
                const Viewer& viewer, std::string party);

    // Valid as long as this object.
    accounting::Source between(Height from, Height to);
    // As accounting::RowWalk.
    Status walk(const journal::Filter& filter, const accounting::RowTaker& take);
    [[nodiscard]] double work() const { return visible_.work(); }

  private:
    // Remembers the row that the visible journal is showing a part of.
    struct Tap final : journal::Journal {
        explicit Tap(const journal::Journal& rows) : all(rows) {}
        Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override;

        const journal::Journal& all;
        mutable const journal::Row* whole = nullptr;
    };

    Status scan(ByteView prefix, const reports::RecordVisitor& visit) const;
    void note_reference(const journal::Row& shown);
    Status read_orders_at(Height height);
    Status read_placing_block(const std::string& order);
    Status read_own_references();
    Result<journal::Cell> order_reference(const std::string& order);

    const LedgerService& ledger_;
    HistoryIndex& index_;
    StateSnapshot now_;
    ReadCache state_;
    std::string party_;
    Tap tap_;
    VisibleJournal visible_;
    std::unordered_map<std::string, journal::Cell> references_;  // by order
    bool has_own_references_ = false;
};

}  // namespace sanquan::node
