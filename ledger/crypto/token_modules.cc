#include "ledger/crypto/token_modules.h"

#include <p11-kit/uri.h>

#include <map>
#include <utility>

namespace sanquan {

tl::unexpected<Error> token_failure(const std::string& action, CK_RV error) {
    const auto code = [error] {
        switch (error) {
            case CKR_DEVICE_REMOVED:
            case CKR_SESSION_CLOSED:
            case CKR_SESSION_HANDLE_INVALID:
            case CKR_SLOT_ID_INVALID:
            case CKR_TOKEN_NOT_PRESENT:
            case CKR_TOKEN_NOT_RECOGNIZED:
                return Code::kDeviceAbsent;
            case CKR_PIN_EXPIRED:
            case CKR_PIN_LOCKED:
            case CKR_USER_PIN_NOT_INITIALIZED:
                return Code::kDeviceLocked;
            case CKR_CURVE_NOT_SUPPORTED:
            case CKR_DOMAIN_PARAMS_INVALID:
            case CKR_MECHANISM_INVALID:
                return Code::kDeviceUnsupported;
            default:
                return Code::kDeviceFailed;
        }
    }();
    return fail(code, action + ": " + p11_kit_strerror(error));
}

Result<std::shared_ptr<TokenModules>> TokenModules::of(const DeviceAddress& address) {
    static std::mutex mutex;
    static std::map<std::pair<std::string, std::string>, std::weak_ptr<TokenModules>> loaded;
    const char* path = p11_kit_uri_get_module_path(address.uri.get());
    const char* name = p11_kit_uri_get_module_name(address.uri.get());
    const std::pair<std::string, std::string> which(path == nullptr ? "" : path,
                                                    name == nullptr ? "" : name);
    const std::lock_guard lock(mutex);
    std::shared_ptr<TokenModules> modules = loaded[which].lock();
    if (!modules) {
        modules = std::make_shared<TokenModules>();
        SANQUAN_TRY(modules->load(which.first, which.second));
        loaded[which] = modules;
    }
    return modules;
}

Status TokenModules::load(const std::string& path, const std::string& name) {
    if (!path.empty()) {
        by_path_ = p11_kit_module_load(path.c_str(), 0);
        if (by_path_ == nullptr) {
            const char* why = p11_kit_message();
            return fail(Code::kDeviceAbsent, why == nullptr ? "cannot load the module" : why);
        }
        named_.push_back(by_path_);
        return {};
    }
    registered_ = p11_kit_modules_load(nullptr, 0);
    for (CK_FUNCTION_LIST** one = registered_; one != nullptr && *one != nullptr; ++one) {
        if (name.empty() || p11_kit_module_for_name(registered_, name.c_str()) == *one) {
            named_.push_back(*one);
        }
    }
    if (named_.empty()) {
        return fail(Code::kDeviceAbsent,
                    "p11-kit knows no such module; name its library with module-path");
    }
    return {};
}

TokenModules::~TokenModules() {
    finalise();
    if (by_path_ != nullptr) {
        p11_kit_module_release(by_path_);
    }
    if (registered_ != nullptr) {
        p11_kit_modules_release(registered_);
    }
}

Result<std::vector<CK_FUNCTION_LIST*>> TokenModules::start() {
    const auto lock = alone();
    CK_RV error = CKR_OK;
    if (started_.empty()) {
        for (CK_FUNCTION_LIST* module : named_) {
            error = p11_kit_module_initialize(module);
            if (error == CKR_OK) {
                started_.push_back(module);
            }
        }
    }
    if (started_.empty()) {
        return fail(Code::kDeviceAbsent,
                    std::string("the module does not start: ") + p11_kit_strerror(error));
    }
    return started_;
}

void TokenModules::end(std::uint64_t generation) {
    const std::unique_lock lock(in_use_, std::try_to_lock);
    if (lock && generation == generation_) {
        finalise();
    }
}

void TokenModules::finalise() {
    for (CK_FUNCTION_LIST* module : std::exchange(started_, {})) {
        p11_kit_module_finalize(module);
    }
    ++generation_;
}

}  // namespace sanquan
