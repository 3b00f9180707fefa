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
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "client/cli/console/service_process.h"
#include "client/cli/shell/command.h"
#include "client/support/http/loopback.h"

namespace sanquan::cli {

constexpr std::string_view kDeliveryPath = "/delivery/";

class LocalDelivery {
  public:
    explicit LocalDelivery(Context& context) : context_(context) {}

    // Runs the services that a browser has set up earlier, and says so on standard error.
    void resume();

    // Only for requests that is_from_own_browser admits.
    void answer(const ServerRequest& request, LocalConnection& browser);

  private:
    Result<boost::json::object> perform(const ServerRequest& request);
    Result<boost::json::object> make_keys(const std::string& seller, const std::string& algorithm);
    Result<bool> start(const std::string& seller);

    Context& context_;
    std::mutex mutex_;
    std::map<std::string, ServiceProcess> services_;
};

}  // namespace sanquan::cli
