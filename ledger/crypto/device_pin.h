// A device's PIN, and the memory of those that were refused; included by the .cc files of this folder only.
//
// A device locks itself after a few wrong PINs. So a PIN is tried on a device once, and again only after somebody has written
// the PIN's file. A note on disk tells later processes.
#pragma once

#include <string>

#include "ledger/base/result.h"
#include "ledger/crypto/secret.h"

namespace sanquan {

class DevicePin {
  public:
    // The first line of `file`, for the device with the name `device`; kDeviceLocked, kKeyFileMode.
    static Result<DevicePin> read(const std::string& file, const std::string& device);

    [[nodiscard]] ByteView view() const { return pin_.view(); }
    // Remembers that the device refused it, and returns the error that says so.
    [[nodiscard]] tl::unexpected<Error> refused() const;

  private:
    SecretBytes pin_;
    std::string file_;
    std::string note_name_;  // stands for the device and the file
    // SECURITY: it says when the file was written. A digest of a mistyped PIN would give the right one away.
    std::string written_;
};

}  // namespace sanquan
