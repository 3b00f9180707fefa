// Goal: a ledger of version 1 knows exactly what release 1e4ed69 knew, until its leading group upgrades it.
// Method: the compiled schema is compared with released_schema.txt, which lists the field and enum numbers of that release
// and never changes. Genesis, admission and the schedule of upgrades run on the sample ledger.
#include "contracts/core/versions.h"

#include <algorithm>
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>

#include "contracts/admission.h"
#include "contracts/core/rules.h"
#include "contracts/core/wire_versions.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/peer.pb.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/model/state_keys.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/signed_transaction.h"

namespace sanquan::contracts {
namespace {

// The numbers of a message or an enum that are not declared to begin after version 1.
std::set<int> numbers_of_version_1(const std::string& name) {
    const auto* pool = google::protobuf::DescriptorPool::generated_pool();
    std::set<int> numbers;
    if (const auto* type = pool->FindMessageTypeByName("sanquan.wire." + name)) {
        for (int i = 0; i < type->field_count(); ++i) {
            if (wire_versions().since(type->field(i)) == kFirstRules) {
                numbers.insert(type->field(i)->number());
            }
        }
    }
    if (const auto* type = pool->FindEnumTypeByName("sanquan.wire." + name)) {
        for (int i = 0; i < type->value_count(); ++i) {
            if (wire_versions().has_value(kFirstRules, *type, type->value(i)->number())) {
                numbers.insert(type->value(i)->number());
            }
        }
    }
    return numbers;
}

void check_frozen(const google::protobuf::Descriptor& type) {
    for (int i = 0; i < type.field_count(); ++i) {
        INFO(type.field(i)->full_name());
        CHECK(wire_versions().since(type.field(i)) == kFirstRules);
        if (const auto* inner = type.field(i)->message_type()) {
            check_frozen(*inner);
        }
    }
}

wire::Operation inside_draft(const wire::Operation& operation) {
    wire::Operation draft;
    *draft.mutable_submit_draft()->add_operations() = operation;
    return draft;
}

Result<StateWrites> state_with_rules(std::uint64_t rules) {
    Genesis genesis = sanquan::testing::decoded_sample();
    auto& named = *genesis.message.add_parameters();
    named.set_name(std::string(kRulesParameter));
    named.set_value(rules);
    return genesis_state(genesis);
}

TEST_CASE("every field and enum value since the release names its first version", "[versions]") {
    std::ifstream file(path_in_tree("tests/unit/contracts/released_schema.txt"));
    REQUIRE(file.is_open());
    for (std::string line; std::getline(file, line);) {
        std::istringstream words(line);
        std::string name;
        words >> name;
        std::set<int> released{std::istream_iterator<int>(words), std::istream_iterator<int>()};
        if (name == "SubmitProposal") {
            released.insert(wire::SubmitProposal::kUpgradeRulesFieldNumber);
        }
        INFO(name << ": declare additions in contracts/wire_versions.def or operations.def");
        CHECK(numbers_of_version_1(name) == released);
    }
    CHECK(numbers_of_version_1("UpgradeRules") == std::set{1, 2});
}

TEST_CASE("what old programs decode strictly gains no field", "[versions]") {
    for (const auto* type :
         {wire::Genesis::descriptor(), wire::BlockHeader::descriptor(), wire::Receipt::descriptor(),
          wire::Voucher::descriptor(), wire::SignedTransaction::descriptor(),
          wire::PeerHello::descriptor()}) {
        check_frozen(*type);
    }
}

TEST_CASE("a later field, operation or enum value is unknown before its version", "[versions]") {
    const auto& type = *wire::Operation::descriptor();
    const auto issue = sanquan::testing::issue("X-OW", 5, "r");
    for (const auto* field : {type.FindFieldByName("issue_money"),
                              wire::Money::descriptor()->FindFieldByName("amount")}) {
        const WireVersions planted{{{field, 2}}, {}};
        for (const Bytes& bytes : {encode(issue), encode(inside_draft(issue))}) {
            const Status early = planted.check_fields(1, bytes, type);
            REQUIRE_FALSE(early);
            CHECK(early.error().code == Code::kUnknownField);
            CHECK(planted.check_fields(2, bytes, type));
        }
        CHECK(planted.check_fields(1, encode(inside_draft({})), type));
    }
    const auto& actions = *wire::Action_descriptor();
    const WireVersions planted{{}, {{actions.FindValueByNumber(wire::AUTHORISE), 2}}};
    CHECK_FALSE(planted.has_value(1, actions, wire::AUTHORISE));
    CHECK(planted.has_value(2, actions, wire::AUTHORISE));
    CHECK_FALSE(planted.has_value(2, actions, 999));
}

TEST_CASE("genesis names its rules version, unless that is the first", "[versions]") {
    const StateWrites first = genesis_state(sanquan::testing::decoded_sample()).value();
    CHECK(rules_at(sanquan::testing::MapView(first), Height{1}) == 1);
    // The release wrote this many parameters; one more changes every old root.
    CHECK(std::ranges::count_if(first, [](const auto& write) {
              return write.first.starts_with("parameter/");
          }) == 25);
    CHECK(rules_at(sanquan::testing::MapView(state_with_rules(2).value()), Height{0}) == 2);
    CHECK(state_with_rules(1).error().code == Code::kParameterOutOfBounds);
    CHECK(state_with_rules(kNewestRules + 1).error().code == Code::kRulesUnknown);
}

TEST_CASE("an upgrade replaces a pending one and leaves the past as it was", "[versions]") {
    const sanquan::testing::MapView empty{StateWrites()};
    Overlay state(empty);
    schedule_upgrade({2, Height{10}}, Height{5}, state);
    schedule_upgrade({2, Height{20}}, Height{9}, state);
    schedule_upgrade({3, Height{30}}, Height{20}, state);
    CHECK(rules_at(state, Height{19}) == 1);
    CHECK(rules_at(state, Height{20}) == 2);
    CHECK(rules_at(state, Height{30}) == 3);
    CHECK_FALSE(upgrade_after(state, Height{30}));
}

TEST_CASE("under version 1 an outsider cannot get an upgrade proposal into a block", "[versions]") {
    const Genesis genesis = sanquan::testing::decoded_sample();
    const sanquan::testing::MapView state(genesis_state(genesis).value());
    wire::Operation upgrade;
    upgrade.mutable_submit_proposal()->mutable_upgrade_rules();
    for (const auto& operation : {upgrade, inside_draft(upgrade)}) {
        const auto admits = [&](const std::string& sender, RulesVersion rules) {
            const auto body = sanquan::testing::body_of(genesis, sender, {operation});
            return check_admission(
                       sanquan::testing::signed_transaction(genesis, body, {sender}),
                       {genesis.chain, Height{1}, TimeMs{genesis.message.time_ms() + 1}, rules},
                       state, [](const PublicKey&, ByteView, ByteView) { return true; })
                .has_value();
        };
        CHECK(admits("X-LG1", 1));
        CHECK(admits("X-OFFICE", 1));
        CHECK_FALSE(admits("X-OW", 1));
        CHECK(admits("X-OW", 2));
    }
}

}  // namespace
}  // namespace sanquan::contracts
