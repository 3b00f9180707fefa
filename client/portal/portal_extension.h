// How a further service, such as notices by e-mail, gets routes and a thread in the portal.
#pragma once

#include <boost/json/object.hpp>
#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "client/support/http/request.h"
#include "ledger/base/result.h"

namespace sanquan::portal {

// Who signed a request, with a key that is in force. A key that only delivers is nobody.
struct PortalMember {
    std::string organisation;
    std::string key_id;  // hexadecimal
    bool administers = false;
    bool decides = false;
    std::vector<std::string> powers = {};  // such as POWER_SELL
};

struct PortalPlace {
    std::string url;                          // without a slash at the end
    std::filesystem::path folder;             // for state; it exists, and is private
    std::filesystem::path settings_folder;    // where the settings' relative paths begin
    std::map<std::string, std::string> mail;  // the table [mail], with every value as text
    // Writes one line of the portal's log. Any thread.
    std::function<void(boost::json::object)> log;
};

class PortalExtension {
  public:
    virtual ~PortalExtension() = default;

    // Answers a GET or POST. `member` is empty if the request is unsigned. Many threads call it at once, and it may block.
    virtual Result<boost::json::object> answer(const ServerRequest& request,
                                               const std::optional<PortalMember>& member) = 0;
    // Runs on a thread of its own, and must return soon after the stop is requested.
    virtual void run(const std::stop_token& stop) = 0;
};

}  // namespace sanquan::portal
