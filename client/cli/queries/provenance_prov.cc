// Provenance as W3C PROV-JSON. Assets and payments are entities, organisations are agents, and aggregations,
// processing steps and trades are activities.
#include <boost/json/array.hpp>
#include <initializer_list>
#include <utility>

#include "client/cli/queries/provenance_graph.h"
#include "client/support/answer.h"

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
        const json::object& record = member_object(asset.entry, "asset");
        json::object entity = attributes(record, {"content", "level"});
        if (asset.entry.contains("effective_status")) {
            entity["sq:status"] = asset.entry.at("effective_status");
        }
        json::array labels;
        for (const char* language : {"zh", "en"}) {
            if (const auto title = member_text(member_object(asset.entry, "title"), language);
                !title.empty()) {
                labels.push_back(json::object{{"$", title}, {"lang", language}});
            }
        }
        if (!labels.empty()) {
            entity["prov:label"] = std::move(labels);
        }
        section("entity")[id] = std::move(entity);
        for (const json::object& share : member_objects(record, "owners")) {
            relate("wasAttributedTo", {{"prov:entity", id},
                                       {"prov:agent", agent(share, "organisation")},
                                       {"sq:basis_points", member_number(share, "basis_points")}});
        }
        if (asset.entry.contains("derivation")) {
            add_derivation(graph, asset, id);
        }
        std::size_t steps = 0;
        for (const json::object& processing : member_objects(asset.entry, "processings")) {
            for (const json::object& step : member_objects(processing, "steps")) {
                const std::string activity = id + "-step-" + std::to_string(++steps);
                add_activity(activity, processing,
                             attributes(step, {"kind", "tool", "tool_version", "input", "output"}));
                relate("used", {{"prov:activity", activity}, {"prov:entity", id}});
                associate(activity, step, "operator");
            }
        }
        for (const json::object& trade : member_objects(asset.entry, "trades")) {
            add_trade(trade, id);
        }
    }

    [[nodiscard]] const json::object& document() const { return document_; }

  private:
    static json::object attributes(const json::object& from,
                                   std::initializer_list<const char*> names) {
        json::object found;
        for (const char* name : names) {
            if (const std::string value = member_text(from, name); !value.empty()) {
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

    std::string agent(const json::object& from, const char* field) {
        std::string id = "id:" + member_text(from, field);
        const json::object type{{"$", "prov:Organization"}, {"type", "prov:QUALIFIED_NAME"}};
        section("agent")[id].emplace_object()["prov:type"] = type;
        return id;
    }

    void associate(const std::string& activity, const json::object& from, const char* role) {
        if (!member_text(from, role).empty()) {
            relate("wasAssociatedWith", {{"prov:activity", activity},
                                         {"prov:agent", agent(from, role)},
                                         {"prov:role", role}});
        }
    }

    void add_activity(const std::string& id, const json::object& dated, json::object activity) {
        activity["prov:endTime"] = rfc3339_text({member_number(dated, "time_ms")}, Zone{0});
        section("activity")[id] = std::move(activity);
    }

    void add_derivation(const ProvenanceGraph& graph, const GraphAsset& product,
                        const std::string& id) {
        const json::object& derivation = member_object(product.entry, "derivation");
        const std::string activity = id + "-aggregation";
        add_activity(activity, derivation, {{"sq:kind", "aggregation"}});
        associate(activity, derivation, "operator");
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

    void add_trade(const json::object& trade, const std::string& asset) {
        const std::string activity = "id:trade-" + member_text(trade, "id");
        json::object facts = attributes(trade, {"kind", "subject"});
        const json::object price =
            attributes(member_object(trade, "price"), {"currency", "amount"});
        facts.insert(price.begin(), price.end());
        add_activity(activity, trade, std::move(facts));
        relate("used", {{"prov:activity", activity}, {"prov:entity", asset}});
        associate(activity, trade, "seller");
        associate(activity, trade, "buyer");
        for (const json::object& part : member_objects(trade, "paid")) {
            const std::string payment = activity + "-to-" + member_text(part, "organisation");
            section("entity")[payment] =
                attributes(member_object(part, "money"), {"currency", "amount"});
            relate("wasGeneratedBy", {{"prov:entity", payment}, {"prov:activity", activity}});
            relate("wasAttributedTo",
                   {{"prov:entity", payment}, {"prov:agent", agent(part, "organisation")}});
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
