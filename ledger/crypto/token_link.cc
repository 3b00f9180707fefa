// A key in a PKCS #11 token: finds the token, logs in, and keeps the session.
#include <p11-kit/uri.h>

#include <algorithm>
#include <vector>

#include "ledger/crypto/device_link.h"
#include "ledger/crypto/device_pin.h"
#include "ledger/crypto/digest.h"
#include "ledger/crypto/openssl_ptr.h"
#include "ledger/crypto/token_keys.h"

namespace sanquan {
namespace {

constexpr std::size_t kSlotsMax = 1'024;

struct Token {
    CK_FUNCTION_LIST* module = nullptr;
    CK_SLOT_ID slot = 0;
    CK_TOKEN_INFO facts{};
};

void add_matching_tokens(CK_FUNCTION_LIST* module, p11_kit_uri* uri, std::vector<Token>& tokens) {
    CK_INFO library{};
    CK_ULONG size = 0;
    if (module->C_GetInfo(&library) != CKR_OK ||
        p11_kit_uri_match_module_info(uri, &library) == 0 ||
        module->C_GetSlotList(CK_TRUE, nullptr, &size) != CKR_OK || size > kSlotsMax) {
        return;
    }
    std::vector<CK_SLOT_ID> slots(size);
    if (slots.empty() || module->C_GetSlotList(CK_TRUE, slots.data(), &size) != CKR_OK) {
        return;
    }
    slots.resize(std::min<std::size_t>(size, slots.size()));
    const CK_SLOT_ID wanted = p11_kit_uri_get_slot_id(uri);
    for (const CK_SLOT_ID slot : slots) {
        Token token{module, slot, {}};
        CK_SLOT_INFO reader{};
        if ((wanted == slot || wanted == static_cast<CK_SLOT_ID>(-1)) &&
            module->C_GetSlotInfo(slot, &reader) == CKR_OK &&
            p11_kit_uri_match_slot_info(uri, &reader) != 0 &&
            module->C_GetTokenInfo(slot, &token.facts) == CKR_OK &&
            (token.facts.flags & CKF_TOKEN_INITIALIZED) != 0 &&
            p11_kit_uri_match_token_info(uri, &token.facts) != 0) {
            tokens.push_back(token);
        }
    }
}

class TokenLink final : public DeviceLink {
  public:
    explicit TokenLink(const DeviceAddress& address) : address_(address) {}
    TokenLink(const TokenLink&) = delete;
    TokenLink& operator=(const TokenLink&) = delete;
    ~TokenLink() override {
        if (!modules_) {
            return;
        }
        if (const auto in_use = modules_->use();
            session_.module != nullptr && generation_ == modules_->generation()) {
            session_.module->C_CloseSession(session_.handle);
        }
        if (may_be_stale_) {
            modules_->end(generation_);
        }
    }

    Result<PublicKey> connect(std::optional<KeyAlgorithm> create) override {
        if (create == KeyAlgorithm::kSm2) {
            return fail(Code::kDeviceUnsupported, "PKCS #11 has no SM2; use a program: address");
        }
        SANQUAN_TRY_ASSIGN(modules_, TokenModules::of(address_));
        const auto in_use = modules_->use();
        generation_ = modules_->generation();
        SANQUAN_TRY(noted(open(create)));
        return key_.public_key;
    }

    Result<Bytes> sign(ByteView message) override {
        return key_.public_key.algorithm == KeyAlgorithm::kEd25519
                   ? sign_input(message)
                   : sign_input(hash(HashAlgorithm::kSha256, {message}).view());
    }

    Result<Bytes> sign_digest(ByteView digest) override { return sign_input(digest); }

  private:
    template <typename T>
    Result<T> noted(Result<T> result) {
        if (!result) {
            const Code code = result.error().code;
            may_be_stale_ = code == Code::kDeviceAbsent || code == Code::kDeviceFailed ||
                            code == Code::kDeviceKeyMissing;
        }
        return result;
    }

