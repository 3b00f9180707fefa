// Goal: strangers see codes and public records, parties see and prove their own, and keys say who is who (D9).
// Method: a gateway over a fake ledger, asked by libsanquan with one key or another.
#include <boost/json/serialize.hpp>
#include <filesystem>

#include "ledger/codec/proof.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/block.h"
#include "tests/support/catch.h"
#include "tests/support/mentions.h"
#include "tests/unit/gateway/test_server.h"

namespace sanquan::node {
namespace {

TEST_CASE("a member submits, looks up and proves; a stranger sees codes only", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    const auto other = SigningKey::generate();
    server.ledger.add_member("X-BANK", key);
    server.ledger.add_member("X-OTHER", other);
    const auto transaction = sample_transaction(server.ledger.chain(), key);
    auto client = server.client();

    const auto admitted = client.submit(transaction, client::Stage::kAdmitted);
    REQUIRE(admitted);
    CHECK(admitted->stage == "admitted");
    const auto sealed = client.submit(transaction, client::Stage::kSealed);
    REQUIRE(sealed);
    CHECK(sealed->id == transaction.id);
    CHECK(sealed->stage == "sealed");
    CHECK(sealed->accepted);

    const std::string target = "/v1/transactions/" + transaction.id.hex();
    const auto anonymous = client.get(target);
    REQUIRE(anonymous);
    CHECK_FALSE(anonymous->contains("transaction"));
    CHECK_FALSE(sanquan::testing::mentions(boost::json::serialize(*anonymous), "4242"));
    CHECK(client.get(target + "?proof=1").error().code == Code::kAuthenticationRequired);

    client.authenticate_with(&other);
    CHECK_FALSE(client.get(target).value().contains("transaction"));
    CHECK(client.get_file("/v1/proofs/receipt/" + transaction.id.hex()).error().code ==
          Code::kForbidden);

    client.authenticate_with(&key);
    const auto full = client.get(target + "?proof=1");
    REQUIRE(full);
    CHECK(full->at("transaction").at("sender").as_string() == "X-BANK");
    CHECK(full->at("voucher").as_string() == to_hex("voucher"));
    CHECK(client.get_file("/v1/proofs/receipt/" + transaction.id.hex()).value() == "voucher");
}

TEST_CASE("challenges with an unknown key, a wrong time or another target are refused",
          "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    auto client = server.client();
    client.authenticate_with(&key);
    CHECK(client.get("/v1/status").error().code == Code::kAuthenticationFailed);
    server.ledger.add_member("X-BANK", key);
    CHECK(client.get("/v1/status"));

    client::HttpClient http(server.address);
    for (const char* authorization :
         {"Basic YTpi", "Sanquan", "Sanquan key=00, ts=1, signature=00",
          "Sanquan key=000102030405060708090a0b0c0d0e0f, ts=1, signature=00"}) {
        client::HttpRequest request;
        request.target = "/v1/status";
        request.headers.emplace_back("Authorization", authorization);
        CHECK(http.request(request, std::chrono::seconds(10)).value().status == 401);
    }
}

TEST_CASE("a record is proved to the parties that it names, not to those whose id begins likewise",
          "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    const auto longer = SigningKey::generate();
    server.ledger.add_member("X-A", key);
    server.ledger.add_member("X-ACME", longer);
    wire::MandateRecord mandate;
    mandate.set_grantor("X-ACME");
    server.ledger.view().entries[keys::mandate("m1")] = encode(mandate);
    server.ledger.view().entries[keys::reference("X-ACME", "order", "X-A")] = "";
    auto client = server.client();
    for (const char* target :
         {"/v1/proofs/state?key=mandate/m1", "/v1/proofs/state?key=reference/X-ACME/order/X-A"}) {
        client.authenticate_with(&key);
        const auto refused = client.get_file(target);
        REQUIRE_FALSE(refused);
        CHECK(refused.error().code == Code::kForbidden);
        client.authenticate_with(&longer);
        CHECK(client.get_file(target).value() == kBlankVoucher);
    }
}

TEST_CASE("records of an asset are proved to whoever may read them", "[gateway]") {
    Server server;
    const auto key = SigningKey::generate();
    server.ledger.add_member("X-A", key);
    auto& entries = server.ledger.view().entries;
    const std::string open = format(AssetCode{"530000", "S01", 1});
    const std::string closed = format(AssetCode{"530000", "S01", 2});
    const std::string unused = format(AssetCode{"530000", "S01", 3});
    wire::AssetRecord asset;
    asset.set_access(wire::PUBLIC);
    entries[keys::asset(open)] = encode(asset);
    asset.set_access(wire::RESTRICTED_PUBLIC);
    entries[keys::asset(closed)] = encode(asset);
    for (const auto& code : {open, closed}) {
        entries[keys::dataset(code)] = encode(wire::DatasetRecord());
    }
    auto anonymous = server.client();
    auto member = server.client();
    member.authenticate_with(&key);
    for (const char* kind : {"asset/", "dataset/"}) {
        const std::string target = std::string("/v1/proofs/state?key=") + kind;
        CHECK(anonymous.get_file(target + open).value() == kBlankVoucher);
        CHECK(anonymous.get_file(target + closed).error().code == Code::kAuthenticationRequired);
        CHECK(anonymous.get_file(target + closed + "&at=1").error().code ==
              Code::kAuthenticationRequired);
        CHECK(member.get_file(target + closed).value() == kBlankVoucher);
        // That there is none is no secret.
        CHECK(anonymous.get_file(target + unused).value() == kBlankVoucher);
        // The same as for reading.
        CHECK(anonymous.get("/v1/assets/" + closed).error().code == Code::kAuthenticationRequired);
    }
    CHECK(anonymous.get_file("/v1/proofs/state?key=network").value() == kBlankVoucher);
    CHECK(anonymous.get_file("/v1/proofs/state?key=grant/g1").error().code ==
          Code::kAuthenticationRequired);
}

TEST_CASE("a proof comes with the height and root of the state that it shows", "[gateway]") {
    Server server;
    server.ledger.grow_to(5);
    wire::Voucher voucher;
    for (const Height height : {Height{2}, Height{3}}) {
        const auto block = decode_block(server.ledger.block(height)->block, server.ledger.chain());
        voucher.add_headers(block.value().header_bytes);
    }
    server.ledger.prove_with(encode(voucher));
    client::HttpClient http(server.address);
    client::HttpRequest request;
    request.target = "/v1/proofs/state?key=network";
    const auto answer = http.request(request, std::chrono::seconds(10)).value();
    CHECK(answer.height == "2");
    CHECK(answer.state_root == to_hex(std::string(kDigestBytes, '\1')));
}

}  // namespace
}  // namespace sanquan::node
