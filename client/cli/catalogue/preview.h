// The fields in which changed records differ from their assets.
#pragma once

#include <boost/json/array.hpp>
#include <string>

#include "client/cli/catalogue/catalogue.h"

namespace sanquan::cli {

// Of each kind of record, the screen lists this many without --all.
constexpr std::size_t kListedRecordsMax = 10;

// [{identifier, asset, fields: [{field, from, to}]}]. It asks a node for each asset, so call it before anything is sent.
Result<boost::json::array> load_preview(const CatalogueImport& job);

// One indented line for each field of an entry of the preview.
std::string change_lines(const boost::json::object& change);

}  // namespace sanquan::cli
