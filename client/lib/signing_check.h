// Lets a program see every transaction before it signs one, whichever of its parts has built it.
#pragma once

#include <functional>

#include "ledger/base/bytes.h"
#include "ledger/base/result.h"

namespace sanquan::client {

// While it lives, sign_transaction() first passes the encoded body to its function, and fails with that function's error.
// It holds for the whole process, so make it before the threads that sign, and let it outlive them.
class SigningCheck {
  public:
    // An empty function suspends the check that is in force.
    explicit SigningCheck(std::function<Status(ByteView body)> check);
    ~SigningCheck();
    SigningCheck(const SigningCheck&) = delete;
    SigningCheck& operator=(const SigningCheck&) = delete;

    // Runs the newest check, if there is one. Any thread.
    static Status run(ByteView body);

  private:
    std::function<Status(ByteView)> check_;
    const SigningCheck* earlier_;
};

}  // namespace sanquan::client
