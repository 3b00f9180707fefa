// DCAT and DCAT-AP as RDF. Each subject becomes a node of expanded JSON-LD.
#include "client/import/catalogues/rdf.h"

#include <boost/json/serialize.hpp>
#include <unordered_map>
#include <utility>

#include "client/import/catalogues/decode.h"
#include "client/import/catalogues/graph.h"

namespace sanquan::imports::forms {
namespace {

class RdfDocument {
  public:
    explicit RdfDocument(Reading& reading)
        : reading_(reading),
          graph_(reading, [this](const std::string& id) { return node(id); }, true) {}

    Status add(const std::string& subject, const std::string& predicate, const json::value& value,
               std::size_t line) {
        const std::string object = label_of(term(value, {"@id"}));
        const bool is_type = predicate.starts_with(kRdfNamespace) && predicate.ends_with("#type");
        const std::string text =
            is_type ? json::serialize(json::string_view(object)) : json::serialize(value);
        if (!reading_.expand(subject.size() + predicate.size() + text.size())) {
            return reading_.check_expansion();
        }
        nodes_[subject].emplace_back(&*predicates_.insert(is_type ? "@type" : predicate).first,
                                     text);
        const std::string name = graph_.plain_name(is_type ? object : predicate);
        // DCAT's own `next` and `prev` link the datasets of a series.
        if (is_type || predicate.find("/ns/hydra/") != kNowhere ||
            predicate.find("/ns/activitystreams") != kNowhere) {
            reading_.pages.note(subject, predicate, value);
        }
        if (is_type ? is_among(name, {"Dataset", "DatasetSeries"}) : name == "dataset") {
            if (const std::string& id = is_type ? subject : object; listed_.insert(id).second) {
                datasets_.emplace_back(id, line);
            }
        } else if (is_among(name, {"Catalog", "DataCatalog"}) &&
                   !std::exchange(has_catalogue_, true)) {
            reading_.harvest.id = subject.starts_with("_:") || subject.find(':') == kNowhere
                                      ? ""
                                      : tidy(subject, TextKind::kName);
        } else if (name == "totalItems") {
            graph_.note_page(json::object{{name, value}});
        }
        return {};
    }

    Status hand_over() {
        if (datasets_.empty() && !has_catalogue_) {
            return reading_.refuse_form(
                reading_.language.say("RDF without datasets", "不含数据集的 RDF"));
        }
        for (const auto& [id, line] : datasets_) {
            HarvestedDataset record;
            record.place = reading_.place(line);
            json::value dataset = json::object{{"@id", id}};
            const json::value terms = graph_.translate(dataset, record);
            SANQUAN_TRY(reading_.add(std::move(record), dataset, terms));
        }
        return {};
    }

  private:
    [[nodiscard]] std::string node(const std::string& id) const {
        const auto found = nodes_.find(id);
        if (found == nodes_.end()) {
            return "";
        }
        std::map<std::string_view, std::string> lists;
        for (const auto& [predicate, value] : found->second) {
            std::string& list = lists[*predicate];
            list.append(list.empty() ? "" : ",").append(value);
        }
        std::string text = std::string("{\"@id\":").append(json::serialize(json::string_view(id)));
        for (const auto& [predicate, list] : lists) {
            text.append(",")
                .append(json::serialize(json::string_view(predicate)))
                .append(":[")
                .append(list)
                .append("]");
        }
        return decode_text(text + "}", "UTF-8")->text;  // an escape may have named half a character
    }

    Reading& reading_;
    Graph graph_;
    bool has_catalogue_ = false;
    std::unordered_set<std::string> predicates_;
    std::unordered_map<std::string, std::vector<std::pair<const std::string*, std::string>>> nodes_;
    std::unordered_set<std::string> listed_;
    std::vector<std::pair<std::string, std::size_t>> datasets_;  // with their lines
};

}  // namespace

json::value rdf_resource(const std::string& id) { return json::object{{"@id", id}}; }

json::value rdf_literal(const std::string& text, const std::string& language,
                        const std::string& type) {
    json::object literal{{"@value", text}};
    if (!type.empty()) {
        literal["@type"] = type;
    } else if (!language.empty()) {
        literal["@language"] = lower_case(language);
    }
    return literal;
}

Status read_rdf(Reading& reading, std::string_view text, bool is_xml) {
    SANQUAN_TRY(reading.recognise(is_xml ? "rdf-xml" : "turtle"));
    reading.pages.begin_page();
    RdfDocument document(reading);
    SANQUAN_TRY((is_xml ? parse_rdf_xml : parse_turtle)(
        reading, text, std::bind_front(&RdfDocument::add, &document)));
    return document.hand_over();
}

}  // namespace sanquan::imports::forms
