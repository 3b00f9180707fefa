#include "ledger/crypto/ed25519_self_test.h"

#include <array>
#include <string>
#include <string_view>

#include "ledger/crypto/ed25519.h"
#include "ledger/crypto/ed25519_table.h"

namespace sanquan {
namespace {

struct KnownAnswer {
    std::string_view name;
    std::string_view key;
    std::string_view message;
    std::string_view signature;
};

// RFC 8032, section 7.1.
constexpr std::array<KnownAnswer, 3> kKnownAnswers = {{
    {"TEST 1", "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a", "",
     "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e06522490155"
     "5fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b"},
    {"TEST 2", "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c", "72",
     "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
     "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"},
    {"TEST 3", "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025", "af82",
     "6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac"
     "18ff9b538d16f290ae67f760984dc6594a7c15e9716ed28dc027beceea1ec40a"},
}};

Bytes with_bit_flipped(Bytes bytes, std::size_t index) {
    bytes[index] = static_cast<char>(bytes[index] ^ 1);
    return bytes;
}

// `accepts` must take the known signature, and refuse another message, another R and another S.
template <typename Accepts>
Status ask_known_answer(std::string_view who, const KnownAnswer& known, const Accepts& accepts) {
    SANQUAN_TRY_ASSIGN(const Bytes message, from_hex(known.message));
    SANQUAN_TRY_ASSIGN(const Bytes signature, from_hex(known.signature));
    const std::string subject = std::string(known.name) + " of RFC 8032";
    if (!accepts(message, signature)) {
        return fail(Code::kSelfTestFailed, std::string(who) + " refused " + subject);
    }
    if (accepts(message + '!', signature) || accepts(message, with_bit_flipped(signature, 0)) ||
        accepts(message, with_bit_flipped(signature, kEd25519SignatureBytes / 2))) {
        return fail(Code::kSelfTestFailed, std::string(who) + " accepted a forgery of " + subject);
    }
    return {};
}

}  // namespace

Status self_test_ed25519_library() {
    for (const KnownAnswer& known : kKnownAnswers) {
        SANQUAN_TRY_ASSIGN(const Bytes key, from_hex(known.key));
        SANQUAN_TRY(ask_known_answer("the library", known, [&](ByteView message, ByteView proof) {
            return ed25519_verify(key, message, proof).has_value();
        }));
    }
    return {};
}

Status self_test_ed25519_tables(TableMaker maker) {
    for (const KnownAnswer& known : kKnownAnswers) {
        SANQUAN_TRY_ASSIGN(const Bytes key, from_hex(known.key));
        const auto table = maker(key);
        SANQUAN_TRY(ask_known_answer("a table", known, [&](ByteView message, ByteView proof) {
            return table->verify(message, proof).has_value();
        }));
    }
    return {};
}

}  // namespace sanquan
