#include "client/import/catalogues/graph.h"

#include <algorithm>
#include <cstdlib>
#include <span>
#include <utility>

#include "client/import/catalogues/canonical_json.h"

namespace sanquan::imports::forms {
namespace {

constexpr std::size_t kContextEntryBytesMax = 256;
constexpr std::size_t kLanguageTagBytesMax = 36;

bool is_known_namespace(std::string_view space) {
    if (const std::size_t scheme = space.find("://"); scheme != kNowhere) {
        return is_among(
            space.substr(scheme + 3),
            {"www.w3.org/ns/dcat#", "purl.org/dc/terms/", "purl.org/dc/elements/1.1/",
             "xmlns.com/foaf/0.1/", "schema.org/", "www.w3.org/ns/org#",
             "www.w3.org/2004/02/skos/core#", "www.w3.org/2000/01/rdf-schema#",
             "www.w3.org/1999/02/22-rdf-syntax-ns#", "www.w3.org/2006/vcard/ns#",
             "www.w3.org/ns/locn#", "www.w3.org/ns/hydra/core#",
             "project-open-data.cio.gov/v1.1/schema#", "data.resources.gov/ontology/dcat-us#"});
    }
    return is_among(space, {"dcat:", "dct:", "dcterms:", "dc:", "foaf:", "schema:", "org:", "skos:",
                            "rdfs:", "rdf:", "vcard:", "locn:", "hydra:", "pod:", "dcat-us:"});
}

// Links to other datasets and to the catalogue are not followed, or each dataset would hold the whole file.
bool names_a_part(std::string_view name) {
    return is_among(name, {"publisher",
                           "creator",
                           "sourceOrganization",
                           "subOrganizationOf",
                           "parentOrganization",
                           "unitOf",
                           "distribution",
                           "theme",
                           "spatial",
                           "temporal",
                           "spatialCoverage",
                           "license",
                           "format",
                           "mediaType",
                           "accessRights",
                           "accessRestriction",
                           "accrualPeriodicity",
                           "language",
                           "contactPoint",
                           "@set",
                           "@list"});
}

void sort_set(json::array& values) {
    std::map<std::string, json::value> sorted;
    for (auto& value : values) {
        sorted[canonical_json(value)].swap(value);
    }
    values.clear();
    for (auto& entry : sorted) {
        values.push_back(std::move(entry.second));
    }
}

// A context without `@language` keeps the outer one, and null ends it.
std::string language_in(const json::value& context, std::string language) {
    for (const auto& part : each(context)) {
        if (part.is_object() && part.get_object().contains("@language")) {
            language = label_of(term(part, {"@language"})).substr(0, kLanguageTagBytesMax);
        }
    }
    return language;
}

// Only these texts are kept by language.
void tag_plain_texts(std::string_view name, json::value& value, const std::string& language) {
    if (language.empty() ||
        !is_among(name, {"title", "description", "name", "legalName", "prefLabel", "label"})) {
        return;
    }
    for (json::value& item : value.is_array() ? std::span<json::value>(value.get_array())
                                              : std::span<json::value>(&value, 1)) {
        if (item.is_string() && !trim(item.get_string()).empty()) {
            item = json::object{{"@value", item}, {"@language", language}};
        }
    }
}

}  // namespace

Graph::Graph(Reading& reading, FindNode find, bool has_sets)
    : reading_(reading), find_(std::move(find)), has_sets_(has_sets) {}

void Graph::add_context(const json::value& context) {
    for (const auto& part : each(context)) {
        if (const auto* entries = part.if_object()) {
            for (const auto& entry : *entries) {
                if (std::string meaning = address_of(entry.value());
                    !meaning.empty() && meaning.size() <= kContextEntryBytesMax &&
                    !entry.key().starts_with('@')) {
                    context_[entry.key()] = std::move(meaning);
                }
                if (entry.value().is_object() && entry.value().get_object().contains("@language")) {
                    term_languages_[entry.key()] = language_in(entry.value(), "");
                }
            }
        }
    }
}

void Graph::set_language(const json::value& context) {
    language_ = language_in(context, language_);
}

std::string Graph::expanded(std::string_view name) const {
    const std::size_t colon = name.find(':');
    const auto prefix = colon == kNowhere ? context_.end() : context_.find(name.substr(0, colon));
    return prefix == context_.end() ? std::string(name)
                                    : std::string(prefix->second).append(name.substr(colon + 1));
}

std::string Graph::plain_name(std::string_view key) const {
    const auto alias = context_.find(key);
    const std::string name = expanded(alias == context_.end() ? key : alias->second);
    const std::size_t start = name.size() - last_segment(name).size();
    return is_known_namespace(std::string_view(name).substr(0, start)) ? name.substr(start) : name;
}

std::string Graph::reference_of(const json::value& value) const {
    if (!value.is_object()) {
        return value.is_string() ? std::string(value.get_string()) : "";
    }
    std::string id;
    for (const auto& member : value.get_object()) {
        if (const std::string name = plain_name(member.key()); name == "@id") {
            id = label_of(member.value());
        } else if (name != "@type") {
            return "";
        }
    }
    return id;
}

void Graph::embed(json::value& value, bool is_part, int depth) {
    const std::string id = reference_of(value);
    if (!id.empty() && (is_part || id.starts_with("_:")) && depth < kRecordDepthMax &&
        embedded_bytes_ <= kRecordBytesMax && std::ranges::count(open_, id) == 0) {
        const std::string node = find_(id);
        embedded_bytes_ += node.size();
        if (!node.empty() && reading_.expand(node.size())) {
            value = value_of(node);
        }
    }
    open_.push_back(id);
    if (auto* list = value.if_array()) {
        for (auto& item : *list) {
            embed(item, is_part, depth + 1);
        }
        if (has_sets_ && list->size() > 1 &&
            (list->front().is_string() || list->front().is_object())) {
            sort_set(*list);
        }
    } else if (auto* object = value.if_object()) {
        if (label_of(term(value, {"@id"})).starts_with("_:")) {
            object->erase("@id");  // every download labels its blank nodes anew
        }
        for (auto& member : *object) {
            if (const std::string name = plain_name(member.key());
                !is_among(name, {"@id", "@context", "@value"})) {
                embed(member.value(), names_a_part(name), depth + 1);
            }
        }
    }
    open_.pop_back();
}

json::value Graph::plain_terms(const json::value& value, const std::string& outer_language) const {
    if (const auto* list = value.if_array()) {
        json::array items;
        for (const auto& item : *list) {
            items.push_back(plain_terms(item, outer_language));
        }
        return items;
    }
    if (!value.is_object()) {
        return value;
    }
    json::object terms;
    const std::string language = language_in(term(value, {"@context"}), outer_language);
    for (const auto& member : value.get_object()) {
        const std::string name = plain_name(member.key());
        json::value plain = name == "@id" ? json::value(expanded(label_of(member.value())))
                                          : plain_terms(member.value(), language);
        const auto own = term_languages_.find(std::string_view(member.key()));
        tag_plain_texts(name, plain, own == term_languages_.end() ? language : own->second);
        if (name == "@set" || name == "@list") {
            return plain;
        }
        if (json::value& held = terms[name]; held.is_null()) {
            held = std::move(plain);
        } else if (held != plain) {  // two keys mean the same term
            if (!held.is_array()) {
                held = json::array(1, held);
            }
            held.get_array().insert(held.get_array().end(), each(plain).begin(), each(plain).end());
        }
    }
    return terms;
}

json::value Graph::translate(json::value& dataset, HarvestedDataset& record) {
    embedded_bytes_ = 0;
    add_context(term(dataset, {"@context"}));
    embed(dataset, true, 0);
    json::value terms = plain_terms(dataset, language_);
    if (embedded_bytes_ > kRecordBytesMax || !terms.is_object()) {
        record.left_out = reading_.language.say("damaged, or beyond 8 MiB with its parts",
                                                "已损坏，或连同各部分超过 8 MiB");
        return nullptr;
    }
    if (!reference_of(dataset).empty()) {
        record.left_out = reading_.language.say("described in another file", "描述位于其他文件");
        return nullptr;
    }
    if (term(terms, {"title"}).is_null()) {
        translate_schema_org(terms);
    } else if (term(terms, {"identifier"}).is_null()) {
        terms.get_object().insert_or_assign("identifier", label_of(term(terms, {"@id"})));
    }
    return terms;
}

void Graph::note_page(const json::value& page) {
    const std::string total = label_of(term(plain_terms(page, ""), {"totalItems"}));
    reading_.announced =
        std::max<std::size_t>(reading_.announced, std::strtoul(total.c_str(), nullptr, 10));
}

}  // namespace sanquan::imports::forms
