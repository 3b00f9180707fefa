// Goal: what an operation reads stays within its weight, however its sender prepares the state.
// Method: an asset that rests on as many sources and grants as the rules allow, mandates and grants
// of a holder up to their limits, drafts and validator sets as large as they can be; each operation is run on it, and the
// records and bytes that it reads are counted.
#include <google/protobuf/text_format.h>

#include "contracts/core/records.h"
#include "contracts/market/ownership/sale_terms.h"
#include "contracts/registry.h"
#include "contracts/rights/asset_records.h"
#include "contracts/rights/sources.h"
#include "ledger/base/amount.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/asset_code.h"
#include "ledger/model/block.h"
#include "ledger/model/meter_messages.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/transaction.h"
#include "ledger/model/weight.h"
#include "tests/support/catch.h"
#include "tests/support/sample_genesis.h"
#include "tests/unit/contracts/deep_asset.h"
#include "tests/unit/contracts/script.h"

namespace sanquan::contracts::testing {
namespace {

// Records, and bytes in them, that one unit of weight may read.
constexpr std::size_t kReadsPerWeight = 400;
constexpr std::size_t kBytesPerWeight = 48U << 10U;

void within_weight(const Measured& measured, const std::string& code) {
    CAPTURE(measured.text, measured.reads, measured.bytes, measured.weight);
    CHECK(measured.code == code);
    CHECK(measured.reads <= measured.weight * kReadsPerWeight);
    CHECK(measured.bytes <= measured.weight * kBytesPerWeight);
}

// Shows that a worst case was met: the operation has read at least so much.
void reaches(const Measured& measured, std::size_t reads) {
    CAPTURE(measured.reads);
    CHECK(measured.reads >= reads);
}

std::string sale() {
    return "trade_ownership { asset: '" + Deep::code(0) +
           "' seller: 'OW1' buyer: 'OW2' price { currency: 'CNY' amount: '2' } "
           "client_reference: 's' }";
}

}  // namespace

TEST_CASE("a sale of ownership reads as little as its weight says", "[contracts][weight]") {
    SECTION("as many grants as a sale looks at") {
        Deep deep(16, 1);
        deep.mandates("OW1", /*sells=*/true);
        deep.mandates("OW2", /*sells=*/false);
        const Measured measured = deep.run("EX", sale());
        within_weight(measured, "OK");
        reaches(measured, 300);
    }
    SECTION("one more") { within_weight(Deep(17, 1).run("OW1", sale(), {"OW2"}), "BAD_INPUTS"); }
    SECTION("few sources, long chains") {
        within_weight(Deep(1, kDepth).run("OW1", sale(), {"OW2"}), "OK");
        within_weight(Deep(2, kDepth).run("OW1", sale(), {"OW2"}), "BAD_INPUTS");
    }
    SECTION("all that an asset may rest on") {
        within_weight(Deep(kSourcesMax, kDepth).run("OW1", sale(), {"OW2"}), "BAD_INPUTS");
    }
    SECTION("as many owners as there can be, each signing") {
        Deep deep(1, 1);
        const auto owners = deep.owners(limits::kOwnersMax);
        within_weight(deep.run("EX", sale(), owners), "MANDATE_MISSING");
        deep.mandates("OW2", /*sells=*/false);
        within_weight(deep.run("EX", sale(), owners), "BAD_INPUTS");
        deep.underived();
        const Measured measured = deep.run("EX", sale(), owners);
        within_weight(measured, "OK");
        reaches(measured, 250);
    }
    SECTION("what twelve owners made of twelve assets") {
        Deep deep(12, 1);
        const auto owners = deep.owners(12);
        deep.mandates("OW2", /*sells=*/false);
        within_weight(deep.run("EX", sale(), owners), "OK");
    }
    SECTION("sources that many own") {
        Deep deep(16, 1);
        deep.co_own_sources(16);
        within_weight(deep.run("OW1", sale(), {"OW2"}), "BAD_INPUTS");
    }
    SECTION("an asset of its own is sold for a few reads") {
        Deep deep(1, 1);
        deep.underived();
        const Measured measured = deep.run("OW1", sale(), {"OW2"});
        CHECK(measured.code == "OK");
        CHECK(measured.reads <= 30);
    }
}

TEST_CASE("operations on an asset with all sources stay within their weight",
          "[contracts][weight]") {
    Deep deep(kSourcesMax, kDepth);
    const std::string asset = "asset: '" + Deep::code(0) + "' ";
    SECTION("a transfer of shares") {
        const Measured sold =
            deep.run("OW1",
                     "transfer_shares { " + asset +
                         "seller: 'OW1' buyer: 'OW2' basis_points: 1 client_reference: 's' "
                         "price { currency: 'CNY' amount: '2' } grants: \"" +
                         escaped(sale_terms(deep.state(), Chain(), Deep::code(0)).grants) + "\" }",
                     {"OW2"});
        within_weight(sold, "OK");
        reaches(sold, 500);
    }
    SECTION("use and payment") {
        const std::string grant = deep.chain(0, kDepth + 1, wire::USAGE, "US");
        const std::string use = "record_use { grant: '" + grant + "' action: USE count: 1 ";
        within_weight(deep.run("US", use + "}"), "OK");
        const Measured paid = deep.run("US", use + "paid { currency: 'CNY' amount: '2' } }");
        within_weight(paid, "OK");
        reaches(paid, 500);
        // Who cannot pay does not buy the walk.
        const Measured poor = deep.run("US", use + "paid { currency: 'XTS' amount: '2' } }");
        CHECK(poor.code == "INSUFFICIENT_FUNDS");
        CHECK(poor.reads <= 80);
    }
    SECTION("a use under grants as large as they can be") {
        const std::string grant = deep.chain(0, kDepth, wire::USAGE, "US");
        for (std::string id = grant; !id.empty();) {
            id = deep.bar_purposes<wire::GrantRecord>(keys::grant(id)).parent();
        }
        within_weight(deep.run("US", "record_use { grant: '" + grant +
                                         "' action: USE count: 1 purpose: 'x' }"),
                      "OK");
    }
    SECTION("a source that is licensed anew, under grants as large as they can be") {
        const std::string grant = deep.chain(1, kDepth, wire::OPERATION_MANAGEMENT, "PC");
        deep.bar_purposes<wire::DerivationRecord>(keys::derivation(Deep::code(0)));
        for (std::string id = grant; !id.empty();) {
            id = deep.bar_purposes<wire::GrantRecord>(keys::grant(id)).parent();
        }
        within_weight(deep.run("PC",
                               "amend_asset { " + asset + "source { asset: '" + Deep::code(1) +
                                   "' grant: '" + grant + "' } }",
                               {"OW1"}),
                      "OK");
    }
    SECTION("an aggregation of all that it may take, under grants as large as they can be") {
        std::string inputs;
        for (std::uint64_t number = 1; number <= limits::kAggregationInputsMax; ++number) {
            const std::string grant = deep.chain(number, kDepth, wire::OPERATION_MANAGEMENT, "PC");
            for (std::string id = grant; !id.empty();) {
                id = deep.bar_purposes<wire::GrantRecord>(keys::grant(id)).parent();
            }
            inputs += "inputs { asset: '" + Deep::code(number) + "' grant: '" + grant + "' } ";
        }
        // Refused at the very end, and as good as new for the next time.
        within_weight(
            deep.run(
                "PC",
                "aggregate_assets { " + inputs +
                    "constraints { left_operand: 'purpose' operator: 'eq' right_operand: 'x' } "
                    "output { dataset { catalogue: 'c' identifier: 'i' publisher: 'p' "
                    "title { en: 'T' } media_type: 'm' access: PUBLIC } "
                    "owners { organisation: 'OW1' basis_points: 10000 } sector: 'S01' "
                    "region: '440000' level: GENERAL source_class: ENTERPRISE_DATA content: '" +
                    Bytes(32, 'c') + "' } }"),
            "REGION_MISMATCH");
    }
    SECTION("grants") {
        const std::string terms =
            "holder: 'US' right: USAGE actions: [USE] valid_until_ms: 1800000900000 "
            "valid_from_ms: 1800000000000 ";
        const std::string price =
            "constraints { left_operand: 'payAmount' operator: 'gteq' right_operand: '50' "
            "unit: 'CNY' } ";
        const Measured granted = deep.run("OW1", "grant_right { " + asset + terms + price + "}");
        within_weight(granted, "OK");
        reaches(granted, 1'000);
    }
    SECTION("grading") {
        within_weight(deep.run("KA", "review_grading { " + asset + "level: IMPORTANT evidence: '" +
                                         Bytes(32, 'e') + "' }"),
                      "OK");
    }
    SECTION("a holder of many grants that are dead") {
        deep.dead_grants("US");
        const Measured declared = deep.run(
            "US", "declare_stage_not_needed { " + asset + "stage: AGGREGATED reason: 'r' }");
        within_weight(declared, "NO_RIGHT");
        reaches(declared, limits::kHolderGrantsMax * kDepth);
        within_weight(deep.run("US", "license_asset { " + asset + "}"), "NO_RIGHT");
    }
}

TEST_CASE("the last signature of a draft reads as little as its weight says",
          "[contracts][weight]") {
    Deep deep(kSourcesMax, kDepth);
    std::string grants;
    for (std::size_t weight = 0; weight < kDraftWeightMax; weight += 16) {
        grants += "operations { grant_right { asset: '" + Deep::code(0) +
                  "' holder: 'US' right: USAGE actions: [USE] valid_from_ms: 1800000000000 "
                  "valid_until_ms: 1800000900000 } } ";
    }
    REQUIRE(deep.run("OW1", "submit_draft { reference: 'd' signers: 'US' expires_ms: " +
                                std::to_string(kUntil) + " " + grants + "}")
                .code == "OK");
    const auto draft = load_existing<wire::DraftRecord>(deep.state(), keys::draft(deep.subject()));
    const Bytes content = hash(HashAlgorithm::kSha256, {draft.draft()}).bytes();
    const Measured last = deep.run("US", "sign_draft { draft: '" + deep.subject() +
                                             "' content: \"" + escaped(content) + "\" }");
    within_weight(last, "OK");
    reaches(last, 10'000);
}

TEST_CASE("the market's operations on an asset with all sources stay within their weight",
          "[contracts][weight]") {
    Deep deep(kSourcesMax, kDepth);
    const std::string grant = deep.chain(0, kDepth, wire::OPERATION_MANAGEMENT, "PC");
    const Measured listed = deep.run(
        "PC", "create_listing { reference: 'l' asset: '" + Deep::code(0) + "' grant: '" + grant +
                  "' mode: TRADE_MODE price { currency: 'CNY' amount: '2' } "
                  "split { part: OPERATOR organisation: 'PC' basis_points: 5000 } "
                  "split { part: OWNER organisation: 'OW1' basis_points: 5000 } "
                  "actions: USE licence_term_ms: 1000 valid_until_ms: 1800000900000 "
                  "exchange: 'EX' }");
    within_weight(listed, "OK");
    reaches(listed, 500);
    const std::string listing = deep.subject();
    const Measured approved =
        deep.run("EX", "change_listing { listing: '" + listing + "' change: APPROVE }");
    within_weight(approved, "OK");
    reaches(approved, 500);
    const auto place = [&](const std::string& reference) {
        const Measured placed = deep.run(
            "OW2", "place_order { client_reference: '" + reference + "' listing: '" + listing +
                       "' price { currency: 'CNY' amount: '2' } "
                       "delivery_deadline_ms: 1800000001000 acceptance_deadline_ms: 1800000002000 "
                       "}");
        within_weight(placed, "OK");
        reaches(placed, 500);
        return "order: '" + deep.subject() + "' ";
    };
    const std::string refused = place("a");
    within_weight(deep.run("EX", "cancel_order { " + refused + "}"), "NOT_THE_BUYER");
    const std::string order = place("b");
    const std::string digest = "'" + Bytes(32, 'd') + "' ";
    const Measured delivered = deep.run("PC", "deliver { " + order + "delivered: " + digest + "}");
    within_weight(delivered, "OK");
    reaches(delivered, 500);
    within_weight(deep.run("OW2", "accept_delivery { " + order + "received: " + digest + "}"),
                  "OK");
    within_weight(deep.run("EX", "settle_order { " + order + "}"), "OK");
    within_weight(deep.run("PC",
                           "refund_order { reference: 'r' " + order +
                               "money { currency: 'CNY' amount: '\\002' } }",
                           {"OW1"}),
                  "OK");
    within_weight(
        deep.run("PC",
                 "make_private_offer { reference: 'p' buyer: 'OW2' listing: '" + listing +
                     "' price { currency: 'CNY' amount: '0' } valid_until_ms: 1800000900000 }"),
        "OK");
    within_weight(
        deep.run("OW2", "record_application { " + order +
                            "title { en: 'T' } purpose: 'credit-scoring' output: " + digest + "}"),
        "OK");
}

TEST_CASE("the editions of an asset with all sources stay within their weight",
          "[contracts][weight]") {
    Deep deep(kSourcesMax, kDepth);
    wire::DatasetRecord live;
    live.mutable_dataset()->set_real_time(true);
    store(deep.state(), keys::dataset(Deep::code(0)), live);
    const std::string asset = "asset: '" + Deep::code(0) + "' ";
    const auto digest = [](char filler) { return "'" + Bytes(32, filler) + "' "; };
    const auto play = [&](const std::string& sender, const std::string& operation) {
        within_weight(deep.run(sender, operation), "OK");
    };
    play("SA1", "review_grading { " + asset + "level: GENERAL evidence: " + digest('e') + "}");
    play("KA", "record_review { " + asset + "kind: SECRECY passed: true evidence: " + digest('e') +
                   "valid_until_ms: " + std::to_string(kUntil) + " }");
    play("OW1", "record_collection { " + asset + "content: " + digest('a') + "}");
    play("KA", "change_series { " + asset + "change: REVIEW_EACH_EDITION }");
    play("OW1",
         "record_collection { " + asset + "content: " + digest('b') + "edition { size: 1 } }");
    play("KA", "change_edition { " + asset + "edition: 1 change: STOP_EDITION reason: 'r' }");
}

TEST_CASE("a meter on an asset with all sources stays within its weight", "[contracts][weight]") {
    Deep deep(kSourcesMax, kDepth);
    const std::string grant = deep.chain(0, kDepth, wire::OPERATION_MANAGEMENT, "PC");
    const auto run = [&](const std::string& sender, const std::string& text) {
        within_weight(deep.run(sender, text), "OK");
        return "'" + deep.subject() + "' ";
    };
    const std::string price = "{ currency: 'CNY' amount: '2' } ";
    const std::string listing = run(
        "PC", "create_listing { reference: 'l' asset: '" + Deep::code(0) + "' grant: '" + grant +
                  "' mode: AUTHORISE_MODE actions: USE licence_term_ms: 1000 exchange: 'EX' "
                  "valid_until_ms: 1800000900000 calls { routes { name: 'r' method: 'GET' } "
                  "window: 1 per_calls: 1 price " +
                  price + "} }");
    run("EX", "change_listing { listing: " + listing + "change: APPROVE }");
    const std::string order = run(
        "OW2", "place_order { client_reference: 'o' listing: " + listing +
                   "delivery_deadline_ms: 1800000001000 acceptance_deadline_ms: 1800000002000 }");
    run("PC", "deliver { order: " + order + "delivered: '" + Bytes(32, 'd') + "' }");
    run("OW2", "settle_order { order: " + order + "}");
    const SigningKey key = sanquan::testing::key_of("meter");
    const std::string meter =
        run("OW2", "open_meter { reference: 'm' order: " + order + "calls: 1 deposit " + price +
                       "until_ms: 1800000001000 key { algorithm: ED25519 key: \"" +
                       escaped(key.public_key().bytes) + "\" } }");
    const Bytes signature = key.sign(total_message(World().chain().id, deep.subject(), 1));
    run("PC", "claim_meter { meter: " + meter + "calls: 1 total: 1 signature: \"" +
                  escaped(signature) + "\" }");
    run("OW2", "close_meter { meter: " + meter + "}");
}

namespace {

// A mandate for EX that names assets as long as they may be.
std::string mandate(const std::string& reference, std::size_t assets) {
    std::string text = "grant_mandate { reference: '" + reference +
                       "' broker: 'EX' may_sell: true price_max { currency: 'CNY' amount: '2' } "
                       "valid_until_ms: " +
                       std::to_string(kUntil);
    for (std::size_t i = 0; i < assets; ++i) {
        text += " assets: '" + std::to_string(1'000 + i) + std::string(60, 'a') + "'";
    }
    return text + " }";
}

// As many validators as there can be in two epochs, the second of which lies ahead. No key is a point of the curve: a look
// at whether they are would cost a computation for each.
void many_validators(Overlay& state) {
    const std::string name(limits::kIdentifierBytesMax - 3, 'n');
    ValidatorSet set;
    for (std::size_t i = 0; i < limits::kValidatorsMax; ++i) {
        const std::string number = std::to_string(100 + i);
        set.validators.push_back({"PC",
                                  name + number,
                                  {KeyAlgorithm::kSm2, std::string(62, 'k') + number},
                                  hash(HashAlgorithm::kSha256, {number})});
    }
    for (std::uint64_t number = 0; number < 2; ++number) {
        set.epoch = Epoch{number};
        wire::EpochRecord epoch;
        epoch.set_validator_set(encode_validator_set(set));
        epoch.set_first_height(2 * number);
        store(state, keys::epoch(set.epoch), epoch);
    }
    wire::EpochsRecord epochs;
    epochs.set_count(2);
    store(state, keys::epochs(), epochs);
    wire::NodeRecord node;
    node.set_organisation("PC");
    store(state, keys::node(name + "100"), node);
}

}  // namespace

TEST_CASE("the largest records are read within the weight of who asks for them",
          "[contracts][weight]") {
    Deep deep(1, 1);
    SECTION("a draft, by a stranger who would end it") {
        const std::string operations = "operations { " + mandate("a", 256) + " } operations { " +
                                       mandate("b", 256) + " } operations { " + mandate("c", 256) +
                                       " } ";
        REQUIRE(deep.run("OW1", "submit_draft { reference: 'd' signers: 'US' expires_ms: " +
                                    std::to_string(kUntil) + " " + operations + "}")
                    .code == "OK");
        const Measured refused =
            deep.run("SP", "cancel_draft { draft: '" + deep.subject() + "' reason: 'r' }");
        within_weight(refused, "NOT_DRAFT_SIGNER");
        CHECK(refused.bytes >= 50'000);
    }
    SECTION("the mandates of a party for a broker") {
        deep.world().parameter("mandate.per_broker_max", 64);
        for (int i = 0; i < 63; ++i) {
            REQUIRE(deep.run("OW1", mandate("m" + std::to_string(i), 4)).code == "OK");
        }
        const Measured granted = deep.run("OW1", mandate("last", 4));
        within_weight(granted, "OK");
        CHECK(granted.bytes >= 30'000);
        within_weight(deep.run("OW1", mandate("more", 1)), "TOO_MANY_MANDATES");
    }
    SECTION("two sets of validators") {
        many_validators(deep.state());
        const Measured refused =
            deep.run("LG1",
                     "submit_proposal { reference: 'p' reason: 'r' voting_ends_ms: 1800000001000 "
                     "remove_node { reason: 'r' name: '" +
                         std::string(limits::kIdentifierBytesMax - 3, 'n') + "100' } }");
        within_weight(refused, "NODE_IS_VALIDATOR");
        CHECK(refused.bytes >= 25'000);
    }
}

}  // namespace sanquan::contracts::testing
