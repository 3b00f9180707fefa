// Goal: a trade's voucher shows nothing that its ledger did not certify, even when it is made of genuine parts.
// Method: change and recombine the vouchers in tests/vectors/trade_vouchers, which a real network made.
#include "ledger/proof/trade_voucher.h"

#include <fstream>
#include <sstream>

#include "ledger/codec/canonical.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"

namespace sanquan {
namespace {

Bytes sample_file(const std::string& name) {
    const std::ifstream file(path_in_tree("tests/vectors/trade_vouchers/") + name,
                             std::ios::binary);
    std::ostringstream bytes;
    bytes << file.rdbuf();
    return bytes.str();
}

wire::TradeVoucher sample_trade(const std::string& name) {
    return decode<wire::TradeVoucher>(sample_file(name + ".voucher"), kVoucherBytesMax).value();
}

Result<VerifiedTrade> verify_sample(ByteView file) {
    const Bytes genesis = from_hex(sample_file("genesis-digest").substr(0, 64)).value();
    return verify_trade_voucher(ChainId::from_bytes(genesis).value(), file);
}

TEST_CASE("a trade's voucher shows names, title and price, and no byte of it can change",
          "[trade]") {
    constexpr std::size_t kStride = 13;
    const Bytes file = sample_file("sale.voucher");
    const VerifiedTrade trade = verify_sample(file).value();
    CHECK(trade.title.en() == "plain");
    CHECK((trade.terms && trade.terms->price == Amount(4'242) &&
           trade.terms->buyer.name.en() == trade.terms->buyer.id));
    CHECK_FALSE(verify_trade_voucher(ChainId(), file));
    // The claims come last, and only they have no checksum.
    const std::size_t claims = file.size() - sample_trade("sale").claims(0).ByteSizeLong();
    for (std::size_t at = 0; at < file.size(); at += at + kStride < claims ? kStride : 1) {
        Bytes changed = file;
        changed[at] = static_cast<char>(changed[at] ^ 1);
        CHECK_FALSE(verify_sample(changed));
    }
}

TEST_CASE("genuine parts do not combine into another trade", "[trade]") {
    const wire::TradeVoucher licence = sample_trade("licence");
    const wire::TradeVoucher sale = sample_trade("sale");
    wire::TradeVoucher forged = sample_trade("shared");
    REQUIRE(verify_sample(encode(forged)));
    SECTION("a name is missing") { forged.mutable_records()->RemoveLast(); }
    SECTION("a name is added") { forged.add_records(sale.records(sale.records_size() - 1)); }
    SECTION("the title is another asset's") { forged.set_records(2, sale.records(2)); }
    SECTION("two names change places") { forged.mutable_records()->SwapElements(3, 4); }
    SECTION("the terms are another sale's") { *forged.mutable_claims(0) = sale.claims(0); }
    SECTION("a payment counts twice") { *forged.add_claims() = wire::TradeClaim(forged.claims(1)); }
    SECTION("the terms follow a payment") { forged.mutable_claims()->SwapElements(0, 1); }
    SECTION("nothing is claimed") { forged.clear_claims(); }
    SECTION("the claims rest on an order") { forged.set_records(0, licence.records(0)); }
    SECTION("there are no records") { forged.clear_records(); }
    const auto verdict = verify_sample(encode(forged));
    CHECK((!verdict && verdict.error().code == Code::kProofInvalid));
}

}  // namespace
}  // namespace sanquan
