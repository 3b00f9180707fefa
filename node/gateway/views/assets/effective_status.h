// The states of assets and listings as the rules see them. Freezes, revocations and the passing of time change those
// states without a write to the record. One object serves one request.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>

#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

class EffectiveStatus {
  public:
    EffectiveStatus(const Chain& chain, const MaybeViewer& viewer)
        : chain_(chain), viewer_(viewer) {}

    // Adds `effective_status` to `shown`. Members also get `blocked_by` and `stops`, which a dry run would tell them anyway.
    void add(const StateSnapshot& state, const std::string& code, const wire::AssetRecord& asset,
             boost::json::object& shown);
    // The same for a listing, with `acceptance_ms_max` where the rules have such a limit.
    void add(const StateSnapshot& state, const wire::ListingRecord& listing,
             boost::json::object& shown);

    // Adds the asset's freeze, if one is in force and the viewer may read it.
    void add_freeze(const StateSnapshot& state, const std::string& code, const MaybeViewer& viewer,
                    boost::json::object& shown);

    // What the rules have read so far, for Answer::work.
    [[nodiscard]] double work() const;

  private:
    const Chain& chain_;
    MaybeViewer viewer_;
    std::size_t reads_ = 0;
};

}  // namespace sanquan::node
