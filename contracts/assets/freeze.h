// Emergency freezes: set by one authority at once, ended by time alone unless the leading group
// ratifies.
#pragma once

#include "contracts/core/contract.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::contracts {

// Three authorities freeze anything, the authority of a sector its assets; none what it sells itself: kRoleRequired.
Verdict require_freezer(const ReadView& view, const Context& context, ByteView subject);

struct Freeze {
    using Operation = wire::Freeze;
    static constexpr Rule kRule{"freeze.set", 1};
    static Verdict preflight(const Operation& operation, const Context& context);
    static Verdict check(const Preflighted<Operation>& preflighted, const ReadView& view);
    static Outcome apply(const Checked<Operation>& checked, Overlay& overlay);
};

struct LiftFreeze {
    using Operation = wire::LiftFreeze;
    static constexpr Rule kRule{"freeze.lift", 1};
    static Verdict preflight(const Operation& operation, const Context& context);
    static Verdict check(const Preflighted<Operation>& preflighted, const ReadView& view);
    static Outcome apply(const Checked<Operation>& checked, Overlay& overlay);
};

struct RatifyFreeze {
    using Operation = wire::RatifyFreeze;
    static constexpr Rule kRule{"freeze.ratify", 1};
    static Verdict preflight(const Operation& operation, const Context& context);
    static Verdict check(const Preflighted<Operation>& preflighted, const ReadView& view);
    static Outcome apply(const Checked<Operation>& checked, Overlay& overlay);
};

}  // namespace sanquan::contracts
