// A recovery is a claim that replaces an organisation's keys. Pure.
//
// A draft warns the present keys, and any of them can object by cancelling it. They may be a thief's, so an objection is no
// veto: a majority of the leading group then decides instead of one member.
#pragma once

#include <set>
#include <string>

#include "contracts/core/contract.h"

namespace sanquan::contracts {

// Whether the organisation has objected, and so many of `signers` are in the leading group that they overrule it.
bool overrules_objection(const ReadView& view, const Context& context, ByteView organisation,
                         const std::set<std::string>& signers);

// kRecoveryNotice, kRecoveryContested.
Verdict check_recovery(const ReadView& view, const Context& context,
                       const std::string& organisation);

// Records the sender's objection.
void note_recovery_objection(Overlay& overlay, const Context& context);

// Ends the organisation's commitments (commitments.h), and the objection of its former keys.
void note_recovery(Overlay& overlay, const Context& context, ByteView organisation);

}  // namespace sanquan::contracts
