// Goal: the reports, records, rows, tasks and alerts of custody accounts are right, and reach only those who may see them.
// The same holds for the alerts about deals.
// Method: two tables send signed transactions through the real rules, and ask the real routes and indexes.
#include <google/protobuf/text_format.h>

#include <boost/json/serialize.hpp>
#include <deque>
#include <fstream>
#include <map>
#include <sstream>

#include "client/lib/transaction_builder.h"
#include "contracts/apply_block.h"
#include "ledger/model/payment_reference.h"
#include "node/gateway/views/split_at.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/script.h"
#include "tests/unit/gateway/kept_ledger.h"

namespace sanquan::node {
namespace {

using CustodyWords = std::vector<std::string>;

// Makes a block of one operation that must pass, and returns its subject. `signers` is "SENDER+COSIGNER".
std::string send_in_block(KeptLedger& ledger, const std::string& signers, const std::string& text) {
    wire::Operation operation;
    REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &operation));
    const StateSnapshot parent = ledger.state();
    const TimeMs time = ledger.time_of(parent.height.next());
    const auto parties = split_at(signers, '+');
    client::TransactionBuilder builder(ledger.chain(), parties.front());
    std::deque<SigningKey> held;
    std::vector<const SigningKey*> signing;
    for (const std::string& party : parties) {
        signing.push_back(&held.emplace_back(testing::key_of(party)));
        if (party != parties.front()) {
            builder.cosigner(party);
        }
    }
    const auto body = builder.valid_until(TimeMs{time.value + 1}).add(operation).build().value();
    const Bytes raw = client::sign_transaction(body, {signing.begin(), signing.end()}).value().raw;
    const Transaction transaction = decode_transaction(raw, ledger.chain()).value();
    const std::vector<const Transaction*> listed{&transaction};
    const contracts::BlockResult result = contracts::apply_block(
        contracts::block_on(*parent.view, ledger.chain(), parent.height.next(), time), listed,
        *parent.view);
    ledger.commit(result.writes, {raw}, result.receipts);
    wire::Receipt receipt;
    REQUIRE(receipt.ParseFromString(result.receipts.at(0)));
    INFO(receipt.ShortDebugString());
    REQUIRE((receipt.code() == 0 && receipt.results(0).code() == 0));
    return receipt.results(0).subject();
}

// WHO TARGET LIST FIELD…, where LIST is a table's name or a member of the answer.
std::string listed_fields(RoutedLedger& api, const CustodyWords& given) {
    if (const Answer first = api.ask(given.at(0) == "-" ? "" : given[0], given.at(1));
        first.status != 200 && first.status != 504) {
        return std::string(boost::json::parse(first.body).at("code").as_string());
    }
    boost::json::object answer = api.get(given[0], given[1]);
    if (answer.contains("tables")) {
        const boost::json::array tables = answer.at("tables").as_array();
        for (const auto& table : tables) {
            answer[table.at("name").as_string()] = table.at("rows");
        }
    }
    std::string all;
    for (const auto& row : answer.at(given.at(2)).as_array()) {
        for (std::size_t i = 3; i < given.size(); ++i) {
            boost::json::error_code error;
            const auto* cell = row.find_pointer("/" + given[i], error);
            all.append(i == 3 ? "," : ":")
                .append(cell == nullptr ? "" : boost::json::serialize(*cell));
        }
    }
    std::erase(all, '"');
    std::ranges::replace(all, ' ', '_');
    return all.empty() ? "none" : all.substr(1);
}

std::string yuan_field(const std::string& field, const std::string& yuan) {
    return field + R"( { currency: "CNY" amount: ")" +
           contracts::testing::escaped(Amount(std::stoull(yuan) * 100).encode()) + R"(" })";
}

void play_routed_table(const std::string& name) {
    std::unique_ptr<RoutedLedger> api;
    std::map<std::string, std::string> made;
    contracts::testing::Vocabulary words;
    words.commands["start"] = [&](auto&, const CustodyWords&) {
        api = std::make_unique<RoutedLedger>();
    };
    words.commands["send"] = [&](auto&, const CustodyWords& given) {
        std::string text;
        for (std::size_t i = 1; i < given.size(); ++i) {
            text.append(given[i]).push_back(' ');
        }
        made[given.at(1)] = send_in_block(api->ledger(), given[0], text);
    };
    words.commands["idle"] = [&](auto&, const CustodyWords& given) {
        api->ledger().pause(std::stoull(given.at(0)) * 3'600'000);
        api->ledger().commit({});
    };
    words.questions["list"] = [&](const auto&, const CustodyWords& given) {
        return listed_fields(*api, given);
    };
    words.functions["last"] = [&](const auto&, const CustodyWords& given) {
        return made.at(given.at(0));
    };
    words.functions["reference"] = [](const auto&, const CustodyWords& given) {
        return payment_reference(given.at(0));
    };
    words.functions["yuan"] = [](const auto&, const CustodyWords& given) {
        return yuan_field(given.size() > 1 ? given[1] : "money", given.at(0));
    };
    words.commands["let"] = [&](auto&, const CustodyWords& given) {
        for (std::size_t i = 0; i < given.size(); i += 2) {
            made[given[i]] = given.at(i + 1);
        }
    };
    words.functions["price"] = [&](const auto&, const CustodyWords&) {
        return yuan_field("price", made.at("price"));
    };
    words.functions["days"] = [&](const auto&, const CustodyWords& given) {
        return std::to_string(api->ledger().state().time.value +
                              (std::stoull(given.at(0)) * 86'400'000));
    };
    const std::ifstream table(path_in_tree(("tests/unit/gateway/" + name).c_str()));
    std::ostringstream lines;
    lines << table.rdbuf();
    run_text(name, lines.str(), words);
}

TEST_CASE("the routes show custody accounts as their table says", "[gateway][custody]") {
    play_routed_table("custody.table");
}

TEST_CASE("deals raise the alerts that their table says", "[gateway][deal-alerts]") {
    play_routed_table("deal_alerts.table");
}

}  // namespace
}  // namespace sanquan::node
