// Goal: a delivery key signs its organisation's deliveries, alone, and nothing else, and a team key is no way round a
// threshold. Method: signed transactions of X-DUO, whose threshold is two, at admission and in blocks.
#include "contracts/admission.h"
#include "contracts/apply_block.h"
#include "contracts/core/records.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/edition.pb.h"
#include "ledger/codec/state_asset.pb.h"
#include "ledger/model/edition_keys.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/wire_keys.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/signed_transaction.h"

namespace sanquan::contracts {
namespace {

// A ledger on which X-DUO has the delivery key "server".
struct DuoServer {
    DuoServer() {
        wire::Operation add;
        *add.mutable_add_delivery_key()->mutable_key() = registration_of("server");
        REQUIRE(run({by_owners(add)}) == std::vector{Code::kOk});
    }

    void hire(const std::string& name, wire::Power power) {
        wire::Operation add;
        *add.mutable_add_team_key()->mutable_key() = registration_of(name);
        add.mutable_add_team_key()->set_label(name);
        add.mutable_add_team_key()->add_powers(power);
        REQUIRE(run({by_owners(add)}) == std::vector{Code::kOk});
    }
    [[nodiscard]] wire::KeyRegistration registration_of(const std::string& name) const {
        const SigningKey key = sanquan::testing::key_of(name);
        wire::KeyRegistration registration;
        *registration.mutable_key() = to_wire(key.public_key());
        registration.set_possession(
            key.sign(possession_message(genesis.chain, "X-DUO", key.public_key())));
        return registration;
    }
    [[nodiscard]] BlockContext block() const {
        return {genesis.chain, Height{1}, TimeMs{genesis.message.time_ms() + 1}, kNewestRules};
    }
    [[nodiscard]] wire::TransactionBody body(const std::vector<wire::Operation>& operations) const {
        return sanquan::testing::body_of(genesis, "X-DUO", operations);
    }
    [[nodiscard]] Transaction by_owners(const wire::Operation& operation) const {
        return sanquan::testing::signed_transaction(genesis, body({operation}),
                                                    {"X-DUO", "X-DUO-2"});
    }
    [[nodiscard]] Code admit(const wire::TransactionBody& signed_body,
                             const std::vector<std::string>& key_names = {"server"}) const {
        const Status admitted = check_admission(
            sanquan::testing::signed_transaction(genesis, signed_body, key_names), block(), state,
            [](const PublicKey& key, ByteView message, ByteView signature) {
                return verify(key, message, signature).has_value();
            });
        return admitted ? Code::kOk : admitted.error().code;
    }
    std::vector<Code> run(const std::vector<Transaction>& transactions) {
        std::vector<const Transaction*> pointers;
        pointers.reserve(transactions.size());
        for (const Transaction& transaction : transactions) {
            pointers.push_back(&transaction);
        }
        const BlockResult result = apply_block(block(), pointers, state);
        state.apply(result.writes);
        std::vector<Code> codes;
        for (const Bytes& bytes : result.receipts) {
            wire::Receipt receipt;
            REQUIRE(receipt.ParseFromString(bytes));
            codes.push_back(static_cast<Code>(receipt.code()));
        }
        return codes;
    }

