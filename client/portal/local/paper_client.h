// Sends and reads papers with a key of the profile, as a browser does with its own. It fails as PaperProxy does.
#pragma once

#include <string>
#include <utility>

#include "client/api/papers.h"
#include "client/portal/local/paper_proxy.h"

namespace sanquan::portal {

class PaperClient {
  public:
    // `portal` is as for PaperProxy::open. The key is loaded only when a request needs it.
    static Result<PaperClient> open(Session& session, const std::string& as,
                                    const std::string& portal);

    [[nodiscard]] const PaperProxy& post() const { return post_; }

    [[nodiscard]] Result<api::ListOfPaper> list(const std::string& topic) const;
    [[nodiscard]] Result<api::Paper> send(const std::string& topic, const std::string& file,
                                          const Bytes& content) const;
    // kBadAnswer if evidence does not match its fingerprint.
    [[nodiscard]] Result<Bytes> read(const api::Paper& paper) const;
    // `action` is "withdraw", "take" or "refuse".
    [[nodiscard]] Status answer(const api::Paper& paper, const char* action,
                                const std::string& reason = {}) const;

  private:
    PaperClient(Session& session, std::string organisation, PaperProxy post)
        : session_(session), organisation_(std::move(organisation)), post_(std::move(post)) {}

    [[nodiscard]] Result<std::string> sign(const ServerRequest& request) const;
    [[nodiscard]] Result<Bytes> ask(const char* method, const std::string& topic,
                                    const std::string& rest, const Bytes& body) const;

    Session& session_;
    std::string organisation_;
    PaperProxy post_;
    mutable const SigningKey* key_ = nullptr;
};

}  // namespace sanquan::portal
