// Carries members' papers to those whose task needs them. docs/reference/papers.md describes it. Any thread.
//
// grammar: GET  /portal/papers                               unsigned; describes the keeper
//          GET  /portal/papers/KIND/SUBJECT[?open=1]
//          POST /portal/papers/KIND/SUBJECT?file=&note=&name=   with the content as its body
//          GET  /portal/papers/KIND/SUBJECT/SENDER/NAME
//          POST /portal/papers/KIND/SUBJECT/SENDER/NAME/withdraw, /take or /refuse   with a reason as its body
#pragma once

#include <string>
#include <string_view>

#include "client/portal/paper_access.h"
#include "client/portal/portal_members.h"
#include "client/portal/portal_settings.h"

namespace sanquan::portal {

constexpr std::string_view kPapersPath = "/portal/papers";

class PaperRoutes {
  public:
    PaperRoutes(const Chain& chain, const std::filesystem::path& folder, const PortalBounds& bounds)
        : chain_(chain),
          days_(bounds.paper_days),
          store_(folder, std::uint64_t{bounds.member_paper_megabytes} << 20U) {}

    // Without `url`, the papers stay on the user's own computer.
    [[nodiscard]] client::HttpResponse describe(const std::string& url) const;
    // A refusal is a sentence for people, in the request's language.
    Result<client::HttpResponse> answer(const ServerRequest& request, const PortalMember& member,
                                        NodeForwarder& nodes) const;

    [[nodiscard]] const PaperStore& store() const { return store_; }

  private:
    Result<client::HttpResponse> route(const ServerRequest& request, const PortalMember& member,
                                       NodeForwarder& nodes) const;
    [[nodiscard]] Result<StoredPaper> receive(PaperKey key, const ServerRequest& request) const;
    [[nodiscard]] Result<StoredPaper> decide(const PaperKey& key, bool takes,
                                             const std::string& reason) const;

    Chain chain_;
    std::uint32_t days_;
    PaperStore store_;
};

}  // namespace sanquan::portal
