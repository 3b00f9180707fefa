// One connection to the key in a device; included by the .cc files of this folder only.
//
// A link is used by one thread at a time, may block, and is thrown away after its first failure (key_device.h).
#pragma once

#include <memory>
#include <optional>

#include "ledger/crypto/device_address.h"
#include "ledger/crypto/signature.h"

namespace sanquan {

class DeviceLink {
  public:
    DeviceLink() = default;
    DeviceLink(const DeviceLink&) = delete;
    DeviceLink& operator=(const DeviceLink&) = delete;
    virtual ~DeviceLink() = default;

    // Unlocks the device and finds the key, which is generated first if `create` is set.
    virtual Result<PublicKey> connect(std::optional<KeyAlgorithm> create) = 0;
    // In the form that verify() takes.
    virtual Result<Bytes> sign(ByteView message) = 0;
    virtual Result<Bytes> sign_digest(ByteView /*digest*/) {
        return fail(Code::kDeviceUnsupported);
    }
};

// `address` must outlive the link.
std::unique_ptr<DeviceLink> make_token_link(const DeviceAddress& address);
std::unique_ptr<DeviceLink> make_program_link(const DeviceAddress& address);

}  // namespace sanquan
