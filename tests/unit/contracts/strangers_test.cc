// Goal: whoever tries an operation on what others trade does not learn who they are. Method: an order, a
// negotiation, a licence and a mandate of four parties; a stranger sends each operation on them, and no
// fact of the refusals names a party.
#include <google/protobuf/text_format.h>

#include "contracts/core/records.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/state_keys.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

const std::string kStrangersAsset = "530000S0100000001S";

template <typename Record>
void put(World& world, const Bytes& key, const std::string& text) {
    Record record;
    REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &record));
    store(world.state(), key, record);
}

void put_trade(World& world) {
    const std::string asset = "asset: '" + kStrangersAsset + "' ";
    put<wire::AssetRecord>(
        world, keys::asset(kStrangersAsset),
        "status: ASSET_CERTIFIED owners { organisation: 'OW1' basis_points: 10000 } "
        "certificate_until_ms: 1900000000000");
    put<wire::OrderRecord>(world, keys::order("O"),
                           asset + "buyer: 'OW2' seller: 'PC' exchange: 'EX' status: FUNDED");
    put<wire::NegotiationRecord>(world, keys::negotiation("N"),
                                 "listing: 'L' consumer: 'OW2' provider: 'PC' state: REQUESTED");
    put<wire::GrantRecord>(
        world, keys::grant("G"),
        asset +
            "grantor: 'PC' holder: 'OW2' right: USAGE actions: [SUBLICENSE, USE] "
            "valid_until_ms: 1900000000000 parent: 'H'");
    put<wire::GrantRecord>(world, keys::grant("H"),
                           asset +
                               "grantor: 'OW1' holder: 'PC' right: OPERATION_MANAGEMENT actions: "
                               "SUBLICENSE valid_until_ms: 1900000000000");
    put<wire::MandateRecord>(world, keys::mandate("M"), "grantor: 'OW2'");
}

}  // namespace

TEST_CASE("a refusal does not tell strangers who trades", "[contracts][market]") {
    const std::string digest = "'" + Bytes(32, 'd') + "' ";
    const std::pair<std::string, std::string> tries[] = {
        {"NOT_THE_SELLER", "deliver { order: 'O' delivered: " + digest + "}"},
        {"NOT_THE_BUYER", "confirm_copy { order: 'O' root: " + digest + "}"},
        {"NOT_THE_SELLER", "release_key { order: 'O' root: " + digest + "key: " + digest + "}"},
        {"NOT_THE_BUYER", "prove_bad_chunk { order: 'O' }"},
        {"NOT_THE_BUYER", "accept_delivery { order: 'O' received: " + digest + "}"},
        {"NOT_THE_BUYER", "complain { order: 'O' reason: 'r' evidence: " + digest + "}"},
        {"NOT_THE_EXCHANGE", "resolve_complaint { order: 'O' reason: 'r' }"},
        {"NOT_THE_BUYER", "cancel_order { order: 'O' }"},
        {"NOT_THE_EXCHANGE", "settle_order { order: 'O' }"},
        {"NOT_THE_BUYER",
         "record_application { order: 'O' title { en: 'T' } output: " + digest + "}"},
        {"NOT_THE_SELLER",
         "refund_order { reference: 'r' order: 'O' money { currency: 'CNY' amount: '1' } }"},
        {"NOT_THE_EXCHANGE", "issue_voucher { order: 'O' }"},
        {"NEGOTIATION_STEP",
         "negotiate { negotiation: 'N' listing: 'L' message: TERMINATE reason: 'r' }"},
        {"NOT_GRANT_HOLDER", "record_use { grant: 'G' action: USE count: 1 }"},
        {"NOT_GRANT_HOLDER", "grant_right { asset: '" + kStrangersAsset +
                                 "' parent: 'G' holder: 'US' right: USAGE actions: USE "
                                 "valid_from_ms: 1800000000000 valid_until_ms: 1800000009000 }"},
        {"NOT_REVOKER", "revoke_right { grant: 'G' reason: 'r' }"},
        {"NOT_MANDATE_GRANTOR", "revoke_mandate { mandate: 'M' }"},
    };
    World world;
    put_trade(world);
    for (const auto& [code, text] : tries) {
        INFO(text);
        wire::Operation operation;
        REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &operation));
        const Ran ran = world.run("US2", {}, operation);
        CHECK(sanquan::text(ran.code) == code);
        CHECK_FALSE(ran.would_pass.empty());
        for (const auto* facts : {&ran.facts, &ran.would_pass}) {
            for (const Fact& fact : *facts) {
                INFO(fact.name << " = " << fact.value);
                for (const char* party : {"OW2", "PC", "EX"}) {
                    CHECK(fact.value.find(party) == std::string::npos);
                }
            }
        }
    }
}

}  // namespace sanquan::contracts::testing
