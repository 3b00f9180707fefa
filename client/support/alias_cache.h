// Looks up each alias of a file once, because a look-up may read the whole register. It runs on the session's thread.
#pragma once

#include <map>
#include <string>

#include "client/support/aliases.h"

namespace sanquan::inline support {

class AliasCache {
  public:
    explicit AliasCache(Session& session) : session_(&session) {}

    // As organisation_named.
    Result<std::string> id_of(const std::string& text) {
        auto known = ids_.find(text);
        if (known == ids_.end()) {
            known = ids_.emplace(text, organisation_named(*session_, text)).first;
        }
        return known->second;
    }

  private:
    Session* session_;
    std::map<std::string, Result<std::string>> ids_;
};

}  // namespace sanquan::inline support
