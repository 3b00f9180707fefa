// Writes datasets as DCAT 3 (JSON-LD) and DCAT-US 1.1, for the catalogue routes. Pure.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <string>

#include "node/index/catalogue_entry.h"

namespace sanquan::node {

enum class DcatForm : std::uint8_t { kJsonLd, kUs };

// The JSON-LD context. It is inline, so that a reader fetches nothing.
boost::json::object dcat_context();

// One dataset of the ledger whose id in hexadecimal is `chain`.
boost::json::object dcat_dataset(DcatForm form, const std::string& chain,
                                 const CatalogueEntry& entry);

// The document around such datasets.
boost::json::object dcat_catalogue(DcatForm form, const std::string& chain,
                                   boost::json::array datasets);

}  // namespace sanquan::node
