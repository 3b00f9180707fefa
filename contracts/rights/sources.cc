#include "contracts/rights/sources.h"

#include <algorithm>
#include <set>
#include <utility>

#include "contracts/core/explain.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/asset_rules.h"
#include "contracts/rights/grants/grant_chain.h"
#include "contracts/rights/grants/pledges.h"
#include "ledger/codec/state_party.pb.h"

namespace sanquan::contracts {
namespace {

// The franchise by which a source's grant is judged. A later one spares the product, but the end of its own does not.
std::string franchise_of_source(const ReadView& view, const Context& context,
                                const std::vector<GrantLink>& chain) {
    if (!context.has(Change::kSourcesEndWithFranchise)) {
        return chain.front().record->franchise();
    }
    const std::string& own = chain.back().record->franchise();
    const bool runs =
        !own.empty() &&
        context.time.value < peek_existing<tables::Franchise>(view, own)->valid_until_ms();
    return runs ? own : std::string();
}

}  // namespace

std::optional<std::vector<wire::AggregationInput>> sources_of(const ReadView& view,
                                                              const Inputs& inputs) {
    std::vector<wire::AggregationInput> sources(inputs.begin(), inputs.end());
    std::set<std::string> visited;  // two paths may lead to one source
    for (std::size_t next = 0; next < sources.size(); ++next) {
        if (sources.size() > kSourcesMax) {
            return std::nullopt;
        }
        const std::string asset = sources[next].asset();
        if (!visited.insert(asset).second) {
            continue;
        }
        if (const auto derivation = peek<tables::Derivation>(view, asset)) {
            sources.insert(sources.end(), derivation->inputs().begin(), derivation->inputs().end());
        }
    }
    return sources;
}

Verdict refuse_source(const wire::AggregationInput& source, Code because) {
    return refuse(Code::kParentGrantEnded,
                  {fact("input", source.asset()), fact("grant", source.grant()),
                   fact("because", text(because))});
}

std::vector<wire::AggregationInput> sources_of_asset(const ReadView& view, std::string_view code) {
    const auto derivation = peek<tables::Derivation>(view, code);
    // A derivation with too many sources was refused.
    return derivation ? *sources_of(view, derivation->inputs())
                      : std::vector<wire::AggregationInput>();
}

std::map<std::string, std::uint64_t> owners_with_sources(const ReadView& view,
                                                         std::string_view code) {
    std::set<std::string> assets{std::string(code)};
    if (const auto derivation = peek<tables::Derivation>(view, code)) {
        const auto sources = sources_of(view, derivation->inputs());
        SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
        for (const wire::AggregationInput& source : *sources) {
            assets.insert(source.asset());
        }
    }
    std::map<std::string, std::uint64_t> owners;
    for (const std::string& each : assets) {
        const auto asset = peek_asset(view, each);
        for (const wire::OwnershipShare& owner : asset->owners()) {
            owners[owner.organisation()] += owner.basis_points();
        }
    }
    return owners;
}

Verdict sources_granted(const ReadView& view, const Context& context, const Inputs& inputs) {
    const auto sources = sources_of(view, inputs);
    if (!sources) {
        return refuse(Code::kBadInputs, {}, {fact("sources_at_most", std::uint64_t{kSourcesMax})});
    }
    return sources_granted(view, context, *sources, kSourceGrantsMax);
}

Verdict sources_granted(const ReadView& view, const Context& context, std::string_view code) {
    const auto derivation = peek<tables::Derivation>(view, code);
    return derivation ? sources_granted(view, context, derivation->inputs()) : kPass;
}

Verdict sources_granted(const ReadView& view, const Context& context,
                        const std::vector<wire::AggregationInput>& sources,
                        std::size_t grants_max) {
    std::size_t grants = 0;
    for (const wire::AggregationInput& source : sources) {
        const auto chain = source_chain(view, source.grant());
        grants += chain.size();
        if (grants > grants_max) {
            return refuse(Code::kBadInputs, {fact("sources", sources.size())},
                          {fact("grants_of_sources_at_most", grants_max)});
        }
        Verdict dead =
            context.has(Change::kProductsOutlastFranchise)
                ? chain_in_force(view, context, chain, franchise_of_source(view, context, chain))
                : chain_in_force(view, context, chain);
        if (dead.passed()) {
            dead = certified(view, context, source.asset());
        }
        if (dead.refused()) {
            return refuse_source(source, dead.refusal().code);
        }
    }
    return kPass;
}

wire::Level highest_level(const ReadView& view, const Inputs& inputs) {
    const auto sources = sources_of(view, inputs);
    SANQUAN_ASSERT(sources.has_value());  // the derivation was refused otherwise
    wire::Level highest = wire::GENERAL;
    for (const wire::AggregationInput& source : *sources) {
        highest = std::max(highest, load_asset(view, source.asset()).level());
    }
    return highest;
}

}  // namespace sanquan::contracts
