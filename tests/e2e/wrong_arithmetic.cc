// Preloaded into a node: makes its Ed25519 tables wrong while the file named by WRONG_WHILE exists.
//
// The tables reduce their hash with this function of OpenSSL. Crypto++ has its own and stays right.
#include <openssl/bn.h>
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
