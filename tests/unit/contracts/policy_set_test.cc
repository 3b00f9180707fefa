// The default forms and requirements do what the policy asks: requirements.table and forms.table play each of them.
#include <algorithm>
#include <fstream>
#include <string>
#include <vector>

#include "contracts/core/rows.h"
#include "contracts/policy/forms.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

using Arguments = std::vector<std::string>;

void add_party_commands(Vocabulary& words) {
    // ORGANISATION REGION
    words.commands["locate"] = [](World& world, const Arguments& arguments) {
        world.organisation(arguments.at(0), arguments.at(1), 1);
    };
    // ORGANISATION SECTOR
    words.commands["co_authority"] = [](World& world, const Arguments& arguments) {
        world.role(arguments.at(0), wire::SECTOR_AUTHORITY, arguments.at(1));
    };
}

Vocabulary policy_set_words() {
    Vocabulary words = party_words();
    words.functions.merge(market_words().functions);
    // FIELD=VALUE…: a statement's values and evidence. A tilde stands for a space.
    words.functions["with"] = [](const World& /*world*/, const Arguments& arguments) {
        std::string text = R"(evidence: ")";
        text.append(32, 'e').append(R"(")");
        for (const std::string& pair : arguments) {
            const auto equals = pair.find('=');
            text.append(R"( values { name: ")")
                .append(pair, 0, equals)
                .append(R"(" value: ")")
                .append(pair, equals + 1)
                .append(R"(" })");
        }
        std::ranges::replace(text, '~', ' ');
        return text;
    };
    const auto price = [](const World& /*world*/, const Arguments& arguments) {
        return std::string(R"(price { currency: ")")
            .append(arguments.size() > 1 ? arguments[1] : "CNY")
            .append(R"(" amount: ")")
            .append(escaped(Amount::parse(arguments.at(0)).value().encode()))
            .append(R"(" })");
    };
    words.functions["price"] = price;
    // PRICE [CURRENCY]: the remaining terms of a listing by OW1, or of an order.
    words.functions["offer"] = [price](const World& world, const Arguments& arguments) {
        return price(world, arguments)
            .append(R"( reference: ")")
            .append(world.next_id("R"))
            .append(R"(" mode: TRADE_MODE actions: USE exchange: "EX" licence_term_ms: 100000)")
            .append(R"( split { part: OWNER organisation: "OW1" basis_points: 10000 })")
            .append(" valid_until_ms: ")
            .append(std::to_string(world.time().value + 1'000'000));
    };
    words.functions["buy"] = [price](const World& world, const Arguments& arguments) {
        return price(world, arguments)
            .append(R"( client_reference: ")")
            .append(world.next_id("R"))
            .append(R"(" delivery_deadline_ms: )")
            .append(std::to_string(world.time().value + 100'000))
            .append(" acceptance_deadline_ms: ")
            .append(std::to_string(world.time().value + 200'000));
    };
    // LEVEL SOURCE-CLASS [KEYWORD]: a registration by OW1 with the content #x.
    words.functions["data"] = [](const World& world, const Arguments& arguments) {
        return std::string(R"(dataset { identifier: ")")
            .append(world.next_id("D"))
            .append(R"(" keywords: ")")
            .append(arguments.size() > 2 ? arguments[2] : "tea")
            .append(R"(" catalogue: "c" title { en: "T" } publisher: "P" media_type: "text/csv")")
            .append(R"( access: RESTRICTED_PUBLIC } sector: "S01" region: "530000")")
            .append(R"( owners { organisation: "OW1" basis_points: 10000 })")
            .append(R"( responsible_officer: "OW1" content: ")")
            .append(32, 'x')
            .append(R"(" level: )")
            .append(arguments.at(0))
            .append(" source_class: ")
            .append(arguments.at(1));
    };
    add_party_commands(words);
    return words;
}

}  // namespace

TEST_CASE("Each default requirement accepts and refuses", "[contracts][policy]") {
    CHECK(run_script(path_in_tree("tests/unit/contracts/requirements.table"), policy_set_words())
              .contains("STATEMENT_MISSING"));
}

TEST_CASE("Default forms and stand-ins work as their table says", "[contracts][policy]") {
    CHECK(run_script(path_in_tree("tests/unit/contracts/forms.table"), policy_set_words())
              .contains("STATEMENT_SIGNER"));
}

TEST_CASE("Statements are compared with the ledger", "[contracts][policy]") {
    CHECK(run_script(path_in_tree("tests/unit/contracts/substance.table"), policy_set_words())
              .contains("CITATION_UNRELATED"));
}

TEST_CASE("An upgrade changes the default rows and leaves enacted ones alone",
          "[contracts][rows]") {
    CHECK(run_script(path_in_tree("tests/unit/contracts/row_versions.table"), policy_set_words())
              .contains("ROW_MALFORMED"));
}

TEST_CASE("A replaced default form still serves old statements and requirements",
          "[contracts][rows]") {
    for (const auto& entry : default_rows(kFirstRowRules, kFormTable)) {
        INFO(entry.first);
        const wire::Form& before = entry.second.form();
        const wire::RuleRow& after = default_rows(kNewestRules, kFormTable).at(entry.first);
        CHECK_FALSE(after.retired());
        CHECK(after.form().key_field() == before.key_field());
        CHECK(after.form().review() == before.review());
        for (const wire::FormField& field : before.fields()) {
            CHECK(find_field(after.form(), field.name()) != nullptr);
        }
    }
}

TEST_CASE("Each currency of a new network has a threshold", "[contracts][policy]") {
    std::ifstream file(path_in_tree("network-config/codes/currencies.csv"));
    std::string line;
    REQUIRE(std::getline(file, line));
    while (std::getline(file, line)) {
        const std::string code = line.substr(0, 3);
        const bool is_money = line.find(",,") == std::string::npos || code == "XTS";
        INFO(code);
        CHECK(default_rows(kNewestRules, kThresholdTable).contains(code) ==
              (is_money && code != "CNY"));
    }
}

TEST_CASE("Every way of giving a right meets the requirements of an order", "[contracts][right]") {
    CHECK(run_script(path_in_tree("tests/unit/contracts/right_hooks.table"), policy_set_words())
              .contains("STATEMENT_MISSING"));
}

TEST_CASE("Each default form is bilingual and names only lists that exist", "[contracts][policy]") {
    const auto is_bilingual = [](const wire::Text& text) {
        return !text.en().empty() && !text.zh().empty();
    };
    REQUIRE_FALSE(default_rows(kNewestRules, kFormTable).empty());
    for (const auto& entry : default_rows(kNewestRules, kFormTable)) {
        INFO(entry.first);
        const wire::Form& form = entry.second.form();
        CHECK(check_form(form).passed());
        CHECK(is_bilingual(form.description()));
        for (const wire::FormField& field : form.fields()) {
            CHECK(is_bilingual(field.title()));
            CHECK((field.list().empty() || field.list() == "sector" ||
                   !default_rows(kNewestRules, field.list()).empty()));
        }
    }
}

}  // namespace sanquan::contracts::testing
