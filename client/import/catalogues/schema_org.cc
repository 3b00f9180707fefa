// schema.org's Dataset and DataDownload, whether they come as JSON-LD or as RDF.
#include <utility>

#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {
namespace {

void supply(json::value& node, const char* name, Words from) {
    if (node.is_object() && term(node, {name}).is_null()) {
        json::value found = term(node, from);
        node.get_object()[name] = std::move(found);
    }
}

}  // namespace

void translate_schema_org(json::value& terms) {
    supply(terms, "identifier", {"@id", "url"});
    supply(terms, "title", {"name"});
    supply(terms, "publisher", {"sourceOrganization", "creator"});
    supply(terms, "keyword", {"keywords"});
    supply(terms, "theme", {"about", "genre"});
    supply(terms, "issued", {"datePublished", "dateCreated"});
    supply(terms, "modified", {"dateModified"});
    supply(terms, "language", {"inLanguage"});
    supply(terms, "landingPage", {"url"});
    supply(terms, "spatial", {"spatialCoverage"});
    supply(terms, "temporal", {"temporalCoverage"});
    supply(terms, "accessRights", {"conditionsOfAccess"});
    json::array downloads;
    for (json::value download : each(term(terms, {"distribution"}))) {
        supply(download, "downloadURL", {"contentUrl"});
        supply(download, "accessURL", {"url"});
        supply(download, "mediaType", {"encodingFormat", "fileFormat"});
        supply(download, "title", {"name"});
        downloads.push_back(std::move(download));
    }
    terms.get_object()["distribution"] = std::move(downloads);
}

}  // namespace sanquan::imports::forms
