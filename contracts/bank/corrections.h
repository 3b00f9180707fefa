// A bank takes back money that it credited by mistake with a "correction" (CorrectCredit). This
// file finds the credit, and undoes the correction if the member wins an appeal. That appeal
// follows the same steps as one against a revocation. Pure.
#pragma once

#include <string>
#include <vector>

#include "contracts/core/contract.h"
#include "ledger/codec/bank.pb.h"

namespace sanquan::contracts {

// The credit that the terms would correct; empty if there is none.
wire::CreditRecord credit_named(const ReadView& view, const std::string& bank,
                                const wire::CorrectCredit& terms);

// The same for a drafted correction. SECURITY: it finds only credits in an account that the submitter keeps.
wire::CreditRecord credit_drafted(const ReadView& view, TimeMs now, const std::string& submitter,
                                  const wire::CorrectCredit& terms);

// The keys of the member's latest corrections.
std::vector<Bytes> corrections_of(const ReadView& view, ByteView member);

// Here and below, `key` is that of an existing correction.
std::string corrected_member(const ReadView& view, ByteView key);

Verdict check_overruled_correction(const ReadView& view, ByteView key);

// Returns to the member what the correction took. If the bank has meanwhile credited the same
// statement line to somebody else, the bank bears the loss.
void overrule_correction(Overlay& overlay, const Context& context, ByteView key);

}  // namespace sanquan::contracts
