// The fields in which changed records differ from their assets.
#pragma once

#include <boost/json/array.hpp>
#include <string>

#include "client/import/datasets/catalogue.h"

namespace sanquan::imports {

// Of each kind of record, the screen lists this many without --all.
constexpr std::size_t kListedRecordsMax = 10;

// [{identifier, asset, fields: [{field, from, to}]}]. It asks a node for each asset, so call it before anything is sent.
Result<boost::json::array> load_preview(const CatalogueImport& job);

}  // namespace sanquan::imports
