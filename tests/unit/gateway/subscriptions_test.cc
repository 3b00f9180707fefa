// Goal: the API shows editions, plans, holdings, refunds and hosts as the rules made them, and only to those who may see them.
// Method: each table plays operations in a world, and asks the routes about a copy of its state.
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/json/value.hpp>
#include <fstream>
#include <sstream>
#include <string>
#include <utility>
#include <vector>

#include "ledger/codec/holding.pb.h"
#include "ledger/model/delivery_keys.h"
#include "ledger/model/holding_keys.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/script.h"
#include "tests/unit/contracts/words.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

using contracts::testing::World;

// `who` is an organisation, "ORGANISATION.server" for its delivery key, or "-" for a stranger.
void sign_in(const std::string& who, FakeLedger& ledger, Call& call) {
    if (who == "-") {
        return;
    }
    const SigningKey key = testing::key_of(who);
    const std::string organisation = who.substr(0, who.find('.'));
    ledger.add_member(organisation, key);
    if (organisation != who) {
        auto& entries = ledger.view().entries;
        entries[keys::delivery_key(key.id().view())] =
            entries.extract(keys::key(key.id().view())).mapped();
    }
    call.certificate_key = key.public_key();
}

Answer answer_in(const World& world, const std::string& who, const std::string& target) {
    FakeLedger ledger;
    ledger.set_state_time(world.time());
    // A report names the block that it ends with, so that block must exist.
    if (target.starts_with("/v1/reports/") || target.starts_with("/v1/waiting") ||
        target.ends_with("/trace")) {
        ledger.keep_journal();
        ledger.grow_to(2);
    }
    for (const auto& [key, value] : world.state().writes()) {
        if (value) {
            ledger.view().entries[key] = *value;
        }
    }
    Call call;
    call.method = "GET";
    call.received = world.time();
    REQUIRE(parse_target(target, call));
    sign_in(who, ledger, call);
    AdmissionGate gate{{10, 10, 10, 1e9, 1e9}};
    return answer_of(*make_router(ledger, gate, GatewayConfig()).value(), std::move(call));
}

// The value at a JSON pointer; "absent" if there is none.
std::string text_at(const boost::json::value& document, const std::string& pointer) {
    boost::json::error_code error;
    const boost::json::value* found = document.find_pointer(pointer, error);
    if (found == nullptr) {
        return "absent";
    }
    return found->is_string() ? std::string(found->as_string()) : boost::json::serialize(*found);
}

// In the pointer, one "/*" stands for every item of a list; "none" says that the list is empty.
std::string texts_at(const boost::json::value& document, const std::string& pointer) {
    const auto star = pointer.find("/*");
    if (star == std::string::npos) {
        return text_at(document, pointer);
    }
    boost::json::error_code error;
    const boost::json::value* list = document.find_pointer(pointer.substr(0, star), error);
    if (list == nullptr) {
        return "absent";
    }
    std::string texts;
    for (const auto& item : list->as_array()) {
        texts += "," + text_at(item, pointer.substr(star + 2));
    }
    return texts.empty() ? "none" : texts.substr(1);
}

std::string ask_route(const World& world, const std::vector<std::string>& arguments) {
    const Answer answer = answer_in(world, arguments.at(0), arguments.at(1));
    if (answer.status != 200) {
        return text_at(boost::json::parse(answer.body), "/code");
    }
    return arguments.size() == 2 ? "OK" : texts_at(boost::json::parse(answer.body), arguments[2]);
}

void run_route_table(const std::string& name) {
    contracts::testing::Vocabulary words = contracts::testing::party_words();
    words.questions["get"] = ask_route;
    words.functions["get"] = ask_route;
    // In a table, two slashes would begin a comment, and the "@" of JSON-LD a time.
    words.functions["keyword"] = [](const World&, const std::vector<std::string>& arguments) {
        return '@' + arguments.at(0);
    };
    words.functions["scheme"] = [](const World&, const std::vector<std::string>& arguments) {
        return arguments.at(0) + "://";
    };
    words.functions["hexkey"] = [](const World&, const std::vector<std::string>& arguments) {
        return testing::key_of(arguments.at(0)).id().hex();
    };
    const std::ifstream table(path_in_tree("tests/unit/gateway/") + name);
    std::ostringstream lines;
    lines << table.rdbuf();
    CHECK_FALSE(run_text(name, lines.str(), words).empty());
}

TEST_CASE("the routes of subscriptions answer as their table says", "[gateway][editions]") {
    run_route_table("subscriptions.table");
}

TEST_CASE("the steps lead to a provision as their table says", "[gateway][provision]") {
    run_route_table("provision_steps.table");
}

TEST_CASE("tenders are shown and announced as their table says", "[gateway][tender]") {
    run_route_table("tenders.table");
}

TEST_CASE("the routes answer hosts and reviewers as their table says", "[gateway][hosting]") {
    run_route_table("hosting.table");
}

TEST_CASE("the routes of provided data answer as their table says", "[gateway][provision]") {
    run_route_table("provided.table");
}

TEST_CASE("entrusted data has its steps, its tasks and a successor") {
    run_route_table("entrusted.table");
}

TEST_CASE("deletions and renewals are asked for as their table says", "[gateway][erasure]") {
    run_route_table("erasure.table");
}

TEST_CASE("a member follows the changes to its own refunds, and to no others",
          "[gateway][editions]") {
    const Bytes key = keys::refund("O-" + std::string(24, '1'));
    wire::RefundRecord refund;
    refund.set_buyer("X-US");
    refund.set_seller("X-PC1");
    RoutedLedger api;
    api.ledger().commit({{key, encode(refund)}});
    const std::string target = "/v1/changes?own=true&from=1";
    CHECK(api.text("X-US", target).find(key) != std::string::npos);
    CHECK(api.text("X-PC1", target).find(key) != std::string::npos);
    CHECK(api.text("X-PC2", target).find(key) == std::string::npos);
}

}  // namespace
}  // namespace sanquan::node
