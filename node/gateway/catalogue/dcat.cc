#include "node/gateway/catalogue/dcat.h"

#include <boost/json/array.hpp>
#include <boost/json/serialize.hpp>
#include <string_view>
#include <utility>
#include <vector>

#include "ledger/base/rfc3339.h"
#include "ledger/crypto/digest.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/dataset_rules.h"
#include "ledger/model/day_span.h"
#include "node/gateway/catalogue/dcat_ap.h"

namespace sanquan::node {
namespace {

namespace json = boost::json;

// Catalogues know only periods of ISO 8601, and daily is the nearest to working days.
std::string exported_frequency(const wire::Dataset& dataset) {
    const std::string& frequency = dataset.accrual_periodicity();
    return frequency == kWorkingDaysFrequency ? "R/P1D" : frequency;
}

// Drops the members that say nothing.
json::object stated(json::object all) {
    json::object kept;
    for (auto& member : all) {
        json::value& value = member.value();
        if (!value.is_null() && !(value.is_string() && value.get_string().empty()) &&
            !(value.is_array() && value.get_array().empty())) {
            kept[member.key()] = std::move(value);
        }
    }
    return kept;
}

std::string either(const std::string& first, const std::string& second) {
    return first.empty() ? second : first;
}

template <typename Items, typename Write>
json::array array_of(const Items& items, const Write& write) {
    json::array array;
    for (const auto& item : items) {
        array.emplace_back(write(item));
    }
    return array;
}

json::array text_array(const google::protobuf::RepeatedPtrField<std::string>& texts) {
    return array_of(texts, [](const std::string& text) { return json::string(text); });
}

// The same names as in a provenance document.
std::string urn_of(const std::string& chain, const std::string& id) {
    return "urn:sanquan:" + chain + ":" + id;
}

// The text as an IRI, or empty if it is not an address.
std::string iri_of(const std::string& text) {
    const std::size_t end =
        text.find_first_not_of("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789");
    if (end == 0 || end == std::string::npos || text.compare(end, 3, "://") != 0) {
        return {};
    }
    std::string iri;
    for (const char c : text) {
        const bool is_barred = static_cast<unsigned char>(c) >= 0x80 ||
                               std::string_view(" \t\n<>\"{}[]|\\^`").find(c) != std::string::npos;
        iri += is_barred ? '%' + to_hex(std::string(1, c)) : std::string(1, c);
    }
    return iri;
}

// DCAT wants a resource where publishers often give words, so words become a node with a label.
json::value resource(const std::string& text) {
    if (text.empty()) {
        return nullptr;
    }
    const std::string iri = iri_of(text);
    return iri.empty() ? json::object{{"rdfs:label", text}} : json::object{{"@id", iri}};
}

json::value media_type_node(const std::string& type) {
    return resource(type.empty() ? "" : "https://www.iana.org/assignments/media-types/" + type);
}

json::value date_literal(const std::string& date) {
    if (date.size() > 10 || !is_dataset_date(date)) {
        return json::string(date);
    }
    const char* partial = date.size() == 4 ? "xsd:gYear" : "xsd:gYearMonth";
    return json::object{{"@value", date}, {"@type", date.size() == 10 ? "xsd:date" : partial}};
}

json::value period_node(const std::string& period) {
    const std::size_t slash = period.find('/');
    if (slash == std::string::npos || !is_dataset_date(period.substr(0, slash)) ||
        !is_dataset_date(period.substr(slash + 1))) {
        return resource(period);
    }
    return json::object{{"@type", "dct:PeriodOfTime"},
                        {"dcat:startDate", date_literal(period.substr(0, slash))},
                        {"dcat:endDate", date_literal(period.substr(slash + 1))}};
}

// The tag, or nothing if it would make an RDF reader refuse the whole document.
std::string usable_tag(const std::string& tag) {
    bool has_subtag = false;
    char last = '-';
    for (const char c : tag) {
        const bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        if (!is_letter && !(has_subtag && c >= '0' && c <= '9') && !(c == '-' && last != '-')) {
            return {};
        }
        has_subtag = has_subtag || c == '-';
        last = c;
    }
    return last == '-' ? "" : tag;
}

json::array in_languages(const wire::Text& text, const wire::DatasetDetails& details,
                         const std::string& (wire::Translation::*translated)() const) {
    json::array values;
    const auto add = [&](const std::string& language, const std::string& value) {
        if (!value.empty()) {
            values.emplace_back(stated({{"@language", language}, {"@value", value}}));
        }
    };
    add("zh", text.zh());
    add("en", text.en());
    for (const auto& translation : details.translations()) {
        add(usable_tag(translation.language()), (translation.*translated)());
    }
    return values;
}

json::value publisher_node(const CatalogueEntry& entry, const char* name, const char* parent) {
    // BOUND: readers refuse deep nesting, and one dataset must not spoil the whole catalogue.
    constexpr int kLevelsMax = 12;
    const auto& path = entry.details().publisher_path();
    json::value node;
    const auto descend = [&](const std::string& organisation) {
        node = stated({{"@type", "org:Organization"}, {name, organisation}, {parent, node}});
    };
    for (int level = 0; level + 1 < path.size() && level < kLevelsMax; ++level) {
        descend(path[level]);
    }
    descend(path.empty() ? entry.dataset().publisher() : *path.rbegin());
    return node;
}

// A dataset without a list of files is reached through its landing page.
std::vector<wire::Distribution> distributions_of(const CatalogueEntry& entry) {
    const auto& listed = entry.details().distributions();
    std::vector<wire::Distribution> files(listed.begin(), listed.end());
    if (files.empty() && !entry.dataset().landing_page().empty()) {
        files.emplace_back().set_access_url(entry.dataset().landing_page());
        files.back().set_media_type(entry.dataset().media_type());
    }
    return files;
}

json::object json_ld_dataset(const std::string& chain, const CatalogueEntry& entry) {
    const wire::Dataset& dataset = entry.dataset();
    const wire::DatasetDetails& details = entry.details();
    const std::string licence = either(details.license_text(), dataset.license());
    const auto file_node = [&](const wire::Distribution& file) {
        return stated({{"@type", "dcat:Distribution"},
                       {"dct:title", file.title()},
                       {"dcat:downloadURL", resource(file.download_url())},
                       {"dcat:accessURL", resource(either(file.access_url(), file.download_url()))},
                       {"dcat:mediaType", media_type_node(file.media_type())},
                       {"dct:format", resource(file.format())},
                       {"dct:license", resource(either(file.license(), dataset.license()))}});
    };
    const auto owner_node = [&](const wire::OwnershipShare& share) {
        return json::object{{"@id", urn_of(chain, share.organisation())}};
    };
    const wire::AccessLevel access = entry.asset.access();
    const std::string right =
        access == wire::RESTRICTED_PUBLIC ? "RESTRICTED" : wire::AccessLevel_Name(access);
    return stated(
        {{"@id", urn_of(chain, entry.code)},
         {"@type", "dcat:Dataset"},
         {"dct:identifier", entry.code},
         {"dct:title", in_languages(dataset.title(), details, &wire::Translation::title)},
         {"dct:description",
          in_languages(details.description(), details, &wire::Translation::description)},
         {"dct:publisher", publisher_node(entry, "foaf:name", "org:subOrganizationOf")},
         {"dct:rightsHolder", array_of(entry.asset.owners(), owner_node)},
         {"dct:accessRights",
          resource("http://publications.europa.eu/resource/authority/access-right/" + right)},
         {"dct:license", resource(licence)},
         {"dcat:keyword", text_array(dataset.keywords())},
         {"dcat:theme", array_of(details.themes(), resource)},
         {"dct:language", array_of(details.languages(), resource)},
         {"dct:issued", date_literal(dataset.issued())},
         {"dct:modified", date_literal(dataset.modified())},
         {"dct:accrualPeriodicity", resource(exported_frequency(dataset))},
         {"dct:spatial", resource(either(details.outline(), dataset.spatial()))},
         {"dct:temporal", period_node(dataset.temporal())},
         {"dcat:landingPage", resource(dataset.landing_page())},
         {"dcat:distribution", array_of(distributions_of(entry), file_node)}});
}

json::object us_dataset(const CatalogueEntry& entry) {
    const wire::Dataset& dataset = entry.dataset();
    const wire::DatasetDetails& details = entry.details();
    const auto file_node = [](const wire::Distribution& file) {
        return stated({{"@type", "dcat:Distribution"},
                       {"title", file.title()},
                       {"downloadURL", file.download_url()},
                       {"accessURL", file.access_url()},
                       {"mediaType", file.media_type()},
                       {"format", file.format()},
                       {"license", file.license()}});
    };
    const std::string title = either(dataset.title().en(), dataset.title().zh());
    const std::string about = either(details.description().en(), details.description().zh());
    const std::string registered =
        format_rfc3339(static_cast<std::int64_t>(entry.registration.registered_ms() / 1'000));
    const wire::AccessLevel access = entry.asset.access();
    const char* closed = access == wire::RESTRICTED_PUBLIC ? "restricted public" : "non-public";
    return stated({{"@type", "dcat:Dataset"},
                   {"identifier", entry.code},
                   {"title", title},
                   {"description", either(about, title)},
                   {"publisher", publisher_node(entry, "name", "subOrganizationOf")},
                   {"accessLevel", access == wire::PUBLIC ? "public" : closed},
                   {"license", either(details.license_text(), dataset.license())},
                   {"keyword", text_array(dataset.keywords())},
                   {"theme", text_array(details.themes())},
                   {"language", text_array(details.languages())},
                   {"issued", dataset.issued()},
                   {"modified", either(dataset.modified(), registered)},
                   {"accrualPeriodicity", exported_frequency(dataset)},
                   {"spatial", either(details.outline(), dataset.spatial())},
                   {"temporal", dataset.temporal()},
                   {"landingPage", dataset.landing_page()},
                   {"distribution", array_of(distributions_of(entry), file_node)}});
}

json::object json_ld_download(const DcatDownload& file, const std::string& media_type) {
    // SPDX has no term for SM3, so its object identifier names it.
    const char* algorithm = file.algorithm == HashAlgorithm::kSm3
                                ? "urn:oid:1.2.156.10197.1.401"
                                : "http://spdx.org/rdf/terms#checksumAlgorithm_sha256";
    json::object node = stated({{"@context", json::object{{"spdx", "http://spdx.org/rdf/terms#"}}},
                                {"@type", "dcat:Distribution"},
                                {"dct:title", file.name},
                                {"dcat:downloadURL", resource(file.address)},
                                {"dcat:accessURL", resource(file.address)},
                                {"dcat:mediaType", media_type_node(media_type)},
                                {"dct:license", resource(file.terms)}});
    node["spdx:checksum"] = json::object{
        {"@type", "spdx:Checksum"},
        {"spdx:algorithm", json::object{{"@id", algorithm}, {"@type", "spdx:ChecksumAlgorithm"}}},
        {"spdx:checksumValue",
         json::object{{"@value", file.fingerprint}, {"@type", "xsd:hexBinary"}}}};
    if (file.size != 0) {
        node["dcat:byteSize"] = json::object{{"@value", std::to_string(file.size)},
                                             {"@type", "xsd:nonNegativeInteger"}};
    }
    return node;
}

json::object us_download(const DcatDownload& file, const std::string& media_type) {
    return stated({{"@type", "dcat:Distribution"},
                   {"title", file.name},
                   {"downloadURL", file.address},
                   {"mediaType", either(media_type, "application/octet-stream")},
                   {"license", file.terms},
                   {file.algorithm == HashAlgorithm::kSm3 ? "sanquan:sm3" : "sanquan:sha256",
                    file.fingerprint}});
}

// It comes before the publisher's own links, because it alone is known to work.
void add_download(bool is_us, const DcatDownload& file, const std::string& media_type,
                  json::object& record) {
    json::value& listed = record[is_us ? "distribution" : "dcat:distribution"];
    json::array& files = listed.is_array() ? listed.get_array() : listed.emplace_array();
    files.insert(files.begin(),
                 is_us ? us_download(file, media_type) : json_ld_download(file, media_type));
    if (!file.terms.empty()) {
        record[is_us ? "license" : "dct:license"] =
            is_us ? json::value(file.terms) : resource(file.terms);
    }
}

}  // namespace

json::object dcat_context() {
    return {{"dcat", "http://www.w3.org/ns/dcat#"},
            {"dct", "http://purl.org/dc/terms/"},
            {"foaf", "http://xmlns.com/foaf/0.1/"},
            {"org", "http://www.w3.org/ns/org#"},
            {"rdfs", "http://www.w3.org/2000/01/rdf-schema#"},
            {"xsd", "http://www.w3.org/2001/XMLSchema#"},
            {"sanquan", "urn:sanquan:term:"}};
}

json::object dcat_dataset(DcatForm form, const std::string& chain, const CatalogueEntry& entry,
                          const DcatFacts& facts) {
    json::object record = form == DcatForm::kUs ? us_dataset(entry) : json_ld_dataset(chain, entry);
    if (facts.download) {
        add_download(form == DcatForm::kUs, *facts.download, entry.dataset().media_type(), record);
    }
    if (form == DcatForm::kAp) {
        make_ap_dataset(facts.changed, record);
    }
    record["sanquan:asset"] = entry.code;
    record["sanquan:chain"] = chain;
    record["sanquan:address"] = "/v1/catalogue/datasets/" + entry.code;
    record["sanquan:sector"] = std::string(sector_of(entry.code));
    record["sanquan:status"] = wire::AssetStatus_Name(entry.asset.status());
    record["sanquan:sourceCatalogue"] = entry.dataset().catalogue();
    record["sanquan:sourceIdentifier"] = entry.dataset().identifier();
    if (entry.current.gone()) {
        record["sanquan:gone"] = true;
    }
    // Neither form holds all that the ledger does. The seal tells an import that the record is nevertheless the same.
    const auto seal = hash(HashAlgorithm::kSha256, {entry.fingerprint(), json::serialize(record)});
    record["sanquan:seal"] = seal.hex();
    return record;
}

json::object dcat_catalogue(DcatForm form, const std::string& chain, const wire::Text& publisher,
                            json::array datasets) {
    if (form == DcatForm::kUs) {
        return {{"conformsTo", "https://project-open-data.cio.gov/v1.1/schema"},
                {"@id", urn_of(chain, "catalogue")},
                {"dataset", std::move(datasets)}};
    }
    json::object catalogue{
        {"@context", dcat_context()},
        {"@id", urn_of(chain, "catalogue")},
        {"@type", "dcat:Catalog"},
        {"dct:title",
         json::array{json::object{{"@language", "zh"}, {"@value", "公开数据资产目录"}},
                     json::object{{"@language", "en"}, {"@value", "Public data assets"}}}},
        {"dcat:dataset", std::move(datasets)}};
    if (form == DcatForm::kAp) {
        const auto [english, chinese] =
            std::pair("The public datasets on this ledger, with the addresses of the open ones.",
                      "本账本登记的公开数据集，以及其中开放数据的下载地址。");
        catalogue["dct:description"] =
            json::array{json::object{{"@language", "zh"}, {"@value", chinese}},
                        json::object{{"@language", "en"}, {"@value", english}}};
        catalogue["dct:publisher"] =
            json::object{{"@type", "foaf:Agent"},
                         {"foaf:name", in_languages(publisher, {}, &wire::Translation::title)}};
    }
    return catalogue;
}

}  // namespace sanquan::node
