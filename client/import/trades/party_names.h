// Finds the organisation that a cell means: an id, an alias of the profile, or a registered name in either language.
#pragma once

#include <map>
#include <set>
#include <string>

#include "client/lib/ledger_client.h"
#include "client/support/session.h"

namespace sanquan::imports {

class PartyNames {
  public:
    PartyNames(Session& session, client::LedgerClient& ledger)
        : session_(session), ledger_(ledger) {}

    // The first name loads the register. kBadOrganisationId when no organisation has the name, or several do.
    Result<std::string> id_of(const std::string& cell);

  private:
    Status load_register();

    Session& session_;
    client::LedgerClient& ledger_;
    std::map<std::string, std::set<std::string>> ids_by_name_;
};

}  // namespace sanquan::imports
