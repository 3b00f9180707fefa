// Goal: our Ed25519 tables answer exactly as the library does (D15). Method: both judge the input as
// key, signature and message. Random bytes are never valid, so the input also serves as a seed that
// signs the message, and as a mask that damages this signature.
#include <algorithm>

#include "ledger/crypto/ed25519.h"
#include "ledger/crypto/ed25519_table.h"
#include "ledger/crypto/signature.h"
#include "tests/fuzz/fuzz.h"

namespace {

using namespace sanquan;

bool agreed_verdict(const Ed25519Table& table, ByteView key, ByteView message, ByteView signature) {
    const Status ours = table.verify(message, signature);
    const Status library = ed25519_verify(key, message, signature);
    REQUIRE_THAT(ours.has_value() == library.has_value());
    REQUIRE_THAT(ours.has_value() || to_string(ours.error()) == to_string(library.error()));
    return ours.has_value();
}

ByteView take(ByteView& rest, std::size_t bytes) {
    const ByteView first = rest.substr(0, bytes);
    rest.remove_prefix(first.size());
    return first;
}

}  // namespace

int fuzz_ed25519_table(const std::uint8_t* data, std::size_t size) {
    ByteView message = fuzz::input(data, size);
    const ByteView key = take(message, kEd25519KeyBytes);
    const ByteView signature = take(message, kEd25519SignatureBytes);
    agreed_verdict(Ed25519Table(key), key, message, signature);
    if (signature.size() < kEd25519SignatureBytes) {
        return 0;
    }
    const ByteView seed = key;
    const Bytes signer = ed25519_public_key(seed);
    const Ed25519Table table(signer);
    Bytes made = ed25519_sign(seed, signer, message);
    REQUIRE_THAT(agreed_verdict(table, signer, message, made));
    std::ranges::transform(made, signature, made.begin(),
                           [](char left, char right) { return static_cast<char>(left ^ right); });
    agreed_verdict(table, signer, message, made);
    return 0;
}
