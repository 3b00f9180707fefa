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

// The commands that still stand between the applicant and its first purchase.
std::string joining_steps_text(const Context& context, const ApplicantStanding& standing,
                               const std::string& id, const std::string& file);

}  // namespace sanquan::cli
