#include "ledger/crypto/token_keys.h"

#include <openssl/ec.h>
#include <p11-kit/uri.h>

#include <algorithm>
#include <vector>

#include "ledger/base/assert.h"
#include "ledger/crypto/openssl_ptr.h"
#include "ledger/crypto/random.h"

namespace sanquan {
namespace {

using namespace std::string_view_literals;
using Attributes = std::vector<CK_ATTRIBUTE>;

// CKA_EC_PARAMS in DER. PKCS #11 3.0 names Ed25519 by its object identifier or by a text.
constexpr auto kP256Curve = "\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07"sv;
constexpr auto kEd25519Curve = "\x06\x03\x2b\x65\x70"sv;
constexpr auto kEd25519CurveByName =
    "\x13\x0c"
    "edwards25519"sv;
constexpr std::size_t kAttributeBytesMax = 256;
constexpr int kScalarBytes = 32;
constexpr CK_BBOOL kYes = CK_TRUE;
constexpr CK_BBOOL kNo = CK_FALSE;
constexpr CK_OBJECT_CLASS kPrivateKey = CKO_PRIVATE_KEY;
constexpr CK_OBJECT_CLASS kPublicKey = CKO_PUBLIC_KEY;

// The interface has no const, but a module only reads a template. The value must outlive the attribute.
CK_ATTRIBUTE bytes_attribute(CK_ATTRIBUTE_TYPE type, ByteView value) {
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast)
    return {type, const_cast<char*>(value.data()), value.size()};
}

template <typename Number>
CK_ATTRIBUTE number_attribute(CK_ATTRIBUTE_TYPE type, const Number& value) {
    return bytes_attribute(type, {reinterpret_cast<const char*>(&value), sizeof value});
}

Attributes joined(Attributes first, const Attributes& second) {
    first.insert(first.end(), second.begin(), second.end());
    return first;
}

Result<Attributes> names_in(const DeviceAddress& address) {
    Attributes names;
    for (const CK_ATTRIBUTE_TYPE type : {CKA_LABEL, CKA_ID}) {
        if (const CK_ATTRIBUTE* given = p11_kit_uri_get_attribute(address.uri.get(), type)) {
            names.push_back(*given);
        }
    }
    if (names.empty()) {
        return fail(Code::kKeyAddressInvalid, "name the key with object= or id=");
    }
    return names;
}

// At most two, which tells one from several.
Result<std::vector<CK_OBJECT_HANDLE>> find_objects(const TokenSession& session,
                                                   const CK_OBJECT_CLASS& kind,
                                                   const Attributes& names) {
    Attributes wanted = joined({number_attribute(CKA_CLASS, kind)}, names);
    std::vector<CK_OBJECT_HANDLE> found(2);
    CK_ULONG size = 0;
    CK_RV error = session.module->C_FindObjectsInit(session.handle, wanted.data(), wanted.size());
    if (error == CKR_OK) {
        error = session.module->C_FindObjects(session.handle, found.data(), found.size(), &size);
        session.module->C_FindObjectsFinal(session.handle);
    }
    if (error != CKR_OK) {
        return token_failure("cannot search for the key", error);
    }
    found.resize(std::min<std::size_t>(size, found.size()));
    return found;
}

// Empty if the object has none.
Bytes attribute_of(const TokenSession& session, CK_OBJECT_HANDLE object, CK_ATTRIBUTE_TYPE type) {
    Bytes content(kAttributeBytesMax, '\0');
    CK_ATTRIBUTE wanted{type, content.data(), content.size()};
    const bool has =
        session.module->C_GetAttributeValue(session.handle, object, &wanted, 1) == CKR_OK;
    content.resize(has && wanted.ulValueLen <= content.size() ? wanted.ulValueLen : 0);
    return content;
}

Result<PublicKey> public_key_in(const TokenSession& session, CK_OBJECT_HANDLE object) {
    const Bytes curve = attribute_of(session, object, CKA_EC_PARAMS);
    if (curve != kP256Curve && curve != kEd25519Curve && curve != kEd25519CurveByName) {
        return fail(Code::kDeviceUnsupported, "the key is neither Ed25519 nor P-256");
    }
    const bool is_p256 = curve == kP256Curve;
    PublicKey key{is_p256 ? KeyAlgorithm::kEcdsaP256 : KeyAlgorithm::kEd25519,
                  attribute_of(session, object, CKA_EC_POINT)};
    // Some tokens wrap the point in an OCTET STRING, and some do not.
    if (key.bytes.size() == (is_p256 ? kEcPointBytes : kEd25519KeyBytes) + 2) {
        key.bytes.erase(0, 2);
    }
    return key;
}

bool is_about_template(CK_RV error) {
    return error == CKR_ATTRIBUTE_VALUE_INVALID || error == CKR_ATTRIBUTE_TYPE_INVALID ||
           error == CKR_ATTRIBUTE_READ_ONLY || error == CKR_TEMPLATE_INCONSISTENT ||
           error == CKR_ARGUMENTS_BAD;
}

Bytes der_of_pair(ByteView pair) {
    const std::unique_ptr<ECDSA_SIG, OpensslDeleter<ECDSA_SIG_free>> signature(ECDSA_SIG_new());
    SANQUAN_ASSERT(
        signature &&
        ECDSA_SIG_set0(signature.get(), BN_bin2bn(as_octets(pair), kScalarBytes, nullptr),
                       BN_bin2bn(as_octets(pair) + kScalarBytes, kScalarBytes, nullptr)) == 1);
    Bytes der(kSignatureBytesMax, '\0');
    unsigned char* end = octets_of(der.data());
    const int size = i2d_ECDSA_SIG(signature.get(), &end);
    SANQUAN_ASSERT(size > 0);
    der.resize(static_cast<std::size_t>(size));
    return der;
}

}  // namespace

