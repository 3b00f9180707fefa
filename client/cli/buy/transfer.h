// One request to a seller's service: to its published address only, and only if it holds its published TLS key.
//
// It uses libcurl, whose loop over the bytes is optimised in every build. Blocks; any thread.
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "client/lib/http_client.h"
#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::cli::buy {

// As the ledger has it.
struct Service {
    std::string seller;
    std::string address;  // HOST:PORT
    Bytes tls_key;        // SHA-256 of the SubjectPublicKeyInfo
};

// `published` is the member `service` of /v1/services/SELLER.
Service read_service(const std::string& seller, const boost::json::object& published);

// The value of an answer's header, if it occurs exactly once.
using HeaderOf = std::function<std::optional<std::string>(std::string_view name)>;

// A hook that fails ends the transfer with its error. The first two are called only for the status 200 or 206.
struct TransferHooks {
    std::function<Status(unsigned status, const HeaderOf& header)> on_head;
    std::function<Status(ByteView piece)> on_data;
    // Called at least once a second, also while nothing arrives. It is the only time limit.
    std::function<Status()> on_tick;
};

// The answer, which has a body only if it is a refusal. kSellerUnreachable, kSellerKeyWrong, kSellerAnswerInvalid.
Result<client::HttpResponse> transfer(const Service& service, const client::HttpRequest& request,
                                      const TransferHooks& hooks);

}  // namespace sanquan::cli::buy
