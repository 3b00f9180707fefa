// Who may see an asset's records and trades in full (D9).
#pragma once

#include <set>
#include <string>

#include "ledger/codec/state_asset.pb.h"
#include "node/gateway/access/readable_records.h"
#include "node/gateway/access/viewer.h"

namespace sanquan::node {

// The record of an asset; kBadRequest (no such code), kNotFound.
Result<wire::AssetRecord> load_asset(const StateSnapshot& state, const std::string& code);

// Its owners, its responsible officer, its sector's authority, and those who see everything.
bool sees_asset(const StateSnapshot& state, const std::string& code, const wire::AssetRecord& asset,
                const MaybeViewer& viewer);

// Whether one of `subjects` (subjects.h) is an asset that the viewer may see in full.
bool sees_any_asset(const StateSnapshot& state, const std::set<std::string>& subjects,
                    const MaybeViewer& viewer);

// An open asset is everybody's to read; another one any registered organisation's.
bool may_list(const wire::AssetRecord& asset, const MaybeViewer& viewer);

// The asset, if the viewer may list it; kAuthenticationRequired, and the codes of load_asset.
Result<wire::AssetRecord> readable_asset(const StateSnapshot& state, const std::string& code,
                                         const MaybeViewer& viewer);

// As may_list, for a list of the records under "asset/".
IsReadable listable_assets(const MaybeViewer& viewer);

}  // namespace sanquan::node
