// FirstData's index of public sources. Each source is its own publisher.
#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {
namespace {

json::value firstdata_terms(const json::value& source, HarvestedDataset& record) {
    const std::string authority = label_of(term(source, {"authority_level"}));
    if (is_among(authority, {"government", "international"})) {
        record.owner_kind = authority == "government" ? wire::GOVERNMENT_BODY : wire::ASSOCIATION;
        record.source_class = wire::PUBLIC_DATA;
    } else if (is_among(authority, {"market", "commercial"})) {
        record.owner_kind = wire::ENTERPRISE;
        record.source_class = wire::ENTERPRISE_DATA;
    } else if (authority == "research") {
        record.owner_kind = wire::INSTITUTION;
    }
    const json::value& names = term(source, {"name"});
    const json::object name{{"en", term(names, {"en"})}, {"zh", term(names, {"zh"})}};
    return json::object{{"identifier", term(source, {"id"})},
                        {"title", name},
                        {"publisher", name},
                        {"description", term(source, {"description"})},
                        {"accrualPeriodicity", term(source, {"update_frequency"})},
                        {"spatial", term(source, {"country", "geographic_scope"})},
                        {"landingPage", term(source, {"data_url", "website"})},
                        {"accessURL", term(source, {"api_url"})},
                        {"license", term(source, {"license"})},
                        {"keyword", term(source, {"tags"})},
                        {"theme", term(source, {"domains"})},
                        {"accessLevel", "public"}};
}

}  // namespace

Status read_firstdata_sources(Reading& reading, const std::vector<Span>& sources) {
    SANQUAN_TRY(reading.recognise("firstdata"));
    return reading.add_spans(sources, firstdata_terms);
}

}  // namespace sanquan::imports::forms
