// How far an applicant has come, as the ledger's register tells everybody.
#pragma once

#include <string>

#include "client/api/answers.h"
#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"
#include "ledger/codec/operations_party.pb.h"

namespace sanquan::cli {

struct ApplicantStanding {
    api::Organisation entry;  // empty before the registration
    bool is_unconfirmed =
        false;  // an exchange entered it, and the informatisation authority has not confirmed that
    bool is_member = false;

    [[nodiscard]] bool is_registered() const { return !entry.empty(); }
    // Whether the entry lists this role without a scope, in force at `now`.
    [[nodiscard]] bool holds(wire::Role role, TimeMs now) const;
};

Result<ApplicantStanding> load_standing(client::LedgerClient& ledger, const std::string& id,
                                        TimeMs now);

// An indented line of `command` for each holder of the office, who is named after --as as this profile knows it.
// If neither genesis nor the profile leads to a holder, the office stands there in capitals.
std::string office_commands(Context& context, wire::Role office, const std::string& command);

// The commands that still stand between the applicant and its first purchase.
std::string joining_steps_text(Context& context, const ApplicantStanding& standing,
                               const std::string& id, const std::string& file);

}  // namespace sanquan::cli
