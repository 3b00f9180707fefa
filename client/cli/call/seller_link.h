// One kept connection to a seller's service, which carries one call after another. Blocks; one thread at a time.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "client/cli/buy/transfer.h"
#include "client/cli/call/call_request.h"

namespace sanquan::cli::call {

struct Reply {
    client::HttpResponse response;
    std::string kind;   // "charged", "repeated" or "free"; empty for a refusal
    std::string meter;  // that paid
};

class SellerLink {
  public:
    SellerLink();

    // `lines` are the protocol's headers. kSellerUnreachable, kSellerKeyWrong, kSellerAnswerInvalid.
    Result<Reply> send(const buy::Service& service, const std::string& meter,
                       const CallRequest& request, std::vector<std::string> lines);
    // How often the last call went out: never without a connection, and twice if a kept one was closed.
    [[nodiscard]] unsigned sendings() const { return sendings_; }

  private:
    std::unique_ptr<void, void (*)(void*)> curl_;
    unsigned sendings_ = 0;
};

}  // namespace sanquan::cli::call
