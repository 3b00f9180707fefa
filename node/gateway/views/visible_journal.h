// The journal as one organisation may see it. One per request.
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "node/gateway/views/viewer.h"
#include "node/reports/journal/journal.h"

namespace sanquan::node {

class VisibleJournal final : public journal::Journal {
  public:
    // SECURITY: `now` is the present state, so that a past height does not bring back a lost right.
    VisibleJournal(const journal::Journal& all, StateSnapshot now, Viewer viewer)
        : all_(all), now_(std::move(now)), viewer_(std::move(viewer)) {}

    Status walk(const journal::Filter& filter, const journal::Visitor& visit) const override;
    // Whether the viewer may see the row's parties and price.
    [[nodiscard]] bool sees(const journal::Row& row) const;
    // What the walks so far have cost, for Answer::work.
    [[nodiscard]] double work() const;

  private:
    [[nodiscard]] bool oversees(const std::string& asset) const;
    void collect_own_assets() const;

    const journal::Journal& all_;
    StateSnapshot now_;
    Viewer viewer_;
    mutable std::unordered_map<std::string, bool> assets_;
    mutable std::unordered_map<std::string, bool> sectors_;
    mutable std::optional<std::unordered_set<std::string>> own_assets_;
    mutable std::size_t rows_ = 0;
};

}  // namespace sanquan::node
