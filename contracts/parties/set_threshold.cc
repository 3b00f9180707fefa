// SetThreshold: how many of its keys an organisation signs with from the next transaction on. Admission has asked for as many
// as it needed until now, so that one stolen key cannot lower the bar.
#include "contracts/core/checks.h"
#include "contracts/core/explain.h"
#include "contracts/core/operations.h"
#include "contracts/core/records.h"
#include "contracts/parties/key_records.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {

Verdict SetThresholdContract::preflight(const Operation& operation, const Context& /*context*/) {
    return operation.threshold() == 0
               ? refuse(Code::kBadThreshold, {fact("threshold", std::uint64_t{0})},
                        {fact("at_least", std::uint64_t{1})})
               : kPass;
}

Verdict SetThresholdContract::check(const Preflighted<Operation>& preflighted,
                                    const ReadView& view) {
    const auto& [operation, context] = preflighted;
    const auto organisation =
        load_existing<wire::OrganisationRecord>(view, keys::organisation(context.sender));
    const std::uint64_t live = count_live_keys(organisation, view, context.time);
    if (operation.threshold() <= live) {
        return kPass;
    }
    return refuse(Code::kBadThreshold,
                  {fact("threshold", operation.threshold()), fact("live_keys", live)},
                  {fact("at_most", live)});
}

Outcome SetThresholdContract::apply(const Checked<Operation>& checked, Overlay& overlay) {
    const auto& [operation, context] = checked;
    const Bytes key = keys::organisation(context.sender);
    auto organisation = load_existing<wire::OrganisationRecord>(overlay, key);
    const std::uint64_t before = organisation.threshold();
    organisation.set_threshold(operation.threshold());
    store(overlay, key, organisation);
    return {context.sender, {fact("threshold", operation.threshold()), fact("before", before)}};
}

}  // namespace sanquan::contracts
