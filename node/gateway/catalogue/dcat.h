// Writes datasets as DCAT 3 (JSON-LD), DCAT-AP 3 and DCAT-US 1.1, for the catalogue routes. Pure.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <optional>
#include <string>

#include "ledger/base/ids.h"
#include "ledger/crypto/digest.h"
#include "node/index/catalogue_entry.h"

namespace sanquan::node {

enum class DcatForm : std::uint8_t { kJsonLd, kUs, kAp };

// The file of an open dataset, which anybody can download.
struct DcatDownload {
    std::string name;
    std::string address;
    std::string terms;
    std::string fingerprint;  // in hexadecimal
    HashAlgorithm algorithm = HashAlgorithm::kSha256;
    std::uint64_t size = 0;  // 0: unknown
};

// What the ledger knows beyond the dataset's entry.
struct DcatFacts {
    std::optional<DcatDownload> download;
    TimeMs changed;  // 0: the entry's own date stands
};

// The JSON-LD context. It is inline, so that a reader fetches nothing.
boost::json::object dcat_context();

// One dataset of the ledger whose id in hexadecimal is `chain`.
boost::json::object dcat_dataset(DcatForm form, const std::string& chain,
                                 const CatalogueEntry& entry, const DcatFacts& facts);

// The document around such datasets. Only DCAT-AP names its publisher.
boost::json::object dcat_catalogue(DcatForm form, const std::string& chain,
                                   const wire::Text& publisher, boost::json::array datasets);

}  // namespace sanquan::node
