// A refusal as the delivery service's HTTP answer. Any thread.
#pragma once

#include <boost/json/object.hpp>

#include "client/support/http/server.h"

namespace sanquan::seller {

unsigned delivery_status(Code code);

// `members` go into the problem document too.
ServerResponse delivery_problem(const ServerRequest& request, const Error& error,
                                boost::json::object members = {});

// A success with a text, for probes and metrics.
ServerResponse plain_response(std::string text);

}  // namespace sanquan::seller
