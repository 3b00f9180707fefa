// Reads a published catalogue of any known form, one dataset at a time (docs/reference/catalogue-forms.md).
#pragma once

#include <boost/json/fwd.hpp>
#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include "client/import/sheets/column_report.h"
#include "ledger/base/result.h"
#include "ledger/codec/operations_asset.pb.h"
#include "ledger/codec/operations_party.pb.h"
#include "ledger/crypto/digest.h"

namespace sanquan::imports {

struct HarvestOptions {
    std::vector<std::string> files;  // the pages of one catalogue; "-" is standard input
    std::string format;              // empty: recognised
    std::string encoding;            // empty: recognised
    std::string sheet;
    std::vector<std::string> columns;             // FIELD=HEADING
    std::string access;                           // for records that state none
    std::string publisher;                        // for records that name none
    std::string date_order;                       // "dmy", "mdy" or empty
    bool chinese = false;                         // the language of notes and refusals
    HashAlgorithm hash = HashAlgorithm::kSha256;  // of each record's `description`
    // Whether the ledger has a dataset of this identifier; unset without a ledger.
    std::function<bool(const std::string&)> is_registered = nullptr;
};

// A value that was changed or left out. `why` is a fixed phrase, so that notes can be counted by field and reason.
struct HarvestNote {
    std::string field;
    std::string from;
    std::string to;  // empty: left out or missing
    std::string why;
};

struct HarvestedText {
    std::string zh;
    std::string en;  // also any other language
};

// What else a row of a table may be called on a ledger, because an earlier release or edition gave it another identifier.
struct RowAliases {
    std::vector<std::string> identifiers;
    std::string with_address;  // the identifier that it has while it has a namesake
    std::string digest;        // hexadecimal; set only if its cells were read differently
    std::string cell;          // of its identifier, such as A4; empty if it has none
    std::string parent;        // a placeholder such as 无, which earlier releases took for a name
    bool names_publisher = false;  // by itself, without --publisher
};

struct HarvestedDataset {
    std::size_t number = 0;  // from 1, across all files
    std::string place;       // "data.json:17": a line, or the row of a sheet
    std::string left_out;    // a fixed phrase such as "no publisher"; empty: usable
    // Complete but for `catalogue`. Its `description` is the digest of the record in RFC 8785 form.
    wire::Dataset dataset;
    wire::DatasetDetails details;
    std::vector<HarvestedText> publisher_path;  // outermost first, in NFC
    wire::OrganisationKind owner_kind{};        // zero unless stated
    wire::SourceClass source_class{};           // zero unless stated
    bool has_access = false;                    // otherwise it is NON_PUBLIC for want of --access
    bool states_access = false;                 // by itself, without --access
    bool has_made_identifier = false;           // of its publisher and title
    RowAliases aliases;
    std::vector<std::string> subjects;
    std::vector<HarvestNote> notes;
};

struct Harvest {
    std::string
        form;  // dcat-us, dcat-jsonld, turtle, rdf-xml, ckan, schema-org, sheet, json-list, firstdata
    std::string id;  // the catalogue's own address, if it states one
    ColumnReport columns;
    std::string publisher_heading;  // of the column of publishers, or of the best candidate for it
    bool is_publisher_listed = false;  // that heading needs neither a guess nor --columns
    std::vector<std::string> warnings;
    bool is_complete =
        true;  // otherwise a page or a record is unreadable, and no dataset may be called gone
};

// `published` is the record as its file has it, with keys in their order; it lives only during the call.
// The form and id of `harvest` are known before the first call.
using HarvestSink = std::function<Status(
    HarvestedDataset dataset, const boost::json::value& published, const Harvest& harvest)>;

// Hands over every record, usable or not. kBadCatalogue, kBadRequest, kIo, or what `sink` returns.
Result<Harvest> harvest_catalogue(const HarvestOptions& options, const HarvestSink& sink);

}  // namespace sanquan::imports
