// Keeps the names of datasets unique. A name consists of a catalogue and an identifier. Called by
// the asset contracts. Pure.
//
// An asset reserves its name once it is certified, or at once if an authority registered it. Until
// then, other owners may register the same name, and the authority certifies only one of the
// assets. So nobody can take another's name by registering it first.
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
