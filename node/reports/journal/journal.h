// How reports, alerts and routes read the journal: one walk over the rows that match a filter. Pure.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "ledger/base/result.h"
#include "node/reports/journal/row.h"

namespace sanquan::journal {

// An empty field matches every row. The node's index looks up heights, party, asset, reference and kinds.
struct Filter {
    Height from{1};
    Height to{UINT64_MAX};  // inclusive
    std::vector<Kind> kinds = {};
    std::string party = {};  // named or paid
    std::string asset = {};  // the row's asset or one of its sources
    std::string sector = {};
    std::string reference = {};
    std::optional<Code> code = {};
    std::optional<Place> after = {};  // in the direction of the walk
    bool descending = false;

    [[nodiscard]] bool matches(const Row& row) const;
};

// Returns whether to go on. The row is valid during the call only.
using Visitor = std::function<bool(const Row&)>;

class Journal {
  public:
    virtual ~Journal() = default;
    // kHistoryPruned when a part of the range is missing; kIo, kCorrupt.
    virtual Status walk(const Filter& filter, const Visitor& visit) const = 0;
};

// A journal of rows that are in memory, in ledger order.
class RowList final : public Journal {
  public:
    explicit RowList(std::vector<Row> rows) : rows_(std::move(rows)) {}
    Status walk(const Filter& filter, const Visitor& visit) const override;

  private:
    std::vector<Row> rows_;
};

}  // namespace sanquan::journal
