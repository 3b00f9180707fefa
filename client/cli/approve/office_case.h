// An office's queue, read from /v1/steps, /v1/applications and /v1/waiting.
// A case is one asset, listing, edition, application for data, statement or role, with all that the office owes it.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/approve/extension_case.h"
#include "client/cli/approve/listing_checks.h"
#include "client/cli/approve/provider_case.h"
#include "client/cli/approve/provision_case.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "client/trade/signed_inspection.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"

namespace sanquan::cli {

// SECURITY: what is shown and what is signed both come from these fields, so a node cannot make them differ.
struct OfficeCase {
    std::string
        subject;  // the asset's code, a listing's or application's id, or CODE/NUMBER for an edition
    std::string code;
    wire::AssetRecord asset;
    wire::Dataset dataset;
    wire::Text description;
    bool needs_grading = false;
    bool needs_certificate = false;
    bool needs_channel = false;  // the authority decides on the provision
    std::optional<StatedProvision> provision;
    std::optional<ProvidersWork> work;
    std::optional<api::DataApplication> application;
    std::optional<TermExtension> extension;
    std::vector<wire::RecordReview> reviews;  // kind and sector
    wire::ListingRecord listing;              // empty unless the subject is a listing
    wire::Plan plan;                          // of that listing
    wire::ListingRecord replaced;             // the listing whose place it takes
    wire::EditionRecord edition;  // the subject, or the correction that the asset's review lets out
    TimeMs ripe;                  // the end of the public notice, if the case waits for it
    std::optional<ListingChecks> checks;  // they are no part of the name
    trade::FileInspections inspections;   // nor are these
    std::vector<api::StatedRoute> routes;
    bool lacks_routes = false;  // it sells calls over public data, whose routes no office has seen

    [[nodiscard]] bool is_edition() const {
        return !extension && subject.find('/') != std::string::npos;
    }
    [[nodiscard]] bool is_listing() const {
        return subject != code && !is_edition() && !application && !extension;
    }
    // Whether that organisation is its applicant, its seller, or otherwise an owner. An empty id fits every case.
    [[nodiscard]] bool is_from(const std::string& organisation) const;
    [[nodiscard]] bool is_providers() const { return work && work->is_owed; }
    // The leading group decides on a stopped edition.
    [[nodiscard]] bool is_appeal() const {
        return is_edition() && edition.status() == wire::EDITION_STOPPED;
    }
    [[nodiscard]] std::vector<std::string> route_statements() const;
    // "SUBJECT@MARK". The mark changes with the case, so that a script can name a case as it was listed.
    [[nodiscard]] std::string name() const;
    // Whether `typed` is that name, or the bare subject.
    [[nodiscard]] bool has_name(const std::string& typed) const;
};

// The subject of a typed name; empty if the text cannot name a case.
std::string subject_of_name(const std::string& typed);

struct OfficeQueue {
    std::vector<OfficeCase> cases;
    bool has_more = false;
};

// The first `limit` cases that are ripe at `now`, and at most as many that are not.
Result<OfficeQueue> load_office_queue(const Context& context, client::LedgerClient& ledger,
                                      TimeMs now, std::size_t limit, const std::string& from = {});

// The applications for the reader's data that wait, oldest first.
Result<std::vector<OfficeCase>> load_application_cases(const Context& context,
                                                       client::LedgerClient& ledger);

// Appends the statements and roles that the reader may extend, up to `limit` cases in all.
Status add_extension_cases(const Context& context, client::LedgerClient& ledger, std::size_t limit,
                           OfficeQueue& queue);

// The cases with these subjects, as far as they wait for the reader.
Result<OfficeQueue> load_named_cases(const Context& context, client::LedgerClient& ledger,
                                     const std::set<std::string>& subjects);

// Adds what was counted in the file of each case.
Status load_case_inspections(const Context& context, client::LedgerClient& ledger,
                             OfficeQueue& queue);

boost::json::object office_case_json(const OfficeCase& one, TimeMs now);

// "Daily rainfall (530000S0100000001S)", or the listing's id in the brackets.
std::string case_heading(const Context& context, const OfficeCase& one);

// The lines below the heading. A review that passes will last `until` then.
std::string case_lines(const Context& context, const OfficeCase& one, TimeMs until);

// Many cases in few lines. Assets that agree in all that the decision rests on are counted together, and the others shown in full.
std::string cases_overview(const Context& context, const std::vector<const OfficeCase*>& cases,
                           TimeMs until);

}  // namespace sanquan::cli
