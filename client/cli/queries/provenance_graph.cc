#include "client/cli/queries/provenance_graph.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>

#include "client/cli/queries/answer_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kGraphAssetsMax = 1'024;  // BOUND: twice what a node sends

std::string graph_field(const Context& context, const char* field, const std::string& value) {
    return value_text(context, field, json::string(value));
}

void add_trade_lines(const Context& context, const api::Trade& trade,
                     std::vector<std::string>& lines) {
    const std::string kind = trade.kind();
    std::string line = graph_field(context, "time_ms", std::to_string(trade.time_ms())) + "  ";
    line += kind == "sale"         ? context.say("ownership sold", "所有权转让")
            : kind == "settlement" ? context.say("order settled", "订单结算")
            : kind == "refund"     ? context.say("refunded", "退款")
                                   : context.say("use paid", "付费使用");
    line += trade.has_price() ? "  " + value_text(context, "price", trade.price().json()) : "";
    line += trade.has_subject() ? "  " + graph_field(context, "subject", trade.subject()) : "";
    lines.push_back(line);
    if (trade.has_buyer()) {
        lines.push_back(context.say("  buyer: {0}", "  买方：{0}",
                                    graph_field(context, "buyer", trade.buyer())));
    }
    for (const auto& part : trade.paid()) {
        lines.push_back(context.say("  {0} to {1}", "  {0} 付给 {1}",
                                    value_text(context, "money", part.money().json()),
                                    graph_field(context, "organisation", part.organisation())));
    }
}

// Draws one direction. An asset that two paths reach is described once.
struct TreeWriter {
    const Context& context;
    const ProvenanceGraph& graph;
    std::vector<GraphLink> GraphAsset::* links;
    std::set<std::size_t> described = {0};
    std::string text = {};

    void add_below(std::size_t parent, const std::string& indent) {
        const std::vector<GraphLink>& children = graph[parent].*links;
        for (const GraphLink& child : children) {
            const bool is_last = &child == &children.back();
            const bool is_new = described.insert(child.asset).second;
            const std::string inner = indent + (is_last ? "   " : "│  ");
            const auto lines = asset_lines(context, graph[child.asset], is_new ? SIZE_MAX : 0);
            text.append(indent)
                .append(is_last ? "└─ " : "├─ ")
                .append(paint(context, 'b', lines.front()));
            text.append(is_new ? "\n" : context.say("  (see above)\n", "（见上文）\n"));
            text += context.say("{0}under grant {1}\n", "{0}依据授权 {1}\n", inner,
                                visible(child.grant));
            if (is_new) {
                for (std::size_t i = 1; i < lines.size(); ++i) {
                    text.append(inner).append(lines[i]).append("\n");
                }
                add_below(child.asset, inner);
            }
        }
    }
};

}  // namespace

Result<ProvenanceGraph> make_provenance_graph(const api::Provenance& answer) {
    ProvenanceGraph graph;
    std::map<std::string, std::size_t> places;
    for (const auto& list : {answer.nodes(), answer.descendants()}) {
        for (const auto& entry : list) {
            places.emplace(entry.code(), graph.size());
            graph.push_back({entry.code(), entry});
        }
    }
    if (graph.empty() || graph.size() > kGraphAssetsMax) {
        return fail(Code::kBadAnswer,
                    "the provenance has " + std::to_string(graph.size()) + " assets");
    }
    for (std::size_t product = 0; product < graph.size(); ++product) {
        for (const auto& input : graph[product].entry.derivation().inputs()) {
            if (const auto source = places.find(input.asset()); source != places.end()) {
                graph[product].sources.push_back({source->second, input.grant()});
                graph[source->second].products.push_back({product, input.grant()});
            }
        }
    }
    return graph;
}

std::vector<std::string> asset_lines(const Context& context, const GraphAsset& asset,
                                     std::size_t trades_max) {
    const api::ProvenanceNode& entry = asset.entry;
    if (!entry.has_asset()) {
        return {visible(asset.code), context.say("not open to the public", "未公开")};
    }
    std::vector<std::string> lines{
        value_text(context, "title", entry.title().json()) + " (" + visible(asset.code) + ")",
        context.say("status: {0}", "状态：{0}", status_text(context, entry.json()))};
    for (const auto& share : entry.asset().owners()) {
        lines.push_back(context.say("owner: {0}  {1}%", "所有权人：{0}  {1}%",
                                    graph_field(context, "organisation", share.organisation()),
                                    decimal_text(std::to_string(share.basis_points()), 2)));
    }
    for (const auto& processing : entry.processings()) {
        for (const auto& step : processing.steps()) {
            lines.push_back(context.say("processed: {0}  {1}  {2}", "加工：{0}  {1}  {2}",
                                        graph_field(context, "kind", step.kind_text()),
                                        graph_field(context, "tool", step.tool()),
                                        graph_field(context, "organisation", step.operator_())));
        }
    }
    for (const auto& rows : {entry.trades(), entry.refunds()}) {
        for (std::size_t i = 0; i < std::min(rows.size(), trades_max); ++i) {
            add_trade_lines(context, rows[i], lines);
        }
    }
    const std::string code = visible(asset.code);
    if (entry.refunds().size() > trades_max || entry.refunds_left_off()) {
        lines.push_back(context.say("all refunds: sanquan deals --asset {0}",
                                    "全部退款：sanquan deals --asset {0}", code));
    }
    if (entry.trades().size() > trades_max || entry.trades_left_off()) {
        lines.push_back(context.say("all trades: sanquan trades --asset {0}",
                                    "全部交易：sanquan trades --asset {0}", code));
    }
    if (entry.processings_left_off()) {
        lines.push_back(context.say("earlier steps: sanquan asset history {0}",
                                    "更早的加工：sanquan asset history {0}", code));
    }
    if (entry.sources_left_off()) {
        lines.push_back(context.say("more sources: sanquan asset provenance {0}",
                                    "更多来源：sanquan asset provenance {0}", code));
    }
    return lines;
}

std::string provenance_tree(const Context& context, const ProvenanceGraph& graph) {
    std::string text;
    for (const std::string& line : asset_lines(context, graph.front(), SIZE_MAX)) {
        text.append(text.empty() ? paint(context, 'b', line) : "  " + line).append("\n");
    }
    const auto add = [&](const char* heading, std::vector<GraphLink> GraphAsset::* links) {
        TreeWriter tree{context, graph, links};
        tree.add_below(0, "");
        text.append(heading).append(tree.text.empty() ? context.say("  none found\n", "  未找到\n")
                                                      : tree.text);
    };
    add(context.say("\nSources\n", "\n数据来源\n"), &GraphAsset::sources);
    add(context.say("\nProducts made from it\n", "\n衍生产品\n"), &GraphAsset::products);
    return text;
}

}  // namespace sanquan::cli
