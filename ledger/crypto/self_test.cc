#include "ledger/crypto/self_test.h"

#include <openssl/err.h>
#include <openssl/evp.h>

#include <array>
#include <string>
#include <string_view>

namespace sanquan {
namespace {

struct KnownAnswer {
    std::string_view name;
    std::string_view key;
    std::string_view message;
    std::string_view signature;
    KeyAlgorithm algorithm = KeyAlgorithm::kEd25519;
};

constexpr std::array<KnownAnswer, 4> kKnownAnswers = {{
    {"TEST 1 of RFC 8032", "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a", "",
     "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e06522490155"
     "5fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b"},
    {"TEST 2 of RFC 8032", "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c", "72",
     "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
     "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"},
    {"TEST 3 of RFC 8032", "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025",
     "af82",
     "6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac"
     "18ff9b538d16f290ae67f760984dc6594a7c15e9716ed28dc027beceea1ec40a"},
    {"the example of GM/T 0003.5",
     "0409f9df311e5421a150dd7d161e4bc5c672179fad1833fc076bb08ff356f35020"
     "ccea490ce26775a52dc6ea718cc1aa600aed05fbf35e084a6632f6072da9ad13",
     "6d65737361676520646967657374",
     "3046022100f5a03b0648d2c4630eeac513e1bb81a15944da3827d5b74143ac7eaceee720b3"
     "022100b1b6aa29df212fd8763182bc0d421ca1bb9038fd1f7f42d4840b69c485bbc1aa",
     KeyAlgorithm::kSm2},
}};

// These bytes lie inside the two numbers of a signature, in both encodings.
constexpr std::size_t kByteOfR = 16;
constexpr std::size_t kByteOfS = 48;

// Some systems build OpenSSL without SM2. A node that never meets such a key must still start.
bool is_offered(KeyAlgorithm algorithm) {
    if (algorithm != KeyAlgorithm::kSm2) {
        return true;
    }
    EVP_SIGNATURE* found = EVP_SIGNATURE_fetch(nullptr, "SM2", nullptr);
    const bool is_found = found != nullptr;
    EVP_SIGNATURE_free(found);
    ERR_clear_error();
    return is_found;
}

Bytes with_bit_flipped(Bytes bytes, std::size_t index) {
    bytes[index] = static_cast<char>(bytes[index] ^ 1);
    return bytes;
}

// `accepts` must take the known signature, and refuse another message, another R and another S.
template <typename Accepts>
Status ask_known_answer(std::string_view who, const KnownAnswer& known, const Accepts& accepts) {
    SANQUAN_TRY_ASSIGN(const Bytes message, from_hex(known.message));
    SANQUAN_TRY_ASSIGN(const Bytes signature, from_hex(known.signature));
    const std::string subject(known.name);
    if (!accepts(message, signature)) {
        return fail(Code::kSelfTestFailed, std::string(who) + " refused " + subject);
    }
    if (accepts(message + '!', signature) ||
        accepts(message, with_bit_flipped(signature, kByteOfR)) ||
        accepts(message, with_bit_flipped(signature, kByteOfS))) {
        return fail(Code::kSelfTestFailed, std::string(who) + " accepted a forgery of " + subject);
    }
    return {};
}

}  // namespace

Status self_test_signature_library() {
    for (const KnownAnswer& known : kKnownAnswers) {
        if (!is_offered(known.algorithm)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const Bytes key, from_hex(known.key));
        SANQUAN_TRY(ask_known_answer("the library", known, [&](ByteView message, ByteView proof) {
            return verify({known.algorithm, key}, message, proof).has_value();
        }));
    }
    return {};
}

Status self_test_signature_tables(TableMaker maker) {
    for (const KnownAnswer& known : kKnownAnswers) {
        if (!is_offered(known.algorithm)) {
            continue;
        }
        SANQUAN_TRY_ASSIGN(const Bytes key, from_hex(known.key));
        const auto table = maker({known.algorithm, key});
        SANQUAN_TRY(ask_known_answer("a table", known, [&](ByteView message, ByteView proof) {
            return table->verify(message, proof).has_value();
        }));
    }
    return {};
}

}  // namespace sanquan