Result<TokenKey> find_token_key(const TokenSession& session, const DeviceAddress& address) {
    SANQUAN_TRY_ASSIGN(const Attributes names, names_in(address));
    SANQUAN_TRY_ASSIGN(const auto keys, find_objects(session, kPrivateKey, names));
    if (keys.size() != 1) {
        return fail(Code::kDeviceKeyMissing, keys.empty() ? "the token has no such key"
                                                          : "several keys have this name; add id=");
    }
    SANQUAN_TRY_ASSIGN(auto halves, find_objects(session, kPublicKey, names));
    if (halves.size() != 1) {
        const Bytes id = attribute_of(session, keys.front(), CKA_ID);
        SANQUAN_TRY_ASSIGN(halves,
                           find_objects(session, kPublicKey, {bytes_attribute(CKA_ID, id)}));
    }
    if (halves.size() != 1) {
        return fail(Code::kDeviceKeyMissing, "the token has no public key of the same name or id");
    }
    SANQUAN_TRY_ASSIGN(PublicKey public_key, public_key_in(session, halves.front()));
    const Bytes wants_pin = attribute_of(session, keys.front(), CKA_ALWAYS_AUTHENTICATE);
    return TokenKey{keys.front(), std::move(public_key),
                    wants_pin.find_first_not_of('\0') != Bytes::npos};
}

Status generate_token_key(const TokenSession& session, const DeviceAddress& address,
                          KeyAlgorithm algorithm) {
    SANQUAN_TRY_ASSIGN(Attributes common, names_in(address));
    SANQUAN_TRY_ASSIGN(const auto taken, find_objects(session, kPrivateKey, common));
    if (!taken.empty()) {
        return fail(Code::kDeviceKeyExists, "the token has this key already");
    }
    const Bytes id = random_bytes(kKeyIdBytes);
    if (common.back().type != CKA_ID) {
        common.push_back(bytes_attribute(CKA_ID, id));
    }
    common.push_back(number_attribute(CKA_TOKEN, kYes));
    const bool is_p256 = algorithm == KeyAlgorithm::kEcdsaP256;
    Attributes public_half =
        joined(common, {bytes_attribute(CKA_EC_PARAMS, is_p256 ? kP256Curve : kEd25519Curve),
                        number_attribute(CKA_VERIFY, kYes), number_attribute(CKA_PRIVATE, kNo)});
    Attributes private_half =
        joined(common, {number_attribute(CKA_PRIVATE, kYes), number_attribute(CKA_SENSITIVE, kYes),
                        number_attribute(CKA_EXTRACTABLE, kNo), number_attribute(CKA_SIGN, kYes),
                        number_attribute(CKA_DERIVE, kNo), number_attribute(CKA_DECRYPT, kNo),
                        number_attribute(CKA_UNWRAP, kNo)});
    CK_MECHANISM mechanism{is_p256 ? CKM_EC_KEY_PAIR_GEN : CKM_EC_EDWARDS_KEY_PAIR_GEN, nullptr, 0};
    CK_OBJECT_HANDLE public_key = CK_INVALID_HANDLE;
    CK_OBJECT_HANDLE private_key = CK_INVALID_HANDLE;
    const auto generate = [&] {
        return session.module->C_GenerateKeyPair(session.handle, &mechanism, public_half.data(),
                                                 public_half.size(), private_half.data(),
                                                 private_half.size(), &public_key, &private_key);
    };
    CK_RV error = generate();
    // nShield demands that the public key is not private, and AWS CloudHSM forbids saying so.
    if (is_about_template(error)) {
        std::erase_if(public_half, [](const CK_ATTRIBUTE& one) { return one.type == CKA_PRIVATE; });
        error = generate();
    }
    if (error != CKR_OK) {
        return token_failure("cannot generate a key for " + std::string(name(algorithm)), error);
    }
    return {};
}

Result<Bytes> sign_in_token(const TokenSession& session, const TokenKey& key, ByteView input,
                            const std::function<Status()>& log_in_again) {
    const bool is_p256 = key.public_key.algorithm == KeyAlgorithm::kEcdsaP256;
    CK_MECHANISM mechanism{is_p256 ? CKM_ECDSA : CKM_EDDSA, nullptr, 0};
    Bytes data(input);
    Bytes signature(kEd25519SignatureBytes, '\0');  // r and s of P-256 are as long
    CK_ULONG size = signature.size();
    CK_RV error = session.module->C_SignInit(session.handle, &mechanism, key.handle);
    if (error == CKR_OK && key.always_wants_pin) {
        SANQUAN_TRY(log_in_again());
    }
    if (error == CKR_OK) {
        error = session.module->C_Sign(session.handle, octets_of(data.data()), data.size(),
                                       octets_of(signature.data()), &size);
    }
    if (error != CKR_OK) {
        return token_failure("cannot sign", error);
    }
    return is_p256 ? der_of_pair(signature) : signature;
}

}  // namespace sanquan
