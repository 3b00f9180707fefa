// DCAT, DCAT-AP, DCAT-US 3.0 and schema.org as JSON-LD: nested, flattened or expanded.
#include <algorithm>
#include <unordered_map>

#include "client/import/catalogues/graph.h"

namespace sanquan::imports::forms {
namespace {

// BOUND: each level scans its text once more.
constexpr int kFrameDepthMax = 10;

class LinkedDocument {
  public:
    LinkedDocument(Reading& reading, bool is_flattened)
        : reading_(reading),
          graph_(reading, [this](const std::string& id) { return node(id); }, is_flattened) {}

    Status read(std::string_view document) {
        visit(document, Role::kFrame, 0);
        std::erase_if(datasets_, [&](const Span& one) { return described_.contains(one.key); });
        if (datasets_.empty() && !has_catalogue_) {
            return reading_.refuse_form(
                reading_.language.say("JSON-LD without datasets", "不含数据集的 JSON-LD"));
        }
        SANQUAN_TRY(reading_.recognise(form_));
        return reading_.add_spans(datasets_,
                                  [this](json::value& dataset, HarvestedDataset& record) {
                                      return graph_.translate(dataset, record);
                                  });
    }

  private:
    enum class Role { kFrame, kDataset, kPart };

    [[nodiscard]] std::string node(const std::string& id) const {
        const auto found = nodes_.find(id);
        return found == nodes_.end() ? "" : std::string(found->second);
    }

    [[nodiscard]] bool has_type(const std::vector<Span>& members, Words types) const {
        return std::ranges::any_of(
            literals_of(value_of(span_named(members, "@type"))),
            [&](const Literal& type) { return is_among(graph_.plain_name(type.text), types); });
    }

    std::vector<Span> plain_members(std::string_view text) {
        auto members = spans_of(text);
        if (const std::string_view context = span_named(members, "@context"); !context.empty()) {
            graph_.add_context(value_of(context));
            if (context.find("dcat-us") != kNowhere) {
                form_ = "dcat-us";
            } else if (context.find("schema.org") != kNowhere && context.find("dcat") == kNowhere) {
                form_ = "schema-org";
            }
        }
        for (Span& member : members) {
            member.key = graph_.plain_name(member.key);
        }
        return members;
    }

    // Finds the datasets, and remembers where each node with an @id stands.
    void visit(std::string_view text, Role role, int depth) {
        if (depth > kFrameDepthMax || (role == Role::kPart && text.find("id\"") == kNowhere)) {
            return;
        }
        const auto members = plain_members(text);
        if (text.starts_with('[') ||
            (members.size() == 1 && is_among(members[0].key, {"@set", "@list"}))) {
            for (const Span& item : members) {
                visit(item.text, role, depth + 1);
            }
            return;
        }
        const std::string id =
            label_of(value_of(text.starts_with('"') ? text : span_named(members, "@id")));
        const bool is_reference = std::ranges::all_of(
            members, [](const Span& one) { return is_among(one.key, {"@id", "@type"}); });
        if (!id.empty() && !is_reference && nodes_[id].size() < text.size()) {
            nodes_[id] = text;
        }
        if (role != Role::kPart && has_type(members, {"Catalog", "DataCatalog"})) {
            if (!has_catalogue_ && id.find(':') != kNowhere && !id.starts_with("_:")) {
                reading_.harvest.id = tidy(id, TextKind::kName);
            }
            has_catalogue_ = true;
            role = Role::kFrame;
        } else if (role == Role::kDataset ||
                   (role == Role::kFrame && has_type(members, {"Dataset", "DatasetSeries"}))) {
            datasets_.push_back({is_reference ? id : "", text});
            if (!is_reference && !id.empty()) {
                described_.insert(id);
            }
            role = Role::kPart;
        }
        if (role == Role::kFrame && !members.empty()) {
            reading_.pages.note_members(members);
            graph_.set_language(value_of(span_named(members, "@context")));
        }
        for (const Span& member : members) {
            if (member.key == "totalItems" && role == Role::kFrame) {
                graph_.note_page(json::object{{"totalItems", value_of(member.text)}});
            } else if (member.key != "@context") {
                visit(member.text,
                      role == Role::kFrame && member.key == "dataset" ? Role::kDataset : role,
                      depth + 1);
            }
        }
    }

    Reading& reading_;
    Graph graph_;
    std::string form_ = "dcat-jsonld";
    bool has_catalogue_ = false;
    std::vector<Span> datasets_;  // a mere reference has its @id as key
    std::unordered_set<std::string> described_;
    std::unordered_map<std::string, std::string_view> nodes_;
};

}  // namespace

Status read_json_ld(Reading& reading, std::string_view document) {
    const bool is_flattened =
        document.starts_with('[') || !span_named(spans_of(document), "@graph").empty();
    return LinkedDocument(reading, is_flattened).read(document);
}

}  // namespace sanquan::imports::forms
