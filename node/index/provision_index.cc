#include "node/index/provision_index.h"

#include <algorithm>
#include <array>
#include <iterator>

#include "contracts/policy/statements.h"
#include "ledger/model/provision.h"

namespace sanquan::node {

ProvisionIndex::ProvisionIndex(const LedgerService& ledger)
    : keys_(ledger,
            {.listed = {"statement/"},
             .watched = {"statement/"},
             .read = [this](const StateSnapshot&, const Bytes&, const Bytes& value) { put(value); },
             .clear = [this] { lists_.clear(); }}) {}

void ProvisionIndex::put(const Bytes& value) {
    using enum StatementList::By;
    static constexpr auto kForms = std::to_array<std::string_view>(
        {kProvisionForm, kDataApplicationForm, kDeliveryConsentForm, kHostingConsentForm});
    wire::StatementRecord statement;
    const auto* form = statement.ParseFromString(value)
                           ? std::ranges::find(kForms, statement.terms().form())
                           : kForms.end();
    if (form == kForms.end() || statement.asset().empty()) {
        return;
    }
    const auto add = [&](StatementList::By by, const std::string& who) {
        for (const std::string& asset : {std::string(), statement.asset()}) {
            lists_[{*form, by, who, asset}].emplace(statement.made_ms(), statement.id());
        }
    };
    add(kSigner, statement.signer());
    add(kSector, statement.sector());
    if (const auto party = contracts::statement_value(statement.terms(), "party"); !party.empty()) {
        add(kNamed, std::string(party));
    } else if (!statement.terms().addressees().empty()) {
        add(kNamed, statement.terms().addressees(0));
    }
}

std::optional<std::vector<StatementPlace>> ProvisionIndex::find(
    const std::vector<StatementList>& lists, const StatementPlace& before, std::size_t limit) {
    const std::lock_guard lock(mutex_);
    if (!keys_.catch_up()) {
        return std::nullopt;
    }
    Places merged;
    for (const StatementList& name : lists) {
        if (const auto list = lists_.find(name); list != lists_.end()) {
            const auto first = list->second.upper_bound(before);
            merged.insert(first, std::ranges::next(first, static_cast<std::ptrdiff_t>(limit),
                                                   list->second.end()));
        }
    }
    std::vector<StatementPlace> found(merged.begin(), merged.end());
    found.resize(std::min(found.size(), limit));
    return found;
}

}  // namespace sanquan::node
