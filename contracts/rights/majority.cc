#include "contracts/rights/majority.h"

#include <string>
#include <utility>

#include "contracts/core/checks.h"
#include "contracts/core/explain.h"

namespace sanquan::contracts {
namespace {

Verdict require_signing_owner(const ReadView& view, const Context& context, const std::string& id) {
    const auto record = find_organisation(view, id);
    if (!record || record->threshold() == 0) {
        return refuse(Code::kGrantorUnclaimed, {fact("owner", id)});
    }
    if (!context.signers.contains(id)) {
        return refuse(Code::kOwnerSignatureMissing, {fact("missing_signature_of", id)});
    }
    return require_signer(view, context, id);
}

}  // namespace

std::uint64_t deciding_share(const ReadView& view, const Context& context, Parameter majority) {
    return context.has(Change::kMajorityDecides) ? parameter(view, context, majority)
                                                 : kBasisPointsWhole;
}

std::uint64_t signed_share(const ReadView& view, const Context& context,
                           const wire::AssetRecord& asset) {
    std::uint64_t share = 0;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        if (require_signer(view, context, owner.organisation()).passed()) {
            share += owner.basis_points();
        }
    }
    return share;
}

Verdict require_majority(const ReadView& view, const Context& context,
                         const wire::AssetRecord& asset, Parameter majority) {
    Verdict missing;
    std::uint64_t share = 0;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        Verdict verdict = require_signing_owner(view, context, owner.organisation());
        if (verdict.passed()) {
            share += owner.basis_points();
        } else if (missing.passed()) {
            missing = std::move(verdict);
        }
    }
    if (missing.passed() || !context.has(Change::kMajorityDecides)) {
        return missing;
    }
    if (share >= parameter(view, context, majority)) {
        return kPass;
    }
    missing.refusal().facts.push_back(fact("basis_points", share));
    missing.refusal().would_pass.push_back(parameter_fact(view, context, majority));
    return missing;
}

Verdict require_blocking_share(const ReadView& view, const Context& context,
                               const wire::AssetRecord& asset) {
    if (!context.has(Change::kMajorityDecides)) {
        return kPass;
    }
    const std::uint64_t share = signed_share(view, context, asset);
    const std::uint64_t least =
        kBasisPointsWhole + 1 - parameter(view, context, Parameter::kOwnersMajority);
    return share >= least ? kPass
                          : refuse(Code::kMinorityBound, {fact("basis_points", share)},
                                   {fact("at_least", least)});
}

}  // namespace sanquan::contracts
