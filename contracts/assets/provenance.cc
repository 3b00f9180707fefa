#include "contracts/assets/provenance.h"

#include <algorithm>
#include <map>

#include "contracts/rights/asset_records.h"

namespace sanquan::contracts {

namespace {

// The newest processings, while `steps_left` has room for their steps.
void add_processings(const ReadView& view, ProvenanceNode& node, std::size_t& steps_left) {
    std::uint32_t number = node.record.processings();
    for (; number > 0; --number) {
        auto record =
            load_existing<wire::ProcessingRecord>(view, keys::processing(node.asset, number));
        const auto steps = static_cast<std::size_t>(record.steps_size());
        if (steps > steps_left) {
            break;
        }
        steps_left -= steps;
        node.processings.push_back(std::move(record));
    }
    std::reverse(node.processings.begin(), node.processings.end());
    node.processings_left_off = number > 0;
}

ProvenanceNode describe(const ReadView& view, const std::string& asset, std::size_t& steps_left) {
    ProvenanceNode node;
    node.asset = asset;
    node.record = load_asset(view, asset);
    node.dataset = load_existing<wire::DatasetRecord>(view, keys::dataset(asset));
    node.derivation = load<wire::DerivationRecord>(view, keys::derivation(asset));
    add_processings(view, node, steps_left);
    for (const wire::Stage stage : {wire::AGGREGATED, wire::PROCESSED}) {
        if (auto reason =
                load<wire::NotNeededRecord>(view, keys::not_needed(asset, name_of(stage)))) {
            node.not_needed.emplace_back(name_of(stage), std::move(*reason));
        }
    }
    return node;
}

}  // namespace

std::optional<Provenance> provenance_of(const ReadView& view, std::string_view asset) {
    if (require_asset(view, asset).refused()) {
        return std::nullopt;
    }
    Provenance graph;
    std::size_t steps_left = kProvenanceStepsMax;
    std::map<std::string, std::size_t> index;  // two paths may lead to one source
    graph.nodes.push_back(describe(view, std::string(asset), steps_left));
    index.emplace(asset, 0);
    for (std::size_t next = 0; next < graph.nodes.size(); ++next) {
        const auto derivation = graph.nodes[next].derivation.value_or(wire::DerivationRecord());
        for (const wire::AggregationInput& input : derivation.inputs()) {
            const bool known = index.contains(input.asset());
            if (!known && graph.nodes.size() >= kProvenanceNodesMax) {
                graph.nodes[next].sources_left_off = true;
                continue;
            }
            if (!known) {
                index.emplace(input.asset(), graph.nodes.size());
                graph.nodes.push_back(describe(view, input.asset(), steps_left));
            }
            graph.nodes[next].sources.push_back(
                {index.at(input.asset()), input.grant(),
                 load_existing<wire::GrantRecord>(view, keys::grant(input.grant()))});
        }
    }
    return graph;
}

}  // namespace sanquan::contracts
