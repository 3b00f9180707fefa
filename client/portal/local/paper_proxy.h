// Where a profile's papers are kept: at the portal that its user has named, or else in the profile's folder. Any thread.
//
// SECURITY: papers hold account numbers, so no address is ever taken from the ledger or from a page.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "client/portal/paper_routes.h"
#include "client/support/session.h"

namespace sanquan::portal {

class PaperProxy {
  public:
    // The profile remembers a `named` portal, and "none" makes it forget. kBadRequest, kWrongServer, kUnreachable, kIo.
    static Result<PaperProxy> open(Session& session, const std::string& named);

    // Empty without a portal.
    [[nodiscard]] const std::string& url() const { return url_; }
    // False if no paper can be there.
    [[nodiscard]] bool is_in_use() const;
    [[nodiscard]] const Chain& chain() const { return chain_; }

    // Answers a request below kPapersPath. A refusal is an error.
    [[nodiscard]] Result<client::HttpResponse> ask(const ServerRequest& request) const;

  private:
    [[nodiscard]] Result<client::HttpResponse> ask_portal(const ServerRequest& request) const;
    [[nodiscard]] Status check_portal(const Language& language) const;

    Chain chain_;
    std::vector<client::NodeAddress> nodes_;
    std::filesystem::path folder_;
    std::string url_;
};

}  // namespace sanquan::portal
