#include "client/cli/queries/provenance_graph.h"

#include <algorithm>
#include <boost/json/array.hpp>
#include <cstdint>
#include <map>
#include <set>

#include "client/cli/queries/answer_text.h"
#include "client/cli/shell/record_text.h"
#include "client/support/answer.h"
#include "client/support/money_text.h"
#include "client/support/visible.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kGraphAssetsMax = 1'024;  // BOUND: twice what a node sends

std::string graph_field(const Context& context, const json::object& object, const char* field) {
    return object.contains(field) ? value_text(context, field, object.at(field)) : "";
}

void add_trade_lines(const Context& context, const json::object& trade,
                     std::vector<std::string>& lines) {
    const std::string kind = member_text(trade, "kind");
    std::string line = graph_field(context, trade, "time_ms") + "  ";
    line += kind == "sale"         ? context.say("ownership sold", "所有权转让")
            : kind == "settlement" ? context.say("order settled", "订单结算")
                                   : context.say("use paid", "付费使用");
    for (const char* field : {"price", "subject"}) {
        if (trade.contains(field)) {
            line += "  " + graph_field(context, trade, field);
        }
    }
    lines.push_back(line);
    if (trade.contains("buyer")) {
        lines.push_back(
            context.say("  buyer: {0}", "  买方：{0}", graph_field(context, trade, "buyer")));
    }
    for (const json::object& part : member_objects(trade, "paid")) {
        lines.push_back(context.say("  {0} to {1}", "  {0} 付给 {1}",
                                    graph_field(context, part, "money"),
                                    graph_field(context, part, "organisation")));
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

Result<ProvenanceGraph> make_provenance_graph(const json::object& answer) {
    ProvenanceGraph graph;
    std::map<std::string, std::size_t> places;
    for (const char* list : {"nodes", "descendants"}) {
        for (const json::object& entry : member_objects(answer, list)) {
            places.emplace(member_text(entry, "code"), graph.size());
            graph.push_back({member_text(entry, "code"), entry});
        }
    }
    if (graph.empty() || graph.size() > kGraphAssetsMax) {
        return fail(Code::kBadAnswer,
                    "the provenance has " + std::to_string(graph.size()) + " assets");
    }
    for (std::size_t product = 0; product < graph.size(); ++product) {
        for (const json::object& input :
             member_objects(member_object(graph[product].entry, "derivation"), "inputs")) {
            if (const auto source = places.find(member_text(input, "asset"));
                source != places.end()) {
                graph[product].sources.push_back({source->second, member_text(input, "grant")});
                graph[source->second].products.push_back({product, member_text(input, "grant")});
            }
        }
    }
    return graph;
}

std::vector<std::string> asset_lines(const Context& context, const GraphAsset& asset,
                                     std::size_t trades_max) {
    const json::object& entry = asset.entry;
    if (!entry.contains("asset")) {
        return {visible(asset.code), context.say("not open to the public", "未公开")};
    }
    std::vector<std::string> lines{
        graph_field(context, entry, "title") + " (" + visible(asset.code) + ")",
        context.say("status: {0}", "状态：{0}", status_text(context, entry))};
    for (const json::object& share : member_objects(entry, "asset.owners")) {
        lines.push_back(context.say(
            "owner: {0}  {1}%", "所有权人：{0}  {1}%", graph_field(context, share, "organisation"),
            decimal_text(std::to_string(member_number(share, "basis_points")), 2)));
    }
    for (const json::object& processing : member_objects(entry, "processings")) {
        for (const json::object& step : member_objects(processing, "steps")) {
            lines.push_back(context.say(
                "processed: {0}  {1}  {2}", "加工：{0}  {1}  {2}",
                graph_field(context, step, "kind"), graph_field(context, step, "tool"),
                value_text(context, "organisation", json::string(member_text(step, "operator")))));
        }
    }
    const auto trades = member_objects(entry, "trades");
    for (std::size_t i = 0; i < std::min(trades.size(), trades_max); ++i) {
        add_trade_lines(context, trades[i], lines);
    }
    const std::string code = visible(asset.code);
    const auto is_set = [&](const char* flag) {
        return entry.contains(flag) && entry.at(flag) == json::value(true);
    };
    if (trades.size() > trades_max || is_set("trades_left_off")) {
        lines.push_back(context.say("all trades: sanquan trades --asset {0}",
                                    "全部交易：sanquan trades --asset {0}", code));
    }
    if (is_set("processings_left_off")) {
        lines.push_back(context.say("earlier steps: sanquan asset history {0}",
                                    "更早的加工：sanquan asset history {0}", code));
    }
    if (is_set("sources_left_off")) {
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
