#include "contracts/core/versions.h"

#include <string>

#include "contracts/core/records.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"

namespace sanquan::contracts {
namespace {

wire::ParameterRecord rules_record(const ReadView& view) {
    return load<wire::ParameterRecord>(view, keys::parameter(kRulesParameter))
        .value_or(wire::ParameterRecord());
}

}  // namespace

RulesVersion rules_at(const ReadView& view, Height height) {
    const auto record = or_blank(peek<tables::Parameter>(view, kRulesParameter));
    RulesVersion rules = kFirstRules;
    for (const auto& entry : record->versions()) {
        if (entry.activation_height() <= height.value) {
            rules = static_cast<RulesVersion>(entry.value());
        }
    }
    return rules;
}

std::optional<Upgrade> upgrade_after(const ReadView& view, Height height) {
    const auto record = rules_record(view);
    for (const auto& entry : record.versions()) {
        if (entry.activation_height() > height.value) {
            return Upgrade{static_cast<RulesVersion>(entry.value()),
                           Height{entry.activation_height()}};
        }
    }
    return std::nullopt;
}

void schedule_upgrade(const Upgrade& upgrade, Height now, Overlay& overlay) {
    auto record = rules_record(overlay);
    if (upgrade_after(overlay, now)) {
        record.mutable_versions()->RemoveLast();
    }
    auto& entry = *record.add_versions();
    entry.set_value(upgrade.rules);
    entry.set_version(static_cast<std::uint64_t>(record.versions_size()));
    entry.set_activation_height(upgrade.first.value);
    store(overlay, keys::parameter(kRulesParameter), record);
}

Status check_rules_known(const ReadView& view, Height height) {
    const RulesVersion rules = rules_at(view, height);
    if (rules <= kNewestRules) {
        return {};
    }
    return fail(Code::kRulesUnknown,
                "block " + std::to_string(height.value) +
                    " needs a newer program: this one knows rules up to version " +
                    std::to_string(kNewestRules) +
                    "; install a sanquan-node release that knows rules version " +
                    std::to_string(rules) + " and start it with the same configuration");
}

}  // namespace sanquan::contracts
