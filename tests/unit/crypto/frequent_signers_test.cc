// Goal: only keys that keep signing hold a table, and threads may share them. Method: count valid
// and invalid signatures across short periods, and watch which keys have tables.
#include "ledger/crypto/frequent_signers.h"

#include <algorithm>
#include <future>
#include <vector>

#include "ledger/crypto/self_test.h"
#include "ledger/crypto/signing_key.h"
#include "tests/support/catch.h"

namespace sanquan {
namespace {

constexpr std::size_t kEnough = FrequentSigners::kSignaturesPerTable;
constexpr std::size_t kForSlot = FrequentSigners::kSignaturesPerSeat;

// Presents a signature of "signed" as one of `message`, and returns how often it passed.
std::size_t present(FrequentSigners& signers, const SigningKey& key, std::size_t times,
                    ByteView message = "signed") {
    const Bytes signature = key.sign("signed");
    std::size_t passed = 0;
    for (std::size_t i = 0; i < times; ++i) {
        passed += signers.verify(key.public_key(), message, signature) ? 1U : 0U;
    }
    return passed;
}

TEST_CASE("only valid Ed25519 signatures earn a table", "[crypto][frequent_signers]") {
    TableAlarm alarm;
    FrequentSigners signers(alarm);
    const SigningKey key = SigningKey::generate();
    CHECK(present(signers, key, kEnough, "forged") == 0);
    CHECK(present(signers, key, kEnough - 1) == kEnough - 1);
    CHECK_FALSE(signers.table_of(key.public_key()));
    CHECK(present(signers, key, 1) == 1);
    CHECK(signers.table_of(key.public_key()));
    CHECK(present(signers, key, 1) == 1);
    CHECK(present(signers, key, 1, "forged") == 0);
    CHECK_FALSE(
        signers.verify({KeyAlgorithm::kSm2, key.public_key().bytes}, "signed", key.sign("signed")));

    const SigningKey other = SigningKey::generate(KeyAlgorithm::kEcdsaP256);
    CHECK(present(signers, other, kEnough + 1) == kEnough + 1);
    CHECK_FALSE(signers.table_of(other.public_key()));
    CHECK_FALSE(alarm.is_raised());
}

const SigningKey& stranger(KeyAlgorithm algorithm) {
    static const SigningKey standard = SigningKey::generate();
    static const SigningKey sm2 = SigningKey::generate(KeyAlgorithm::kSm2);
    return algorithm == KeyAlgorithm::kSm2 ? sm2 : standard;
}

// It refuses what the key has signed, and accepts what the stranger has.
std::shared_ptr<const SignatureTable> make_wrong_table(const PublicKey& key) {
    return make_table(stranger(key.algorithm).public_key());
}

TEST_CASE("the library overrules a wrong table, and no table is asked again",
          "[crypto][frequent_signers]") {
    const auto algorithm = GENERATE(KeyAlgorithm::kEd25519, KeyAlgorithm::kSm2);
    int heard = 0;
    TableAlarm alarm([&](const std::string&) { ++heard; });
    FrequentSigners signers(alarm, 8 * kEnough, make_wrong_table);
    const SigningKey key = SigningKey::generate(algorithm);
    present(signers, key, algorithm == KeyAlgorithm::kSm2 ? kForSlot : kEnough);
    CHECK(present(signers, key, 1, "forged") == 0);
    CHECK(alarm.reason().empty());
    // Only another node can notice a wrong acceptance.
    CHECK(signers.verify(key.public_key(), "signed", stranger(algorithm).sign("signed")));

    CHECK(present(signers, key, 3) == 3);
    CHECK(heard == 1);
    CHECK(alarm.reason().find(to_hex(key.public_key().bytes)) != std::string::npos);
    CHECK_FALSE(signers.verify(key.public_key(), "signed", stranger(algorithm).sign("signed")));
}

TEST_CASE("the self-test passes, and finds a wrong table", "[crypto][frequent_signers]") {
    CHECK(self_test_signature_library());
    CHECK(self_test_signature_tables());
    const Status tested = self_test_signature_tables(make_wrong_table);
    REQUIRE_FALSE(tested);
    CHECK(text(tested.error().code) == "SELF_TEST_FAILED");
    CHECK_FALSE(self_test_signature_tables([](const PublicKey& key) {
        return key.algorithm == KeyAlgorithm::kSm2 ? make_wrong_table(key) : make_table(key);
    }));
}

TEST_CASE("a recent SM2 key takes a free slot, and keeps it until it falls silent",
          "[crypto][frequent_signers]") {
    constexpr std::size_t kPeriod = 2 * kEnough;
    TableAlarm alarm;
    FrequentSigners signers(alarm, kPeriod, make_table, /*slots=*/1);
    const SigningKey recent = SigningKey::generate(KeyAlgorithm::kSm2);
    CHECK(present(signers, recent, kForSlot, "forged") == 0);
    present(signers, recent, kForSlot - 1);
    CHECK_FALSE(signers.table_of(recent.public_key()));
    present(signers, recent, 1);
    const auto table = signers.table_of(recent.public_key());
    REQUIRE(table);
    for (const auto other : {KeyAlgorithm::kEd25519, KeyAlgorithm::kEcdsaP256}) {
        CHECK_FALSE(
            signers.verify({other, recent.public_key().bytes}, "signed", recent.sign("signed")));
    }

    // A busy key needs no slot.
    const SigningKey busy = SigningKey::generate(KeyAlgorithm::kSm2);
    present(signers, busy, kEnough - 1);
    CHECK_FALSE(signers.table_of(busy.public_key()));
    present(signers, busy, 1);
    CHECK(signers.table_of(busy.public_key()));

    const SigningKey filler = SigningKey::generate();
    for (int period = 0; period < 3; ++period) {
        CHECK(present(signers, recent, 1) == 1);
        present(signers, filler, kPeriod - 1);
        CHECK(signers.table_of(recent.public_key()) == table);
    }
    present(signers, filler, kPeriod);
    CHECK_FALSE(signers.table_of(recent.public_key()));
    CHECK_FALSE(signers.table_of(busy.public_key()));
    present(signers, busy, kForSlot);
    CHECK(signers.table_of(busy.public_key()));
    CHECK_FALSE(alarm.is_raised());
}

TEST_CASE("passing signers neither pile up nor displace a steady one",
          "[crypto][frequent_signers]") {
    TableAlarm alarm;
    FrequentSigners signers(alarm, 2 * kEnough);
    const SigningKey steady = SigningKey::generate();
    present(signers, steady, kEnough);
    const auto table = signers.table_of(steady.public_key());
    REQUIRE(table);
    std::vector<PublicKey> passing;
    for (int period = 0; period < 6; ++period) {
        const SigningKey key = SigningKey::generate();
        passing.push_back(key.public_key());
        present(signers, key, kEnough);
        present(signers, steady, kEnough);
        CHECK(signers.table_of(steady.public_key()) == table);
        CHECK(std::ranges::count_if(passing, [&](const PublicKey& one) {
                  return signers.table_of(one) != nullptr;
              }) == 1);
    }
}

TEST_CASE("threads share tables while they come and go", "[crypto][frequent_signers]") {
    TableAlarm alarm;
    FrequentSigners signers(alarm, 4 * kEnough);
    const auto algorithm = GENERATE(KeyAlgorithm::kEd25519, KeyAlgorithm::kSm2);
    const SigningKey shared = SigningKey::generate(algorithm);
    std::vector<std::future<std::size_t>> workers(4);
    for (auto& worker : workers) {
        worker = std::async(std::launch::async, [&] {
            std::size_t passed = present(signers, shared, 2 * kEnough);
            passed += present(signers, SigningKey::generate(algorithm), 2 * kEnough);
            return passed + present(signers, shared, kEnough, "forged");
        });
    }
    for (auto& worker : workers) {
        CHECK(worker.get() == 4 * kEnough);
    }
}

}  // namespace
}  // namespace sanquan
