// Provenance as W3C PROV-JSON. Assets and payments are entities, organisations are agents, and aggregations,
// processing steps and trades are activities.
#include <boost/json/array.hpp>
#include <initializer_list>
#include <utility>

#include "client/api/answers.h"
#include "client/cli/queries/provenance_graph.h"

namespace sanquan::cli {
namespace {

namespace json = boost::json;

class ProvDocument {
  public:
    explicit ProvDocument(const std::string& chain) {
        document_["prefix"] =
            json::object{{"sq", "urn:sanquan:term:"}, {"id", "urn:sanquan:" + chain + ":"}};
    }

    void add_asset(const ProvenanceGraph& graph, const GraphAsset& asset) {
        const std::string id = "id:" + asset.code;
        const api::AssetRecord record = asset.entry.asset();
        json::object entity =
            attributes({{"content", record.content()}, {"level", record.level_text()}});
        if (asset.entry.has_effective_status()) {
            entity["sq:status"] = asset.entry.effective_status();
        }
        json::array labels;
        const api::Text titles = asset.entry.title();
        for (const auto& [language, title] : {std::pair{"zh", titles.zh()}, {"en", titles.en()}}) {
            if (!title.empty()) {
                labels.push_back(json::object{{"$", title}, {"lang", language}});
            }
        }
        if (!labels.empty()) {
            entity["prov:label"] = std::move(labels);
        }
        section("entity")[id] = std::move(entity);
        for (const auto& share : record.owners()) {
            relate("wasAttributedTo", {{"prov:entity", id},
                                       {"prov:agent", agent(share.organisation())},
                                       {"sq:basis_points", share.basis_points()}});
        }
        if (asset.entry.has_derivation()) {
            add_derivation(graph, asset, id);
        }
        std::size_t steps = 0;
        for (const auto& processing : asset.entry.processings()) {
            for (const auto& step : processing.steps()) {
                const std::string activity = id + "-step-" + std::to_string(++steps);
                add_activity(activity, {processing.time_ms()},
                             attributes({{"kind", step.kind_text()},
                                         {"tool", step.tool()},
                                         {"tool_version", step.tool_version()},
                                         {"input", step.input()},
                                         {"output", step.output()}}));
                relate("used", {{"prov:activity", activity}, {"prov:entity", id}});
                associate(activity, step.operator_(), "operator");
            }
        }
        for (const auto& trade : asset.entry.trades()) {
            add_trade(trade, id);
        }
    }

    [[nodiscard]] const json::object& document() const { return document_; }

  private:
    static json::object attributes(
        std::initializer_list<std::pair<const char*, std::string>> values) {
        json::object found;
        for (const auto& [name, value] : values) {
            if (!value.empty()) {
                found[std::string("sq:") + name] = value;
            }
        }
        return found;
    }

    json::object& section(const char* name) {
        return document_.emplace(name, json::object()).first->value().get_object();
    }

    void relate(const char* relation, json::object ends) {
        section(relation)["_:r" + std::to_string(++relations_)] = std::move(ends);
    }

    std::string agent(const std::string& organisation) {
        std::string id = "id:" + organisation;
        const json::object type{{"$", "prov:Organization"}, {"type", "prov:QUALIFIED_NAME"}};
        section("agent")[id].emplace_object()["prov:type"] = type;
        return id;
    }

    void associate(const std::string& activity, const std::string& organisation, const char* role) {
        if (!organisation.empty()) {
            relate("wasAssociatedWith", {{"prov:activity", activity},
                                         {"prov:agent", agent(organisation)},
                                         {"prov:role", role}});
        }
    }

    void add_activity(const std::string& id, TimeMs end, json::object activity) {
        activity["prov:endTime"] = rfc3339_text(end, Zone{0});
        section("activity")[id] = std::move(activity);
    }

    void add_derivation(const ProvenanceGraph& graph, const GraphAsset& product,
                        const std::string& id) {
        const api::DerivationRecord derivation = product.entry.derivation();
        const std::string activity = id + "-aggregation";
        add_activity(activity, {derivation.time_ms()}, {{"sq:kind", "aggregation"}});
        associate(activity, derivation.operator_(), "operator");
        relate("wasGeneratedBy", {{"prov:entity", id}, {"prov:activity", activity}});
        for (const GraphLink& link : product.sources) {
            const std::string source = "id:" + graph[link.asset].code;
            relate(
                "used",
                {{"prov:activity", activity}, {"prov:entity", source}, {"sq:grant", link.grant}});
            relate("wasDerivedFrom", {{"prov:generatedEntity", id},
                                      {"prov:usedEntity", source},
                                      {"prov:activity", activity}});
        }
    }

    void add_trade(const api::Trade& trade, const std::string& asset) {
        const std::string activity = "id:trade-" + trade.id();
        json::object facts = attributes({{"kind", trade.kind()}, {"subject", trade.subject()}});
        const json::object price = attributes(
            {{"currency", trade.price().currency()}, {"amount", trade.price().amount()}});
        facts.insert(price.begin(), price.end());
        add_activity(activity, {trade.time_ms()}, std::move(facts));
        relate("used", {{"prov:activity", activity}, {"prov:entity", asset}});
        associate(activity, trade.seller(), "seller");
        associate(activity, trade.buyer(), "buyer");
        for (const auto& part : trade.paid()) {
            const std::string payment = activity + "-to-" + part.organisation();
            section("entity")[payment] = attributes(
                {{"currency", part.money().currency()}, {"amount", part.money().amount()}});
            relate("wasGeneratedBy", {{"prov:entity", payment}, {"prov:activity", activity}});
            relate("wasAttributedTo",
                   {{"prov:entity", payment}, {"prov:agent", agent(part.organisation())}});
        }
    }

    json::object document_;
    std::size_t relations_ = 0;
};

}  // namespace

json::object provenance_prov(const ProvenanceGraph& graph, const std::string& chain) {
    ProvDocument prov(chain);
    for (const GraphAsset& asset : graph) {
        prov.add_asset(graph, asset);
    }
    return prov.document();
}

}  // namespace sanquan::cli
