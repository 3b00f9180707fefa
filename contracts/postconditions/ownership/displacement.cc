// An owner without keys can neither consent nor object. Giving its asset to somebody who can sell it therefore needs the
// same second signature as giving out its keys. An import may still move assets between owners without keys.
#include <algorithm>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/postconditions/ownership/handover.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/revenue/former_owners.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"

namespace sanquan::contracts {
namespace {

// BOUND: owners that one record remembers. The earliest stay, so that further moves cannot push the real one out.
constexpr int kFormerOwnersMax = 8;

bool has_second_office(const WriteSet& writes, const Handover& handover) {
    const Context& context = writes.context;
    return std::ranges::any_of(context.signers, [&](const std::string& signer) {
        return signer != context.sender && share_of(handover.after, signer) == 0 &&
               holds_role(writes.overlay, context, signer, wire::LEADING_GROUP) &&
               require_active(writes.overlay, context, signer).passed();
    });
}

}  // namespace

Verdict check_displacement(WriteSet& writes, const Handover& handover) {
    if (has_second_office(writes, handover)) {
        return kPass;
    }
    Overlay& overlay = writes.overlay;
    const auto buyer = find_organisation(overlay, handover.buyer);
    if (buyer && buyer->threshold() != 0 &&
        parameter(overlay, writes.context, Parameter::kFirstClaimCosigned) != 0) {
        return refuse(Code::kOfficeGivesAway,
                      {fact("asset", handover.code), fact("owner", handover.buyer)},
                      {fact("signature_of", keys::word(wire::LEADING_GROUP))});
    }
    const Bytes key = keys::separation(handover.code);
    auto separation = load<wire::SeparationRecord>(overlay, key).value_or(wire::SeparationRecord());
    for (const std::string& owner : handover.sellers) {
        if (separation.former_owners_size() < kFormerOwnersMax &&
            !was_displaced(overlay, handover.code, owner)) {
            separation.add_former_owners(owner);
        }
    }
    store(overlay, key, separation);
    return kPass;
}

}  // namespace sanquan::contracts
