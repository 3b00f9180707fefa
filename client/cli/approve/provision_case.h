// The two decisions about public data: the authority's on a provision, and the owner's on an application.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/api/answers.h"
#include "client/cli/approve/answers.h"
#include "client/cli/policy/form_text.h"
#include "ledger/codec/transaction.pb.h"
#include "ledger/model/provision.h"

namespace sanquan::cli {

// How the owners want to provide an asset.
struct StatedProvision {
    std::string statement;
    ProvisionWay way = ProvisionWay::kShared;
    std::string file;
    std::string terms;
    std::vector<std::string> conditions;
    std::vector<std::string> offices;
};

// Nothing if there is none, or if this release does not know its way.
std::optional<StatedProvision> read_stated_provision(const api::AssetSteps& entry);

// "open to everybody", or who else gets the data.
std::string provision_way_text(const Context& context, const StatedProvision& provision);

// Whether its provider has yet to answer it.
bool is_pending(const api::DataApplication& application);

// `wanted`, unless the ledger allows no licence that long.
TimeMs applicant_access_end(const api::DataApplication& application, TimeMs wanted);

void add_data_application_lines(const Context& context, const api::DataApplication& application,
                                LabelledLines& lines);

wire::Operation make_provision_answer(const std::string& code, const StatedProvision& provision,
                                      const OfficerAnswer& answer);

wire::Operation make_data_application(const api::Provision& provision, const std::string& purpose,
                                      const std::string& reason);

// They must take effect together. An approval lets the applicant have the data `until` then.
std::vector<wire::Operation> make_application_answer(const api::DataApplication& application,
                                                     const OfficerAnswer& answer, TimeMs until);

}  // namespace sanquan::cli
