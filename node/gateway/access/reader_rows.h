// The journal without most of the rows that cannot concern one reader, so that strangers' deals cost it nothing.
//
// SECURITY: it only saves work. VisibleJournal and the table of deals decide what the reader sees. One per request.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>

#include "node/gateway/access/viewer.h"
#include "node/index/history_index.h"

namespace sanquan::node {

class ReaderRows final : public journal::Journal {
  public:
    ReaderRows(const LedgerService& ledger, const HistoryIndex& index, StateSnapshot now,
               Viewer viewer)
        : ledger_(ledger), index_(index), now_(std::move(now)), viewer_(std::move(viewer)) {}

    Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override;
    // The rows that may concern the reader, or null if any may; errors as walk().
    Result<const journal::Selection*> selection() const;

  private:
    [[nodiscard]] bool needs_selection(const journal::Filter& filter) const;
    [[nodiscard]] std::set<std::string> overseen_sectors() const;

    const LedgerService& ledger_;
    const HistoryIndex& index_;
    StateSnapshot now_;
    Viewer viewer_;
    mutable bool is_loaded_ = false;
    mutable std::optional<journal::Selection> selection_;
};

}  // namespace sanquan::node
