// Who holds the name of a dataset: its catalogue and identifier. Called by the asset contracts. Pure.
//
// A certificate holds a name, and so does an authority's registration. Until then, different owners may register
// the same name side by side and the authority certifies one of them, so nobody gains by being first.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/state_asset.pb.h"

namespace sanquan::contracts {

// Passes when these owners may register the name: kDuplicateDataset.
Verdict check_name_open(const wire::RegisterAsset& operation, const Context& context,
                        const ReadView& view);

// Files the new asset under its name, and returns the earlier assets whose security verdicts it inherits.
std::vector<std::string> enter_name(const wire::RegisterAsset& operation, const std::string& code,
                                    const Context& context, Overlay& overlay);

// Passes unless another asset has a certificate for the name, or may regain one on appeal: kDuplicateDataset.
Verdict check_name_uncertified(const std::string& code, const Context& context,
                               const ReadView& view);

// Gives the name to an asset that has a certificate.
void award_name(const std::string& code, const Context& context, Overlay& overlay);

}  // namespace sanquan::contracts
