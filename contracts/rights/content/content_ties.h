// Reads the links between assets that have the same content. The postconditions on content write
// them. Pure.
//
// "Twins" are assets that the same owners had certified with the same content. They count as one
// asset, so that the content cannot be sold twice. The twin that was sold last is the "lead". A
// twin whose owners differ from the lead's "rests", which means that it gives no rights.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_content.pb.h"
#include "ledger/codec/state_policy.pb.h"

namespace sanquan::contracts {

inline constexpr std::string_view kWithdrawalForm = "consent-withdrawal";

// A blank record for an asset without ties.
wire::ContentTiesRecord load_ties(const ReadView& view, std::string_view code);

struct Twins {
    std::string first;  // the asset whose ties hold the record
    wire::TwinsRecord record;
};
// For an asset without twins, `first` is the asset itself.
Twins twins_of(const ReadView& view, std::string_view code);

// The asset whose owners own the content of `code`.
std::string lead_of(const ReadView& view, std::string_view code);

// Returns the asset's twins, and the asset that it is a copy of. The latter is left out if an
// authority decided in favour of the copy.
std::set<std::string> assets_tied_to(const ReadView& view, std::string_view code);

bool have_same_owners(const wire::AssetRecord& one, const wire::AssetRecord& other);

bool twin_rests(const ReadView& view, std::string_view code, const wire::AssetRecord& asset);

// The asset that `code` is a copy of or shares a part with, and the copies that its owners consented to, ascending.
std::vector<std::string> copies_of(const ReadView& view, const std::string& code);

// Whether the statement is a withdrawal of consent that stops trade. A withdrawal that has been
// answered still stops the old content.
bool withdrawal_stands(const ReadView& view, const wire::StatementRecord& statement);

// Whether an asset that is classed as personal data is public data too.
bool is_also_public_data(const ReadView& view, const Context& context, std::string_view code);

}  // namespace sanquan::contracts
