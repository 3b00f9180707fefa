// The two syntaxes of RDF. A lost statement could be any dataset's licence or access, so an error refuses the file.
#pragma once

#include <functional>
#include <string>

#include "client/import/catalogues/forms.h"

namespace sanquan::imports::forms {

constexpr std::string_view kRdfNamespace = "http://www.w3.org/1999/02/22-rdf-syntax-ns#";

// Blank nodes begin with "_:". The object is written as in expanded JSON-LD.
using TripleSink = std::function<Status(const std::string& subject, const std::string& predicate,
                                        const json::value& object, std::size_t line)>;

json::value rdf_resource(const std::string& id);
json::value rdf_literal(const std::string& text, const std::string& language,
                        const std::string& type);

// Without a base, a relative address stays as it is, so that nothing depends on where the file lies.
std::string resolve_address(const std::string& address, const std::string& base);

Status parse_turtle(Reading& reading, std::string_view text, const TripleSink& sink);
Status parse_rdf_xml(Reading& reading, std::string_view text, const TripleSink& sink);

}  // namespace sanquan::imports::forms
