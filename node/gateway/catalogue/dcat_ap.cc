#include "node/gateway/catalogue/dcat_ap.h"

#include <array>
#include <boost/json/array.hpp>
#include <boost/json/value.hpp>
#include <chrono>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "ledger/base/rfc3339.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

using ApTerm = std::pair<std::string_view, std::string_view>;

constexpr auto kApClasses = std::to_array<ApTerm>({
    {"dct:publisher", "foaf:Agent"},
    {"dct:accessRights", "dct:RightsStatement"},
    {"dct:license", "dct:LicenseDocument"},
    {"dct:language", "dct:LinguisticSystem"},
    {"dct:accrualPeriodicity", "dct:Frequency"},
    {"dct:spatial", "dct:Location"},
    {"dct:temporal", "dct:PeriodOfTime"},
    {"dct:format", "dct:MediaTypeOrExtent"},
    {"dcat:theme", "http://www.w3.org/2004/02/skos/core#Concept"},
    {"dcat:landingPage", "foaf:Document"},
    {"dcat:mediaType", "dct:MediaType"},
    {"dcat:accessURL", "rdfs:Resource"},
    {"dcat:downloadURL", "rdfs:Resource"},
});

// The European Union's vocabulary of frequencies.
constexpr auto kApFrequencies = std::to_array<ApTerm>({
    {"R/PT1H", "HOURLY"},
    {"R/P1D", "DAILY"},
    {"R/P1W", "WEEKLY"},
    {"R/P1M", "MONTHLY"},
    {"R/P3M", "QUARTERLY"},
    {"R/P6M", "ANNUAL_2"},
    {"R/P1Y", "ANNUAL"},
    {"irregular", "IRREG"},
});

// JSON-LD writes one value bare, and several as an array.
std::span<json::value> property_values(json::object& node, std::string_view property) {
    json::value* found = node.if_contains(property);
    if (found == nullptr) {
        return {};
    }
    return found->is_array() ? std::span(found->get_array().data(), found->get_array().size())
                             : std::span(found, 1);
}

void add_ap_classes(json::object& node) {
    for (const auto& [property, name] : kApClasses) {
        for (json::value& value : property_values(node, property)) {
            if (value.is_object()) {
                value.get_object()["@type"] = name;
            }
        }
    }
}

// A time that is not of RFC 3339 is cut to its day, because XML Schema has no type for it.
void type_ap_date(json::value& date) {
    constexpr std::size_t kDayBytes = 10;
    if (date.is_string()) {
        const std::string written(date.get_string());
        date = parse_rfc3339(written)
                   ? json::object{{"@value", written}, {"@type", "xsd:dateTime"}}
                   : json::object{{"@value", written.substr(0, kDayBytes)}, {"@type", "xsd:date"}};
    }
}

void type_ap_dates(json::object& node) {
    for (const char* property : {"dct:issued", "dct:modified", "dcat:startDate", "dcat:endDate"}) {
        for (json::value& date : property_values(node, property)) {
            type_ap_date(date);
        }
    }
}

void use_ap_vocabularies(json::object& dataset) {
    for (json::value& frequency : property_values(dataset, "dct:accrualPeriodicity")) {
        for (const auto& [period, term] : kApFrequencies) {
            if (frequency.as_object() == json::object{{"rdfs:label", period}}) {
                frequency.as_object()["@id"] =
                    "http://publications.europa.eu/resource/authority/frequency/" +
                    std::string(term);
            }
        }
    }
    for (json::value& theme : property_values(dataset, "dcat:theme")) {
        if (json::object* node = theme.if_object()) {
            const json::value label = node->begin()->value();
            (*node)["http://www.w3.org/2004/02/skos/core#prefLabel"] = label;
        }
    }
}

}  // namespace

void make_ap_dataset(TimeMs changed, json::object& dataset) {
    if (changed.value != 0) {
        const std::chrono::milliseconds time(changed.value);
        dataset["dct:modified"] =
            format_rfc3339(std::chrono::floor<std::chrono::seconds>(time).count());
    }
    if (!dataset.contains("dct:description")) {
        const json::value title = dataset["dct:title"];
        dataset["dct:description"] = title;
    }
    use_ap_vocabularies(dataset);
    add_ap_classes(dataset);
    type_ap_dates(dataset);
    for (json::value& period : property_values(dataset, "dct:temporal")) {
        type_ap_dates(period.as_object());
    }
    // The profile knows no distribution without an address.
    json::array reachable;
    for (json::value& file : property_values(dataset, "dcat:distribution")) {
        if (file.as_object().contains("dcat:accessURL")) {
            add_ap_classes(file.as_object());
            reachable.push_back(std::move(file));
        }
    }
    dataset["dcat:distribution"] = std::move(reachable);
}

}  // namespace sanquan::node