    Genesis genesis = sanquan::testing::decoded_sample();
    sanquan::testing::MapView state{*genesis_state(genesis)};
};

wire::Operation some_delivery() {
    wire::Operation operation;
    operation.mutable_deliver()->set_order("O-1");
    operation.mutable_deliver()->set_delivered(Bytes(kDigestBytes, 'x'));
    return operation;
}

TEST_CASE("a delivery key signs no other operation", "[contracts][delivery_key]") {
    const DuoServer duo;
    CHECK(duo.admit(duo.body({some_delivery(), some_delivery()})) == Code::kOk);
    const auto& kinds = *wire::Operation::descriptor();
    for (int i = 0; i < kinds.field_count(); ++i) {
        wire::Operation other;
        wire::Operation::GetReflection()->MutableMessage(&other, kinds.field(i));
        if (other.has_submit_draft()) {
            *other.mutable_submit_draft()->add_operations() = some_delivery();
        }
        CAPTURE(kinds.field(i)->name());
        const auto key = find_signing_key(duo.body({some_delivery(), other}),
                                          sanquan::testing::key_of("server").id().view(), 1,
                                          duo.block().time, duo.state);
        CHECK((key ? Code::kOk : key.error().code) ==
              (other.has_deliver() || other.has_release_key() || other.has_claim_meter() ||
                       other.has_settle_deposit() || other.has_report_delivery()
                   ? Code::kOk
                   : Code::kDeliveryKeyOnly));
    }
}

TEST_CASE("a delivery key closes a meter only as its seller", "[contracts][delivery_key]") {
    const DuoServer duo;
    wire::Operation close;
    close.mutable_close_meter()->set_meter("MT-1");
    CHECK(duo.admit(duo.body({close})) == Code::kDeliveryKeyOnly);
    close.mutable_close_meter()->set_all_claimed(true);
    CHECK(duo.admit(duo.body({close})) == Code::kOk);
}

TEST_CASE("a delivery key publishes editions only while the owners allow that",
          "[contracts][delivery_key]") {
    const DuoServer duo;
    wire::Operation publish;
    publish.mutable_record_collection()->set_asset("A");
    publish.mutable_record_collection()->set_content(Bytes(kDigestBytes, 'x'));
    publish.mutable_record_collection()->mutable_edition()->set_size(1);
    wire::AssetRecord asset;
    asset.add_owners()->set_organisation("X-OW");
    wire::SeriesRecord series;
    *series.mutable_allowed_by() = asset.owners();
    wire::Publisher& publisher = *series.add_publishers();
    publisher.set_organisation("X-DUO");
    const auto admitted = [&](const std::vector<wire::Operation>& operations) {
        Overlay overlay(duo.state);
        store(overlay, keys::asset("A"), asset);
        store(overlay, keys::series("A"), series);
        return find_signing_key(duo.body(operations),
                                sanquan::testing::key_of("server").id().view(), 1, duo.block().time,
                                overlay)
            .has_value();
    };
    CHECK(duo.admit(duo.body({publish})) == Code::kDeliveryKeyOnly);
    CHECK_FALSE(admitted({publish}));
    publisher.set_by_server(true);
    CHECK(admitted({publish}));
    CHECK_FALSE(admitted({publish, sanquan::testing::issue("X-OW", 5, "a")}));

    wire::Operation quiet;
    quiet.mutable_change_series()->set_asset("A");
    quiet.mutable_change_series()->set_change(wire::SAY_NO_DATA);
    CHECK_FALSE(admitted({quiet}));
    quiet.mutable_change_series()->set_date("2026-12-28");
    CHECK(admitted({quiet}));
    quiet.mutable_change_series()->set_change(wire::ALLOW_PUBLISHER);
    CHECK_FALSE(admitted({quiet}));

    wire::Operation bare = publish;
    bare.mutable_record_collection()->clear_edition();
    CHECK_FALSE(admitted({bare}));

    asset.mutable_owners(0)->set_organisation("X-NEW");
    CHECK_FALSE(admitted({publish}));
}

TEST_CASE("a delivery key signs alone, and for its own organisation", "[contracts][delivery_key]") {
    const DuoServer duo;
    const wire::Operation issue = sanquan::testing::issue("X-OW", 5, "a");
    CHECK(duo.admit(duo.body({issue})) == Code::kDeliveryKeyOnly);
    CHECK(duo.admit(duo.body({issue}), {"X-DUO", "server"}) == Code::kDeliveryKeyOnly);
    CHECK(duo.admit(duo.body({some_delivery()}), {"X-DUO", "server"}) == Code::kDeliveryKeyOnly);

    auto cosigned = duo.body({some_delivery()});
    cosigned.add_cosigners("X-OW");
    CHECK(duo.admit(cosigned) == Code::kDeliveryKeyOnly);
    CHECK(duo.admit(cosigned, {"X-OW", "server"}) == Code::kDeliveryKeyOnly);

    auto foreign = sanquan::testing::body_of(duo.genesis, "X-OW", {some_delivery()});
    CHECK(duo.admit(foreign) == Code::kDeliveryKeyOnly);
    foreign.add_cosigners("X-DUO");
    CHECK(duo.admit(foreign, {"X-OW", "server"}) == Code::kDeliveryKeyOnly);
}

TEST_CASE("a revoked delivery key signs nothing more, even in the same block",
          "[contracts][delivery_key]") {
    DuoServer duo;
    wire::Operation revoke;
    revoke.mutable_revoke_key()->set_key_id(sanquan::testing::key_of("server").id().bytes());
    revoke.mutable_revoke_key()->set_reason("broken into");
    const Transaction delivery =
        sanquan::testing::signed_transaction(duo.genesis, duo.body({some_delivery()}), {"server"});
    CHECK(duo.run({delivery, duo.by_owners(revoke), delivery}) ==
          std::vector{Code::kOrderUnknown, Code::kOk, Code::kKeyRevoked});
    CHECK(duo.admit(delivery.body) == Code::kKeyRevoked);
}

TEST_CASE("an employee signs alone, and an administrator counts once", "[contracts][team_key]") {
    DuoServer duo;
    duo.hire("sales", wire::POWER_SELL);
    duo.hire("deputy", wire::POWER_ADMINISTER);
    auto body = duo.body({some_delivery()});
    CHECK(duo.admit(body, {"sales"}) == Code::kOk);
    CHECK(duo.admit(body, {"sales", "X-DUO"}) == Code::kTeamKeyAlone);
    CHECK(duo.admit(body, {"deputy"}) == Code::kThresholdNotMet);
    CHECK(duo.admit(body, {"deputy", "X-DUO"}) == Code::kOk);
    body.add_cosigners("X-OW");
    CHECK(duo.admit(body, {"sales"}) == Code::kThresholdNotMet);
    CHECK(duo.admit(body, {"sales", "X-OW"}) == Code::kOk);
    CHECK(duo.admit(sanquan::testing::body_of(duo.genesis, "X-OW", {some_delivery()}), {"sales"}) ==
          Code::kSignerNotNamed);

    body.mutable_operations(0)->mutable_restart_ledger();
    CHECK_FALSE(find_signing_key(body, sanquan::testing::key_of("deputy").id().view(), 1,
                                 duo.block().time, duo.state));
}

TEST_CASE("a key that only reads can only revoke itself", "[contracts][team_key]") {
    DuoServer duo;
    duo.hire("notices", wire::POWER_READ);
    wire::Operation revoke;
    revoke.mutable_revoke_key()->set_key_id(sanquan::testing::key_of("server").id().bytes());
    CHECK(duo.admit(duo.body({revoke}), {"notices"}) == Code::kKeyLacksPower);
    revoke.mutable_revoke_key()->set_key_id(sanquan::testing::key_of("notices").id().bytes());
    CHECK(duo.admit(duo.body({revoke}), {"notices"}) == Code::kOk);
    CHECK(duo.admit(duo.body({revoke, some_delivery()}), {"notices"}) == Code::kKeyLacksPower);
}

TEST_CASE("a team key's new powers hold within the same block", "[contracts][team_key]") {
    DuoServer duo;
    duo.hire("sales", wire::POWER_SELL);
    const auto change_to = [&](wire::Power power) {
        wire::Operation change;
        change.mutable_change_team_key()->set_key_id(
            sanquan::testing::key_of("sales").id().bytes());
        change.mutable_change_team_key()->set_label("moved");
        change.mutable_change_team_key()->add_powers(power);
        return duo.by_owners(change);
    };
    const Transaction delivery =
        sanquan::testing::signed_transaction(duo.genesis, duo.body({some_delivery()}), {"sales"});
    CHECK(duo.run({delivery, change_to(wire::POWER_SPEND), delivery,
                   change_to(wire::POWER_ADMINISTER), delivery}) ==
          std::vector{Code::kOrderUnknown, Code::kOk, Code::kKeyLacksPower, Code::kOk,
                      Code::kThresholdNotMet});
}

}  // namespace
}  // namespace sanquan::contracts
