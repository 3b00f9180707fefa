#include "contracts/rights/grants/pledges.h"

#include <algorithm>
#include <limits>

#include "contracts/core/records.h"
#include "contracts/core/rules.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/sources.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_ownership.pb.h"
#include "ledger/model/ownership_keys.h"

namespace sanquan::contracts {
namespace {

// The records of those sources that have one.
std::vector<Shared<wire::SourceRecord>> changed_sources(const ReadView& view,
                                                        const std::string& code,
                                                        const wire::AssetRecord& asset) {
    std::vector<Shared<wire::SourceRecord>> records;
    if (!asset.derived()) {
        return records;
    }
    const auto derivation = peek_existing<tables::Derivation>(view, code);
    const auto sources = sources_of(view, derivation->inputs());
    SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
    for (const wire::AggregationInput& source : *sources) {
        if (auto record = peek<tables::GrantSource>(view, source.asset())) {
            records.push_back(std::move(record));
        }
    }
    return records;
}

Shared<wire::SourceRecord> pledge_to_others(const ReadView& view, const std::string& code,
                                            const wire::AssetRecord& asset,
                                            const std::string& buyer) {
    if (asset.stage() < wire::LICENSED) {
        return nullptr;  // it is nobody's source
    }
    auto own = peek<tables::GrantSource>(view, code);
    return own && own->pledged_ms() != 0 && (buyer.empty() || own->buyer() != buyer) ? own
                                                                                     : nullptr;
}

}  // namespace

std::vector<GrantLink> source_chain(const ReadView& view, std::string_view grant) {
    std::vector<GrantLink> chain = term_chain(view, grant);
    for (GrantLink& link : chain) {
        if (link.record->revoked_ms() != 0 && is_spared(view, link.id)) {
            auto spared = std::make_shared<wire::GrantRecord>(*link.record);
            spared->clear_revoked_ms();
            spared->clear_revoked_by();
            link.record = std::move(spared);
        }
    }
    return chain;
}

std::uint64_t chain_end_ms(const std::vector<GrantLink>& chain) {
    std::uint64_t end = std::numeric_limits<std::uint64_t>::max();
    for (const GrantLink& link : chain) {
        end = std::min(end, link.record->valid_until_ms());
        if (link.record->revoked_ms() != 0) {
            end = std::min(end, link.record->revoked_ms());
        }
    }
    return end;
}

bool can_pledge(const ReadView& view, const Context& context, const wire::AssetRecord& asset,
                const std::set<std::string>& parties) {
    std::uint64_t share = 0;
    for (const wire::OwnershipShare& owner : asset.owners()) {
        share += parties.contains(owner.organisation()) ? owner.basis_points() : 0;
    }
    return share == kBasisPointsWhole ||
           (share != 0 && share >= parameter(view, context, Parameter::kOwnersMajority));
}

std::set<std::string> willing_sellers(const ReadView& view, const Context& context,
                                      const wire::AssetRecord& product,
                                      std::set<std::string> sellers) {
    if (sellers.size() > 1) {
        const std::uint64_t majority = parameter(view, context, Parameter::kDisposalMajority);
        std::erase_if(sellers, [&](const std::string& seller) {
            return share_of(product, seller) + majority <= kBasisPointsWhole;
        });
    }
    return sellers;
}

bool is_spared(const ReadView& view, std::string_view grant) {
    const auto pledge = peek<tables::GrantPledge>(view, grant);
    return pledge && pledge->spared();
}

TimeMs last_change_of_sources(const ReadView& view, const std::string& code,
                              const wire::AssetRecord& asset, const std::string& buyer) {
    const auto own = pledge_to_others(view, code, asset, buyer);
    std::uint64_t last = own ? own->pledged_ms() : 0;
    for (const auto& source : changed_sources(view, code, asset)) {
        last = std::max(last, share_of(asset, source->seller()) > 0 ? source->changed_ms()
                                                                    : source->earlier_ms());
    }
    return TimeMs{last};
}

Bytes state_of_sources(const ReadView& view, const std::string& code,
                       const wire::AssetRecord& asset, const std::string& buyer) {
    std::uint64_t changes = 0;
    for (const auto& source : changed_sources(view, code, asset)) {
        changes += source->number();
    }
    const auto own = pledge_to_others(view, code, asset, buyer);
    if (!own && changes == 0) {
        return {};
    }
    return keys::join({std::to_string(changes), std::to_string(own ? own->pledged_until_ms() : 0),
                       std::to_string(own ? own->owners_max() : 0)});
}

}  // namespace sanquan::contracts
