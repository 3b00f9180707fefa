// Finds the organisation that a cell means: an id, an alias of the profile, or a registered name in either language.
#pragma once

#include <map>
#include <set>
#include <string>

#include "client/cli/shell/command.h"
#include "client/lib/ledger_client.h"

namespace sanquan::cli {

class PartyNames {
  public:
    PartyNames(Context& context, client::LedgerClient& ledger)
        : context_(context), ledger_(ledger) {}

    // The first name loads the register. kBadOrganisationId when no organisation has the name, or several do.
    Result<std::string> id_of(const std::string& cell);

  private:
    Status load_register();

    Context& context_;
    client::LedgerClient& ledger_;
    std::map<std::string, std::set<std::string>> ids_by_name_;
};

}  // namespace sanquan::cli
