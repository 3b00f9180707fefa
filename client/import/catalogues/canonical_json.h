// The JSON Canonicalization Scheme (RFC 8785): one spelling per value, so that anybody can compute a record's digest.
#pragma once

#include <boost/json/value.hpp>
#include <string>

namespace sanquan::imports::forms {

// The caller has bounded the depth. Texts are well-formed UTF-8, and numbers are finite.
std::string canonical_json(const boost::json::value& value);

}  // namespace sanquan::imports::forms
