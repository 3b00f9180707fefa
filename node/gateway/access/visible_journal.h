// The journal as one organisation may see it. One per request.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "node/gateway/access/viewer.h"
#include "node/reports/journal/journal.h"

namespace sanquan::node {

class VisibleJournal final : public journal::Journal {
  public:
    // A long reading may walk all the viewer's own rows once, to save look-ups. One page must not.
    enum class Reading : std::uint8_t { kLong, kOnePage };

    // SECURITY: `now` is the present state, so that a past height does not bring back a lost right.
    VisibleJournal(const journal::Journal& all, StateSnapshot now, Viewer viewer,
                   Reading reading = Reading::kLong)
        : all_(all), now_(std::move(now)), viewer_(std::move(viewer)), reading_(reading) {}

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
    Reading reading_;
    mutable std::unordered_map<std::string, bool> assets_;
    mutable std::unordered_map<std::string, bool> sectors_;
    mutable std::optional<std::unordered_set<std::string>> own_assets_;
    mutable std::size_t rows_ = 0;
};

}  // namespace sanquan::node
