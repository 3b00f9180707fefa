// `sanquan publish`: adds an edition to a series, or corrects one, or corrects a one-off file. Main thread.
//
// The service gets its copy before anything is signed, so the ledger never names an edition that cannot be delivered.
// Nothing is remembered between runs: a repeat is recognised from the ledger, and only puts a missing copy back.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/inspect/layout.h"
#include "client/support/session.h"
#include "client/trade/publish/edition_check.h"
#include "client/trade/publish/seller_ledger.h"

namespace sanquan::trade {

struct Publication;

struct PublishRequest {
    std::string asset;
    std::string file;  // a file, a folder or s3://STORE/OBJECT
    std::uint32_t replaces = 0;
    std::string date = {};  // empty: from the file's name, or else the ledger's choice
    std::string note = {};
    std::vector<std::string> also = {};  // ids of the co-owners that sign too
    // The policy asks each processing step for one. This is the national standard of data quality.
    std::string standard = "GBT-36344-2018";
    bool is_dry_run = false;
    // Asked before a one-off file is corrected, which takes it off sale until its review.
    std::function<bool()> agrees_to_correct = [] { return true; };
    std::string not_personal = {};  // one COLUMN=REASON on each line
    inspect::TypedDialect dialect = {};
    bool has_new_columns = false;
    std::string rows = {};    // "add" or "replace"; empty: as the series says
    std::string schema = {};  // the file of a Table Schema
    // Told of a file that may be published, before any question or signature.
    std::function<void(const Publication&)> on_checked = [](const Publication& /*planned*/) {};
};

enum class PublishOutcome : std::uint8_t {
    kRecorded,
    kRepeated,   // the file is an edition already
    kNotSigned,  // a dry run, or the user said no
    kRefused,
};

struct Publication {
    PublishOutcome outcome = PublishOutcome::kNotSigned;
    api::Series series = {};    // before this run
    api::Edition edition = {};  // as the API shows it; if it is not recorded, as it would be signed
    bool is_undated = false;    // neither the request nor the file's name has a date
    bool is_copy_new = false;
    // The editions that the ledger named beside this one; 0 if it named none.
    std::uint64_t same_period_as = 0;
    std::uint64_t older_than = 0;
    Code refusal = Code::kOk;
    boost::json::object answer = {};  // of the transaction or its dry run, for printing
    api::Receipt receipt = {};
    std::string transaction = {};            // its id; empty after a dry run
    std::optional<EditionCheck> check = {};  // a repeat has none
    bool is_inspection_signed = false;
};

// Whether this `state` of an edition forbids the seller to hand it out, and so to keep a copy.
bool is_barred_edition(const std::string& state);

// A refusal by a rule is an outcome. After an error of the group kOperating the copy stays, because the edition may be recorded.
Result<Publication> publish_edition(const Session& session, const SellerLedger& seller,
                                    const PublishRequest& request);

// Says that the period of the request's date has no data. The request names no file.
Result<Sent> say_no_data(const Session& session, const SellerLedger& seller,
                         const PublishRequest& request);

}  // namespace sanquan::trade
