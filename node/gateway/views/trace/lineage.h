// The part of a provenance answer that comes from the journal: what was made from an asset, and the trades of each
// asset in the graph. One object serves one request.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "node/gateway/access/visible_journal.h"
#include "node/gateway/views/assets/effective_status.h"
#include "node/reports/journal/journal.h"

namespace sanquan::node {

class Lineage {
  public:
    // `to` is the height of the answer's stamp.
    Lineage(const LedgerService& ledger, const journal::Journal& all, MaybeViewer viewer,
            Height to);

    struct Products {
        std::vector<std::string> codes;  // that the viewer may list, nearest first
        bool left_off = false;
    };
    Products products_of(const std::string& code);

    // Adds `descendants`, nearest first, and `descendants_left_off`.
    void add_descendants(const std::string& code, boost::json::object& body);
    // Adds `trades` and `refunds`, newest first, each with its `_left_off`. An anonymous caller gets none of them.
    void add_trades(const std::string& code, boost::json::object& shown);

    // For Answer::work.
    [[nodiscard]] double work() const;

  private:
    boost::json::object product_json(const std::string& code);
    void add_rows(const std::string& code, std::vector<journal::Kind> kinds,
                  const std::string& name, std::size_t& total, boost::json::object& shown);

    const journal::Journal& all_;
    StateSnapshot now_;
    MaybeViewer viewer_;
    Height to_;
    EffectiveStatus status_;
    std::optional<VisibleJournal> visible_;
    std::size_t derivations_ = 0;  // read so far
    std::size_t trades_ = 0;
    std::size_t refunds_ = 0;
    // The state answers for the sources even where the journal is pruned or still being built.
    bool has_journal_ = true;
};

}  // namespace sanquan::node
