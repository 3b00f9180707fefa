// A provenance answer as one graph of sources and products, and the four ways to show it.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"

namespace sanquan::cli {

struct GraphLink {
    std::size_t asset = 0;  // index in the graph
    std::string grant;      // under which the source was used
};

struct GraphAsset {
    std::string code;
    api::ProvenanceNode entry;
    std::vector<GraphLink> sources = {};
    std::vector<GraphLink> products = {};
};

// The asset that was asked for comes first.
using ProvenanceGraph = std::vector<GraphAsset>;

// kBadAnswer if it has no assets, or too many.
Result<ProvenanceGraph> make_provenance_graph(const api::Provenance& answer);

// Title and code, then status, owners, processing steps and the newest `trades_max` trades. Safe for a terminal.
std::vector<std::string> asset_lines(const Context& context, const GraphAsset& asset,
                                     std::size_t trades_max);

std::string provenance_tree(const Context& context, const ProvenanceGraph& graph);
std::string provenance_dot(const Context& context, const ProvenanceGraph& graph);
std::string provenance_svg(const Context& context, const ProvenanceGraph& graph);
// W3C PROV-JSON. `chain` makes the identifiers unique across ledgers.
boost::json::object provenance_prov(const ProvenanceGraph& graph, const std::string& chain);

}  // namespace sanquan::cli
