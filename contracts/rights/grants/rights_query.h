// Who holds which right on an asset at a moment, and why: the answer behind /v1/rights?asset=&at=.
//
// "At height h" is the state of height h with the time of its block; the caller chooses both. The
// records that prove an answer are asset/<code> and right/<asset>/<holder>: the absence of the
// latter proves that the holder was never granted anything on the asset.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "contracts/core/block_context.h"
#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/state/read_view.h"

namespace sanquan::contracts {

// The context of a question: nobody asks it and nobody signed. `block` must outlive it.
Context question_context(const BlockContext& block);

struct HeldGrant {
    std::string id;
    wire::GrantRecord record;
    Code state = Code::kOk;             // kOk: in force; else why not (grant_live)
    std::uint64_t until_ms = 0;         // the end of its term, with the time gained (stops.h)
    std::vector<std::string> rests_on;  // parents up to the owner's grant
};

struct OwnerRights {
    std::string organisation;
    std::uint32_t basis_points = 0;
    std::vector<wire::Action> actions;  // that its ownership allows
};

struct AssetRights {
    wire::AssetRecord asset;
    std::vector<OwnerRights> owners;  // with the newest grants alone
    Code state = Code::kOk;           // kOk: its rights can be used; else why not (certified)
    std::vector<HeldGrant> grants;    // newest first
    std::optional<std::uint32_t> next_page;  // pass it on for older grants
};

// One page of the asset's grants, at most limits::kGrantsPerPage; nothing when there is no such
// asset or page.
std::optional<AssetRights> rights_on_asset(const ReadView& view, const BlockContext& block,
                                           std::string_view asset,
                                           std::optional<std::uint32_t> page = std::nullopt);

// One grant, which exists, with its state.
HeldGrant describe_grant(const ReadView& view, const BlockContext& block, const std::string& id);

struct HolderPage {
    std::vector<std::string> grants;         // newest first
    std::optional<std::uint32_t> next_page;  // pass it on for older grants
    std::size_t scanned = 0;                 // grants read, of any holder
};

// All that one organisation was ever granted on the asset; nothing when there is no such page. The holder's record
// has a limited size, so the asset's grants are searched too. The first page includes all that the record lists.
std::optional<HolderPage> grants_of_holder(const ReadView& view, std::string_view asset,
                                           std::string_view holder,
                                           std::optional<std::uint32_t> page = std::nullopt);

// The state key whose presence or absence proves whether the holder was ever granted anything.
Bytes holder_proof_key(std::string_view asset, std::string_view holder);

}  // namespace sanquan::contracts
