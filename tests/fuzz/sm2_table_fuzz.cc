// Goal: our SM2 tables answer exactly as the library does (D15). Method: both judge the input as a
// key, the length of a signature, the signature and a message. One seed is valid, so its mutations
// are near misses.
#include "ledger/crypto/ec_signature.h"
#include "ledger/crypto/signature.h"
#include "ledger/crypto/sm2_table.h"
#include "tests/fuzz/fuzz.h"

int fuzz_sm2_table(const std::uint8_t* data, std::size_t size) {
    using namespace sanquan;
    if (size <= kEcPointBytes) {
        return 0;
    }
    const ByteView input = fuzz::input(data, size);
    const ByteView key = input.substr(0, kEcPointBytes);
    const ByteView signature = input.substr(kEcPointBytes + 1, data[kEcPointBytes]);
    const ByteView message = input.substr(kEcPointBytes + 1 + signature.size());
    const Status ours = Sm2Table(key).verify(message, signature);
    const Status library = sm2_verify(key, message, signature);
    REQUIRE_THAT(ours.has_value() == library.has_value());
    REQUIRE_THAT(ours.has_value() || to_string(ours.error()) == to_string(library.error()));
    return 0;
}
