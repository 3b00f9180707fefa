// Who may read a record of the state, as JSON or with its proof (D9).
//
// Code lists, rules, the registers of parties and nodes, tenders and the supply of money are everybody's, assets as far as
// they are open. The rest is for whom the key or the record names, for owners and authority of an asset that it concerns,
// for those whose role needs it, and for those who see everything.
#pragma once

#include "node/gateway/access/key_shape.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// Whether the viewer reads the whole range around such a key: an asset's records, a tender's bids, all balances
// or all proposals.
bool oversees(const StateSnapshot& state, const KeyShape& shape, const Viewer& viewer);

// Whether the viewer may read the key's record whatever it holds or held: by the key and the viewer's roles alone.
bool reads_any_value(const StateSnapshot& state, const KeyShape& shape, const MaybeViewer& viewer);

// Whether the key belongs to an asset's entry in the catalogue or to its editions, which the asset's access level opens or closes.
bool is_catalogue_entry(const KeyShape& shape);

// Judged by `state`, the present one. For a value of the past, ask past_access.h as well. kAuthenticationRequired, kForbidden.
Status may_read(const StateSnapshot& state, const Bytes& key, const MaybeViewer& viewer);

}  // namespace sanquan::node
