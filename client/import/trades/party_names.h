// Finds the organisation that a cell means: an id, an alias, or a registered name in either language.
#pragma once

#include <map>
#include <set>
#include <string>

#include "client/lib/ledger_client.h"
#include "client/support/alias_cache.h"
#include "client/support/session.h"

namespace sanquan::imports {

class PartyNames {
  public:
    PartyNames(Session& session, client::LedgerClient& ledger)
        : session_(session), ledger_(ledger), aliases_(session) {}

    // The first name loads the register. kBadOrganisationId when no organisation has the name, or several do.
    Result<std::string> id_of(const std::string& cell);

  private:
    Status load_register();

    Session& session_;
    client::LedgerClient& ledger_;
    std::map<std::string, std::set<std::string>> ids_by_name_;
    // The ids and aliases in the register. Only a cell that fits one is worth the look-up of an alias.
    std::set<std::string> spellings_;
    AliasCache aliases_;
};

}  // namespace sanquan::imports
