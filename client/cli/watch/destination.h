// Where `sanquan watch` delivers events.
#pragma once

#include <boost/json/object.hpp>
#include <chrono>
#include <filesystem>
#include <functional>
#include <string>

#include "ledger/base/result.h"

namespace sanquan::cli {

// Makes one attempt. The caller retries after any failure.
using Destination = std::function<Status(const boost::json::object& event)>;

// Posts each event with an HMAC, and expects a 2xx status. kBadRequest (URL, short secret), kIo.
Result<Destination> open_webhook(const std::string& url, const std::filesystem::path& secret_file,
                                 std::chrono::seconds timeout);

// Runs `command` in a shell with the event on standard input, and expects exit code 0.
Destination make_command_destination(const std::string& command, std::chrono::seconds timeout);

}  // namespace sanquan::cli
