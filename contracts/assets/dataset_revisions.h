// What a revision changes, and how it is kept. Called by ReviseDataset and SeparateAsset. Pure.
#pragma once

#include <string>
#include <string_view>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// All that the ledger says of one dataset.
struct DatasetEntry {
    wire::AssetRecord asset;
    wire::DatasetRecord record;
    wire::DatasetDetailsRecord more;
};

// The asset must exist.
DatasetEntry load_dataset_entry(const ReadView& view, const Context& context,
                                const std::string& code);

// The entry as the operation would leave it.
DatasetEntry make_revised(DatasetEntry entry, const wire::ReviseDataset& operation);

// Names the fields that differ, and holds their values in `before`.
wire::DatasetRevisionRecord make_revision(DatasetEntry before, DatasetEntry after);

// Stores the entry, and the revision under the next number.
Outcome write_revision(const std::string& code, DatasetEntry entry,
                       wire::DatasetRevisionRecord revision, const Context& context,
                       Overlay& overlay);

// Whether any owner has keys.
bool has_claimed_owner(const ReadView& view, const wire::AssetRecord& asset);

// Passes when an authority that owns no part of the asset has signed: kSignatureRequired.
Verdict require_impartial_signer(const ReadView& view, const Context& context,
                                 std::string_view code, const wire::AssetRecord& asset);

}  // namespace sanquan::contracts
