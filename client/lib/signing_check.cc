#include "client/lib/signing_check.h"

#include <atomic>
#include <utility>

namespace sanquan::client {
namespace {

std::atomic<const SigningCheck*>& newest_signing_check() {
    static std::atomic<const SigningCheck*> newest = nullptr;
    return newest;
}

}  // namespace

SigningCheck::SigningCheck(std::function<Status(ByteView)> check)
    : check_(std::move(check)), earlier_(newest_signing_check().exchange(this)) {}

SigningCheck::~SigningCheck() { newest_signing_check() = earlier_; }

Status SigningCheck::run(ByteView body) {
    const SigningCheck* newest = newest_signing_check();
    return newest != nullptr && newest->check_ ? newest->check_(body) : Status();
}

}  // namespace sanquan::client
