// Preloaded into a node: makes its Ed25519 tables wrong while the file named by WRONG_WHILE exists.
//
// They reduce their hash with OpenSSL's BN_nnmod. Crypto++ has its own and stays right.
// SM2 tables are wrong if they are built while the file named by WRONG_SM2_WHILE exists.
#define OPENSSL_SUPPRESS_DEPRECATED
#include <openssl/bn.h>
#include <openssl/ec.h>
#include <unistd.h>

#include <cstdlib>

namespace {

// OpenSSL calls the function with other moduli too. The last 32 bits tell them apart.
bool is_ed25519_order(const BIGNUM* modulus) {
    return BN_mod_word(modulus, 1UL << 32U) == 0x5cf5d3edU;
}

}  // namespace

extern "C" int BN_nnmod(BIGNUM* r, const BIGNUM* m, const BIGNUM* d, BN_CTX* ctx) {
    const char* const file = std::getenv("WRONG_WHILE");
    const bool is_wrong = file != nullptr && is_ed25519_order(d) && ::access(file, F_OK) == 0;
    const bool is_done = BN_div(nullptr, r, m, d, ctx) == 1 &&
                         (BN_is_negative(r) == 0 || BN_add(r, r, d) == 1) &&
                         (!is_wrong || BN_add_word(r, 1) == 1);
    return is_done ? 1 : 0;
}

// Only the tables call this. Without multiples they are slow, but right.
extern "C" int EC_GROUP_precompute_mult(EC_GROUP* group, BN_CTX* ctx) {
    const char* const file = std::getenv("WRONG_SM2_WHILE");
    if (file == nullptr || ::access(file, F_OK) != 0) {
        return 1;
    }
    auto* generator = const_cast<EC_POINT*>(EC_GROUP_get0_generator(group));
    return EC_POINT_dbl(group, generator, generator, ctx);
}
