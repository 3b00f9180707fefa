// The packages of CKAN's package_search and package_show.
#include <utility>

#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {
namespace {

json::value ckan_terms(json::value package, HarvestedDataset& record, const Language& language) {
    const json::value extras = term(package, {"extras"});
    for (const auto& extra : each(extras)) {
        // Extras hold their lists as JSON text.
        const json::value& given = term(extra, {"value"});
        const json::value list = value_of(label_of(given));
        package.get_object().emplace(label_of(term(extra, {"key"})),
                                     list.is_array() ? list : given);
    }
    json::object terms;
    const auto take = [&](const char* name, Words keys) { terms[name] = term(package, keys); };
    take("identifier", {"id", "name"});
    take("title", {"title_translated", "title", "name"});
    take("description", {"notes_translated", "notes"});
    take("publisher", {"organization", "publisher", "publisher_name"});
    take("license", {"license_url", "license_title", "license_id", "licence"});
    take("issued", {"issued", "metadata_created"});
    take("modified", {"modified", "metadata_modified"});
    take("accrualPeriodicity", {"frequency", "update_frequency", "accrualPeriodicity"});
    take("accessLevel", {"accessLevel", "access_level", "access_rights"});
    take("landingPage", {"url", "landingPage"});
    take("keyword", {"tags", "keywords"});
    take("theme", {"groups", "theme"});
    take("language", {"language"});
    take("spatial", {"spatial", "spatial_text"});
    take("temporal", {"temporal"});
    if (!term(package, {"temporal_start", "temporal_end"}).is_null()) {
        terms["temporal"] = json::object{{"start", term(package, {"temporal_start"})},
                                         {"end", term(package, {"temporal_end"})}};
    }
    const std::string is_private = fold(label_of(term(package, {"private"})));
    if (is_private == "true" || (is_private == "false" && terms["accessLevel"].is_null())) {
        terms["accessLevel"] = is_private == "true" ? "non-public" : "public";
    }
    json::array distributions;
    for (const auto& resource : each(term(package, {"resources"}))) {
        distributions.push_back(json::object{{"downloadURL", term(resource, {"url"})},
                                             {"format", term(resource, {"format"})},
                                             {"mediaType", term(resource, {"mimetype"})},
                                             {"title", term(resource, {"name"})},
                                             {"license", term(resource, {"license"})}});
    }
    terms["distribution"] = std::move(distributions);
    if (is_among(label_of(term(package, {"state"})), {"deleted", "draft"})) {
        record.left_out = language.say("deleted or a draft", "已删除或为草稿");
    }
    return terms;
}

}  // namespace

Status read_ckan(Reading& reading, const std::vector<Span>& packages) {
    SANQUAN_TRY(reading.recognise("ckan"));
    return reading.add_spans(packages, [&](const json::value& package, HarvestedDataset& record) {
        return ckan_terms(package, record, reading.language);
    });
}

}  // namespace sanquan::imports::forms
