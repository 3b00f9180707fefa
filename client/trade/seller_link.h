// How a buyer reaches sellers' services. Everything that comes back is untrusted. Blocks; any thread.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "client/api/answers.h"
#include "client/lib/call_headers.h"
#include "client/lib/http_client.h"
#include "client/support/http/curl.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::trade {

// As the ledger has it.
struct Service {
    std::string seller;
    std::string address;  // HOST:PORT
    Bytes tls_key;        // SHA-256 of the SubjectPublicKeyInfo
};

Service read_service(const std::string& seller, const api::ServiceRecord& published);

// A GET with the request's target and headers, which only the holder of the service's TLS key receives. kBadAnswer.
Result<CurlRequest> aim_at(const Service& service, const client::HttpRequest& request);

// A failure of Curl as kSellerUnreachable, kSellerKeyWrong or kSellerAnswerInvalid.
Error seller_failure(const Service& service, const Error& failure);

// The value of an answer's header, if it occurs exactly once.
using HeaderOf = std::function<std::optional<std::string>(std::string_view name)>;

// A hook that fails ends the transfer with its error. The first two are called only for the status 200 or 206.
struct TransferHooks {
    std::function<Status(unsigned status, const HeaderOf& header)> on_head;
    std::function<Status(ByteView piece)> on_data;
    // Called at least once a second, also while nothing arrives. It is the only time limit.
    std::function<Status()> on_tick;
};

struct CallReply {
    client::HttpResponse response;
    std::string kind;                  // "charged", "repeated" or "free"; empty for a refusal
    std::string meter;                 // that paid
    client::CallHeaders headers = {};  // of the seller's service
};

struct CallAttempt {
    Result<CallReply> reply;
    // How often the call went out: never without a connection, and twice if a kept one was closed.
    unsigned sendings = 0;
};

// Requests fail with kSellerUnreachable, kSellerKeyWrong or kSellerAnswerInvalid.
class SellerLink {
  public:
    virtual ~SellerLink() = default;

    // Streams an answer of any size. The result has a body only if it is a refusal.
    virtual Result<client::HttpResponse> transfer(const Service& service,
                                                  const client::HttpRequest& request,
                                                  const TransferHooks& hooks) = 0;
    virtual CallAttempt call(const Service& service, const client::HttpRequest& request) = 0;
};

// It talks only to the published address, and only if that holds the published TLS key. It keeps the connections of calls open.
std::unique_ptr<SellerLink> make_seller_link();

}  // namespace sanquan::trade
