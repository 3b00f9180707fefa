// The PKCS #11 modules that an address names; included by the .cc files of this folder only.
//
// A process initialises a module once, so all keys share it. Many modules notice a token that has come back only when
// they are initialised again, which ends every key's session: each time begins a new generation.
#pragma once

#include <p11-kit/p11-kit.h>

#include <cstdint>
#include <memory>
#include <mutex>
#include <shared_mutex>
#include <string>
#include <vector>

#include "ledger/crypto/device_address.h"

namespace sanquan {

// "ACTION: p11-kit's words for the error", under the code that tells the operator what to do.
tl::unexpected<Error> token_failure(const std::string& action, CK_RV error);

class TokenModules {
  public:
    // kDeviceAbsent.
    static Result<std::shared_ptr<TokenModules>> of(const DeviceAddress& address);

    TokenModules() = default;
    TokenModules(const TokenModules&) = delete;
    TokenModules& operator=(const TokenModules&) = delete;
    ~TokenModules();

    // Hold this during every call into a module, and while asking for the generation.
    [[nodiscard]] std::shared_lock<std::shared_mutex> use() { return std::shared_lock(in_use_); }
    [[nodiscard]] std::uint64_t generation() const { return generation_; }
    // The modules that are initialised, after initialising those that are not; kDeviceAbsent.
    Result<std::vector<CK_FUNCTION_LIST*>> start();
    // Ends `generation`, unless it has ended or a call is under way.
    void end(std::uint64_t generation);
    // So that two keys do not both try a wrong PIN.
    [[nodiscard]] std::unique_lock<std::mutex> alone() { return std::unique_lock(alone_); }

  private:
    Status load(const std::string& path, const std::string& name);
    void finalise();

    CK_FUNCTION_LIST* by_path_ = nullptr;
    CK_FUNCTION_LIST** registered_ = nullptr;
    std::vector<CK_FUNCTION_LIST*> named_;
    std::shared_mutex in_use_;
    std::mutex alone_;
    std::vector<CK_FUNCTION_LIST*> started_;
    std::uint64_t generation_ = 0;
};

}  // namespace sanquan
