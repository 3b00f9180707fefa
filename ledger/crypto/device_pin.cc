#include "ledger/crypto/device_pin.h"

#include <filesystem>
#include <map>
#include <mutex>
#include <utility>

#include "ledger/crypto/digest.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan {
namespace {

constexpr std::size_t kPinBytesMax = 1'024;

struct RefusedPins {
    std::mutex mutex;
    std::map<std::pair<std::string, std::string>, std::string> by_device_and_file;
};

RefusedPins& refused_pins() {
    static RefusedPins pins;
    return pins;
}

tl::unexpected<Error> wrong_pin(const std::string& file) {
    return fail(Code::kDeviceLocked, "it refused the PIN in " + file +
                                         ", which is not tried again until that file is written");
}

}  // namespace

Result<DevicePin> DevicePin::read(const std::string& file, const std::string& device) {
    if (file.empty()) {
        return fail(Code::kDeviceLocked, "it needs a PIN; name the PIN's file with pin-source");
    }
    auto content = read_owner_only(file);
    if (!content) {
        const Error& error = content.error();
        return fail(error.code == Code::kKeyFileMode ? error.code : Code::kDeviceLocked,
                    "its PIN: " + error.context);
    }
    DevicePin pin;
    pin.pin_ = std::move(*content);
    pin.pin_.shrink(std::min(pin.view().find_first_of("\r\n"), pin.view().size()));
    if (pin.view().empty() || pin.view().size() > kPinBytesMax) {
        return fail(Code::kDeviceLocked, "the first line of " + file + " must be its PIN");
    }
    std::error_code ignored;
    pin.file_ = file;
    pin.device_ = device;
    pin.written_ =
        std::to_string(std::filesystem::last_write_time(file, ignored).time_since_epoch().count()) +
        hash(HashAlgorithm::kSha256, {pin.view()}).hex();
    RefusedPins& refused = refused_pins();
    const std::lock_guard lock(refused.mutex);
    const auto found = refused.by_device_and_file.find({device, file});
    if (found != refused.by_device_and_file.end() && found->second == pin.written_) {
        return wrong_pin(file);
    }
    return pin;
}

tl::unexpected<Error> DevicePin::refused() const {
    RefusedPins& refused = refused_pins();
    const std::lock_guard lock(refused.mutex);
    refused.by_device_and_file[{device_, file_}] = written_;
    return wrong_pin(file_);
}

}  // namespace sanquan
