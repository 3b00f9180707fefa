// The journal in which an order's reference also finds that order's settlement. One per request.
//
// The row of a settlement has no reference. So a filter that names both a reference and that kind first finds the
// orders, among the rows that the reader may see, and then looks each one's settlement up in the index.
#pragma once

#include <vector>

#include "node/index/history_index.h"

namespace sanquan::node {

class ReferencedJournal final : public journal::Journal {
  public:
    ReferencedJournal(const journal::Journal& visible, HistoryIndex& index)
        : visible_(visible), index_(index) {}

    // Also kTooLong, when very many orders have the reference.
    Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override;

  private:
    [[nodiscard]] Result<std::vector<std::string>> find_orders(const journal::Filter& filter) const;
    // In no order, and without those that match the filter by themselves.
    [[nodiscard]] Result<std::vector<journal::Row>> find_settlements(
        const journal::Filter& filter) const;

    const journal::Journal& visible_;
    HistoryIndex& index_;
};

}  // namespace sanquan::node
