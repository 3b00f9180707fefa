// KeyDevice: one key in a token or behind a program, and the rules that hold for every kind of device.
//
// - No caller waits longer than its deadline, because the device is asked on a thread of its own.
// - A signature is verified before it is returned.
// - After a failure the device is connected anew, so one that comes back is used again.
// - A PIN that was refused is not tried again until its file is written.
//
// Failures are kDeviceAbsent, kDeviceLocked, kDeviceSlow, kDeviceFailed and kDeviceKeyMissing. Thread-safe.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>

#include "ledger/base/result.h"
#include "ledger/crypto/signature.h"

namespace sanquan {

struct DeviceAddress;

class KeyDevice {
  public:
    using Deadline = std::optional<std::chrono::milliseconds>;  // none: the address's own

    // Asks the device for its key, after having it generated if `create` is set.
    static Result<std::shared_ptr<KeyDevice>> open(DeviceAddress address,
                                                   std::optional<KeyAlgorithm> create);
    // For a key that is known already; the device is not asked yet.
    KeyDevice(DeviceAddress address, PublicKey key);
    KeyDevice(const KeyDevice&) = delete;
    KeyDevice& operator=(const KeyDevice&) = delete;
    ~KeyDevice();

    [[nodiscard]] const std::string& address() const;
    [[nodiscard]] const PublicKey& public_key() const { return key_; }

    Result<Bytes> sign(ByteView message, Deadline deadline = {});
    // Whether the device signs now. What it signs for this means nothing to the ledger.
    Status check(Deadline deadline = {});

    // Only a P-256 key in a token signs a bare digest, as TLS needs it.
    [[nodiscard]] bool signs_digests() const;
    // The caller verifies this signature.
    Result<Bytes> sign_digest(ByteView digest, Deadline deadline);

  private:
    class Worker;
    std::shared_ptr<Worker> worker_;
    PublicKey key_;
};

}  // namespace sanquan
