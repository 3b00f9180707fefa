// Where to look for an organisation's commitments (contracts/parties/commitments.h). Pure.
#pragma once

#include <string>
#include <vector>

#include "ledger/base/ids.h"
#include "ledger/state/read_view.h"

namespace sanquan::reports {

// The prefixes of the records that can name a commitment which ends, or has ended, with a key.
std::vector<Bytes> commitment_prefixes(const ReadView& state, const std::string& party);

// The name that such a record stands for; contracts::find_commitment tells whether it is the party's. Empty for a record that
// another one stands for.
std::string commitment_named_by(const ReadView& state, TimeMs now, const std::string& party,
                                const Bytes& key);

}  // namespace sanquan::reports
