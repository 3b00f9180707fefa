// Lets a program learn that one of its threads is blocked in a request, so that it can tell its user.
#pragma once

#include <memory>

#include "client/lib/http_client.h"

namespace sanquan::client {

// Called before a request is sent. What it returns is released when the request has ended.
using RequestObserver = std::shared_ptr<void> (*)(const NodeAddress&, const HttpRequest&);

// The observer of the calling thread; there is none at first.
inline RequestObserver& request_observer() {
    thread_local RequestObserver observer = nullptr;
    return observer;
}

}  // namespace sanquan::client
