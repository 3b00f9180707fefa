// Goal: keys are generated in tokens with strict templates, and sign even if they want the PIN each time.
// Method: SoftHSM, with a C_GenerateKeyPair in front of it that has such a token's habits.
#include "ledger/crypto/token_keys.h"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <span>
#include <vector>

#include "ledger/crypto/key_address.h"
#include "ledger/crypto/openssl_ptr.h"
#include "ledger/crypto/secret_file.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

CK_FUNCTION_LIST* soft_hsm = nullptr;

CK_RV generate_strictly(CK_SESSION_HANDLE session, CK_MECHANISM* mechanism, CK_ATTRIBUTE* shown,
                        CK_ULONG shown_count, CK_ATTRIBUTE* hidden, CK_ULONG hidden_count,
                        CK_OBJECT_HANDLE* public_key, CK_OBJECT_HANDLE* private_key) {
    for (const CK_ATTRIBUTE& attribute : std::span(shown, shown_count)) {
        if (attribute.type == CKA_PRIVATE) {
            return CKR_ATTRIBUTE_VALUE_INVALID;
        }
    }
    CK_BBOOL yes = CK_TRUE;
    std::vector<CK_ATTRIBUTE> guarded(hidden, hidden + hidden_count);
    guarded.push_back({CKA_ALWAYS_AUTHENTICATE, &yes, sizeof yes});
    return soft_hsm->C_GenerateKeyPair(session, mechanism, shown, shown_count, guarded.data(),
                                       guarded.size(), public_key, private_key);
}

CK_SESSION_HANDLE log_into_new_token(std::string pin) {
    std::string label = "strict" + std::string(26, ' ');
    auto* const digits = octets_of(pin.data());
    CK_SESSION_HANDLE session = CK_INVALID_HANDLE;
    REQUIRE(soft_hsm->C_InitToken(0, digits, pin.size(), octets_of(label.data())) == CKR_OK);
    REQUIRE(soft_hsm->C_OpenSession(0, CKF_SERIAL_SESSION | CKF_RW_SESSION, nullptr, nullptr,
                                    &session) == CKR_OK);
    REQUIRE(soft_hsm->C_Login(session, CKU_SO, digits, pin.size()) == CKR_OK);
    REQUIRE(soft_hsm->C_InitPIN(session, digits, pin.size()) == CKR_OK);
    REQUIRE(soft_hsm->C_Logout(session) == CKR_OK);
    REQUIRE(soft_hsm->C_Login(session, CKU_USER, digits, pin.size()) == CKR_OK);
    return session;
}

TEST_CASE("a strict token generates a key, which wants the PIN for each signature", "[token]") {
    const auto algorithm = GENERATE(KeyAlgorithm::kEcdsaP256, KeyAlgorithm::kEd25519);
    std::string folder = std::filesystem::temp_directory_path() / "sanquan-token-XXXXXX";
    REQUIRE(::mkdtemp(folder.data()) != nullptr);
    std::ofstream(folder + "/settings") << "directories.tokendir = " << folder << '\n';
    ::setenv("SOFTHSM2_CONF", (folder + "/settings").c_str(), 1);
    const std::string pin_file = folder + "/pin";
    REQUIRE(create_owner_only(pin_file, "\uFEFFright-pin\r\n"));
    const auto address =
        parse_device_address(
            "pkcs11:token=strict;object=k?module-path=/usr/lib/softhsm/libsofthsm2.so", pin_file)
            .value();
    {
        const auto modules = TokenModules::of(address).value();
        soft_hsm = modules->start().value().front();
        CK_FUNCTION_LIST strict = *soft_hsm;
        strict.C_GenerateKeyPair = &generate_strictly;
        const TokenSession session{&strict, log_into_new_token("right-pin")};
        REQUIRE(generate_token_key(session, address, algorithm));
        CHECK(find_token_key(session, address).value().always_wants_pin);
    }
    const SigningKey key = open_key(address.text, pin_file).value();
    CHECK(key.try_sign("first"));
    CHECK(key.try_sign("second"));
    std::ofstream(pin_file) << "wrong-pin";
    const auto refused = key.try_sign("third");
    REQUIRE_FALSE(refused);
    CHECK(refused.error().code == Code::kDeviceLocked);
    std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace sanquan
