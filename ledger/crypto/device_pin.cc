#include "ledger/crypto/device_pin.h"

#include <cstdlib>
#include <filesystem>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "ledger/crypto/digest.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan {
namespace {

constexpr std::size_t kPinBytesMax = 1'024;

struct RefusedPins {
    std::mutex mutex;
    std::map<std::string, std::string> by_note_name;
};

RefusedPins& refused_pins() {
    static RefusedPins pins;
    return pins;
}

// The PIN's own folder may be read-only, as /etc is for a service.
std::vector<std::filesystem::path> pin_note_folders(const std::filesystem::path& file) {
    std::vector<std::filesystem::path> folders{file.parent_path()};
    for (const auto& [variable, below] :
         {std::pair<const char*, const char*>{"STATE_DIRECTORY", ""},
          {"XDG_STATE_HOME", "sanquan"},
          {"HOME", ".local/state/sanquan"}}) {
        if (const char* value = std::getenv(variable); value != nullptr && *value == '/') {
            const std::string_view list = value;
            folders.push_back(std::filesystem::path(list.substr(0, list.find(':'))) / below);
        }
    }
    return folders;
}

// Removes the notes about earlier versions of the file.
bool has_pin_note(const std::string& file, const std::string& name, const std::string& written) {
    for (const auto& folder : pin_note_folders(file)) {
        if (const auto note = read_owner_only(folder / name)) {
            if (note->view() == written) {
                return true;
            }
            std::error_code ignored;
            std::filesystem::remove(folder / name, ignored);
        }
    }
    return false;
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
    const auto content = read_owner_only(file);
    if (!content) {
        const Error& error = content.error();
        return fail(error.code == Code::kKeyFileMode ? error.code : Code::kDeviceLocked,
                    "its PIN: " + error.context);
    }
    DevicePin pin;
    pin.pin_ = SecretBytes(without_byte_order_mark(content->view()));
    pin.pin_.shrink(std::min(pin.view().find_first_of("\r\n"), pin.view().size()));
    if (pin.view().empty() || pin.view().size() > kPinBytesMax) {
        return fail(Code::kDeviceLocked, "the first line of " + file + " must be its PIN");
    }
    if (pin.view().starts_with("\xFF\xFE") || pin.view().starts_with("\xFE\xFF")) {
        return fail(Code::kDeviceLocked, file + " is in UTF-16; save it as UTF-8");
    }
    std::error_code ignored;
    pin.file_ = file;
    const std::string place = std::filesystem::canonical(file, ignored);
    pin.note_name_ =
        ".refused-pin-" + hash(HashAlgorithm::kSha256, {device, "\n", place}).hex().substr(0, 16);
    pin.written_ =
        std::to_string(std::filesystem::last_write_time(file, ignored).time_since_epoch().count());
    RefusedPins& refused = refused_pins();
    const std::lock_guard lock(refused.mutex);
    const auto found = refused.by_note_name.find(pin.note_name_);
    if ((found != refused.by_note_name.end() && found->second == pin.written_) ||
        has_pin_note(file, pin.note_name_, pin.written_)) {
        return wrong_pin(file);
    }
    return pin;
}

tl::unexpected<Error> DevicePin::refused() const {
    RefusedPins& refused = refused_pins();
    const std::lock_guard lock(refused.mutex);
    refused.by_note_name[note_name_] = written_;
    for (const auto& folder : pin_note_folders(file_)) {
        std::error_code ignored;
        std::filesystem::create_directories(folder, ignored);
        if (create_owner_only(folder / note_name_, written_)) {
            return wrong_pin(file_);
        }
    }
    return fail(Code::kDeviceLocked, "it refused the PIN in " + file_ +
                                         ", and no note of that can be written; correct it before "
                                         "another command tries it again");
}

}  // namespace sanquan