    Result<Bytes> sign_input(ByteView input) {
        const auto in_use = modules_->use();
        if (generation_ != modules_->generation()) {
            return fail(Code::kDeviceAbsent, "the module was initialised again");
        }
        return noted(sign_in_token(session_, key_, input, [this] { return log_in_again(); }));
    }

    // The count of tries may have changed since the session began.
    Status log_in_again() {
        CK_TOKEN_INFO facts{};
        const CK_RV error = session_.module->C_GetTokenInfo(slot_, &facts);
        return error == CKR_OK ? log_in(facts, CKU_CONTEXT_SPECIFIC)
                               : token_failure("cannot log in", error);
    }

    // SECURITY: the PIN goes to one token only, since it would use up another's tries.
    Result<Token> find_token() {
        SANQUAN_TRY_ASSIGN(const auto modules, modules_->start());
        std::vector<Token> tokens;
        for (CK_FUNCTION_LIST* module : modules) {
            add_matching_tokens(module, address_.uri.get(), tokens);
        }
        if (tokens.empty()) {
            return fail(Code::kDeviceAbsent, "no such token is present");
        }
        if (tokens.size() > 1) {
            return fail(Code::kKeyAddressInvalid, "several tokens fit; add token= or serial=");
        }
        return tokens.front();
    }

    Status open(std::optional<KeyAlgorithm> create) {
        SANQUAN_TRY_ASSIGN(const Token token, find_token());
        const CK_FLAGS flags = CKF_SERIAL_SESSION | (create ? CKF_RW_SESSION : 0);
        const CK_RV error =
            token.module->C_OpenSession(token.slot, flags, nullptr, nullptr, &session_.handle);
        if (error != CKR_OK) {
            return token_failure("cannot open a session", error);
        }
        session_.module = token.module;
        slot_ = token.slot;
        if ((token.facts.flags & CKF_LOGIN_REQUIRED) != 0) {
            SANQUAN_TRY(log_in(token.facts, CKU_USER));
        }
        if (create) {
            SANQUAN_TRY(generate_token_key(session_, address_, *create));
        }
        SANQUAN_TRY_ASSIGN(key_, find_token_key(session_, address_));
        return {};
    }

    Status log_in(const CK_TOKEN_INFO& facts, CK_USER_TYPE user) {
        if ((facts.flags & CKF_USER_PIN_LOCKED) != 0) {
            return fail(Code::kDeviceLocked,
                        "the token's PIN is locked; have its officer unlock it");
        }
        // Other programs use up tries too.
        if ((facts.flags & CKF_USER_PIN_FINAL_TRY) != 0) {
            return fail(Code::kDeviceLocked,
                        "one more wrong PIN would lock the token; log in once with its own tool");
        }
        const auto alone = modules_->alone();
        const Bytes token = Bytes(as_view(facts.label, sizeof facts.label)) +
                            Bytes(as_view(facts.serialNumber, sizeof facts.serialNumber));
        SANQUAN_TRY_ASSIGN(const DevicePin pin, DevicePin::read(address_.pin_file, token));
        SecretBytes digits(pin.view());
        const CK_RV error = session_.module->C_Login(session_.handle, user,
                                                     octets_of(digits.data()), digits.size());
        if (error == CKR_PIN_INCORRECT || error == CKR_PIN_INVALID || error == CKR_PIN_LEN_RANGE) {
            return pin.refused();
        }
        if (error != CKR_OK && error != CKR_USER_ALREADY_LOGGED_IN) {
            return token_failure("cannot log in", error);
        }
        return {};
    }

    const DeviceAddress& address_;
    std::shared_ptr<TokenModules> modules_;
    std::uint64_t generation_ = 0;
    bool may_be_stale_ = false;  // what the module knows of its tokens
    CK_SLOT_ID slot_ = 0;
    TokenSession session_;
    TokenKey key_;
};

}  // namespace

std::unique_ptr<DeviceLink> make_token_link(const DeviceAddress& address) {
    return std::make_unique<TokenLink>(address);
}

}  // namespace sanquan
