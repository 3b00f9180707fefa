// OpenSSL signs with a token's key through an EC_KEY_METHOD, the hook that its pkcs11 engine uses too. The engine itself
// would bring a second session without KeyDevice's deadline and its care for PINs. OpenSSL 3 deprecates the hook in
// favour of a whole provider.
#define OPENSSL_SUPPRESS_DEPRECATED

#include "ledger/crypto/tls_key.h"

#include <openssl/ec.h>
#include <openssl/obj_mac.h>

#include "ledger/base/assert.h"
#include "ledger/crypto/key_device.h"
#include "ledger/crypto/private_pem.h"

namespace sanquan {
namespace {

struct DeviceReference {
    std::shared_ptr<KeyDevice> device;
    void (*on_failure)(const Error&) = nullptr;
};

// A handshake holds up the thread that serves the other connections.
constexpr auto kHandshakeDeadline = std::chrono::milliseconds(1'000);

void release_device(void* /*key*/, void* reference, CRYPTO_EX_DATA* /*data*/, int /*index*/,
                    long /*number*/, void* /*pointer*/) {
    const std::unique_ptr<DeviceReference> owned(static_cast<DeviceReference*>(reference));
}

// A copy of the key, which OpenSSL may make, gets a reference of its own.
int copy_device(CRYPTO_EX_DATA* /*to*/, const CRYPTO_EX_DATA* /*from*/, void** reference,
                int /*index*/, long /*number*/, void* /*pointer*/) {
    if (*reference != nullptr) {
        *reference =
            std::make_unique<DeviceReference>(*static_cast<DeviceReference*>(*reference)).release();
    }
    return 1;
}

int device_index() {
    static const int index =
        EC_KEY_get_ex_new_index(0, nullptr, nullptr, &copy_device, &release_device);
    return index;
}

ECDSA_SIG* sign_in_device(const unsigned char* digest, int size, const BIGNUM* /*inverse*/,
                          const BIGNUM* /*r*/, EC_KEY* key) {
    const auto& reference = *static_cast<DeviceReference*>(EC_KEY_get_ex_data(key, device_index()));
    KeyDevice& device = *reference.device;
    auto der =
        device.sign_digest(as_view(digest, static_cast<std::size_t>(size)), kHandshakeDeadline);
    if (der &&
        ECDSA_verify(0, digest, size, as_octets(*der), static_cast<int>(der->size()), key) != 1) {
        der = fail(Code::kDeviceFailed, device.address() + ": its signature does not verify");
    }
    if (!der) {
        if (reference.on_failure != nullptr) {
            reference.on_failure(der.error());
        }
        return nullptr;
    }
    const unsigned char* start = as_octets(*der);
    return d2i_ECDSA_SIG(nullptr, &start, static_cast<long>(der->size()));
}

const EC_KEY_METHOD* device_method() {
    static const EC_KEY_METHOD* const method = [] {
        EC_KEY_METHOD* made = EC_KEY_METHOD_new(EC_KEY_OpenSSL());
        SANQUAN_ASSERT(made != nullptr);
        int (*encode)(int, const unsigned char*, int, unsigned char*, unsigned int*, const BIGNUM*,
                      const BIGNUM*, EC_KEY*) = nullptr;
        EC_KEY_METHOD_get_sign(made, &encode, nullptr, nullptr);
        EC_KEY_METHOD_set_sign(made, encode, nullptr, &sign_in_device);
        return made;
    }();
    return method;
}

}  // namespace

Result<TlsKey> tls_key_of(const SigningKey& key, void (*on_failure)(const Error&)) {
    const std::shared_ptr<KeyDevice>& device = key.device();
    if (!device) {
        return TlsKey(OpensslAccess::key_of(key));
    }
    if (!device->signs_digests()) {
        return fail(
            Code::kDeviceUnsupported,
            device->address() + ": a TLS key is a file, or an ecdsa-p256 key in a PKCS #11 token");
    }
    const Bytes& point = key.public_key().bytes;
    const int index = device_index();
    const std::unique_ptr<EC_KEY, OpensslDeleter<EC_KEY_free>> pair(
        EC_KEY_new_by_curve_name(NID_X9_62_prime256v1));
    SANQUAN_ASSERT(pair && EC_KEY_set_method(pair.get(), device_method()) == 1);
    SANQUAN_ASSERT(EC_KEY_oct2key(pair.get(), as_octets(point), point.size(), nullptr) == 1);
    SANQUAN_ASSERT(
        EC_KEY_set_ex_data(
            pair.get(), index,
            std::make_unique<DeviceReference>(DeviceReference{device, on_failure}).release()) == 1);
    EvpKeyPtr wrapped(EVP_PKEY_new());
    SANQUAN_ASSERT(wrapped && EVP_PKEY_set1_EC_KEY(wrapped.get(), pair.get()) == 1);
    return TlsKey(std::move(wrapped));
}

}  // namespace sanquan
