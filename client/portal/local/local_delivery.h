// Lets a company that sells in the browser deliver from this machine. Any thread.
//
// The console keeps the files, makes the service's keys, and runs `sanquan serve`. It never holds a key that can sell or
// pay: the browser signs the publication of the service.
//
// grammar: POST /delivery/SELLER/start      runs the service if its keys are here -> {"here": BOOL}
//          POST /delivery/SELLER/keys/ALGORITHM    -> {"key", "tls_key", "address"}, for the browser to publish
//          POST /delivery/SELLER/files/ASSET/FINGERPRINT/SIZE/OFFSET    a piece of the file
//          POST /delivery/SELLER/editions/ASSET/FINGERPRINT/SIZE/OFFSET a piece of an edition
//          POST /delivery/SELLER/samples/ASSET                          the sample
#pragma once

#include <boost/json/object.hpp>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "client/portal/local/service_process.h"
#include "client/support/http/loopback.h"
#include "client/support/session.h"

namespace sanquan::portal {

constexpr std::string_view kDeliveryPath = "/delivery/";

using OnResumed = std::function<void(const std::string& seller, const Status& outcome)>;

class LocalDelivery {
  public:
    explicit LocalDelivery(Session& session) : session_(session) {}

    // Runs the services that a browser has set up earlier.
    void resume(const OnResumed& on_resumed);

    // Only for requests that is_from_own_browser admits.
    void answer(const ServerRequest& request, LocalConnection& browser);

  private:
    Result<boost::json::object> perform(const ServerRequest& request);
    Result<boost::json::object> make_keys(const std::string& seller, const std::string& algorithm);
    Result<bool> start(const std::string& seller);

    Session& session_;
    std::mutex mutex_;
    std::map<std::string, ServiceProcess> services_;
};

}  // namespace sanquan::portal
