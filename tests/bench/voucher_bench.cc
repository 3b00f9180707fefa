// sanquan_measure voucher --genesis DIGEST FILE...: size and check of vouchers that `sanquan prove` wrote, each beside what its
// certificate's signature checks alone take in the same run. The size counts without the trust file, which a reader of many
// vouchers needs once.
#include <ctime>
#include <fstream>
#include <iterator>

#include "ledger/base/assert.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/crypto/signature.h"
#include "ledger/crypto/signing_key.h"
#include "ledger/proof/voucher.h"
#include "tests/bench/bench_report.h"
#include "tests/bench/options.h"

namespace sanquan::bench {
namespace {

constexpr int kVoucherRounds = 200;

// Processor milliseconds that `work` takes.
template <typename Work>
double milliseconds(Work work) {
    const std::clock_t start = std::clock();
    for (int i = 0; i < kVoucherRounds; ++i) {
        work();
    }
    return static_cast<double>(std::clock() - start) * 1e3 / CLOCKS_PER_SEC / kVoucherRounds;
}

void bench_file(const ChainId& genesis, const std::string& file, bool json) {
    std::ifstream stream(file, std::ios::binary);
    const Bytes bytes{std::istreambuf_iterator<char>(stream), {}};
    const auto fact = verify_voucher(genesis, bytes);
    if (!fact) {
        std::fprintf(stderr, "%s: %s\n", file.c_str(), fact.error().context.c_str());
        std::exit(1);
    }
    const wire::Voucher voucher = decode<wire::Voucher>(bytes, kVoucherBytesMax).value();
    const std::string label(name(fact->kind));
    print_figure(
        {"size of a voucher, " + label, static_cast<double>(bytes.size() - voucher.trust().size()),
         "bytes", 8'192, "limit"},
        json);
    print_figure({"its trust file", static_cast<double>(voucher.trust().size()), "bytes", 0, ""},
                 json);
    const SigningKey key = SigningKey::generate();
    const Bytes message(100, 'm');
    const Bytes signature = key.sign(message);
    const double checks = milliseconds([&] {
        for (std::size_t i = 0; i < fact->signers.size(); ++i) {
            SANQUAN_ASSERT(verify(key.public_key(), message, signature).has_value());
        }
    });
    const double whole =
        milliseconds([&] { SANQUAN_ASSERT(verify_voucher(genesis, bytes).has_value()); });
    print_figure({"voucher verified, " + label, whole, "ms", 5, "limit"}, json);
    print_figure({"of that its certificate's signatures", checks, "ms", whole, "the whole"}, json);
}

}  // namespace
}  // namespace sanquan::bench

int measure_voucher(int argc, char** argv) {
    std::string genesis;
    std::vector<std::string> files;
    bool json = false;
    sanquan::bench::parse_options(
        argc, argv, "Size and check of vouchers",
        {{"--genesis", &genesis, "digest of the chain, 64 hexadecimal digits", true},
         {"files", &files, "vouchers", true},
         {"--json", &json, "one JSON object per line"}});
    const auto octets = sanquan::from_hex(genesis);
    const auto chain = octets ? sanquan::ChainId::from_bytes(*octets)
                              : sanquan::fail(sanquan::Code::kBadHex, "--genesis");
    if (!chain) {
        std::fprintf(stderr, "--genesis: 64 hexadecimal digits\n");
        return 2;
    }
    for (const std::string& file : files) {
        sanquan::bench::bench_file(*chain, file, json);
    }
    return 0;
}
