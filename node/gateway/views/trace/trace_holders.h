// The assets of a trace, each with those who hold a right to it today. One object serves one request.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>

#include "contracts/rights/grants/rights_query.h"
#include "node/gateway/access/viewer.h"
#include "node/index/subject_index.h"
#include "node/reports/source.h"

namespace sanquan::node {

class TraceHolders {
  public:
    // The arguments must outlive the object.
    TraceHolders(const StateSnapshot& state, const contracts::BlockContext& block,
                 const MaybeViewer& viewer)
        : state_(state), block_(block), viewer_(viewer) {}

    // A TracedAsset. The asset exists, and the viewer may list it.
    boost::json::object asset_json(const std::string& code);

    // Adds `deletions` to the trace's asset and products, as far as a withdrawal of consent reaches them.
    void add_deletions(const reports::Source& source, SubjectIndex& subjects,
                       boost::json::object& trace) const;

    // For Answer::work.
    [[nodiscard]] double work() const;

  private:
    boost::json::array fetched_editions(const contracts::HeldGrant& grant);
    void add_holder(const contracts::HeldGrant& grant, boost::json::array& holders);

    const StateSnapshot& state_;
    const contracts::BlockContext& block_;
    const MaybeViewer& viewer_;
    std::size_t read_ = 0;  // grants and editions
    std::size_t shown_ = 0;
};

}  // namespace sanquan::node
