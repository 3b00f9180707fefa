// The grammar of requirements, and the default rows. guarantees/rule_rows.table plays them on a ledger.
#include <random>

#include "contracts/core/rows.h"
#include "contracts/policy/row_validity.h"
#include "contracts/policy/vocabulary.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/world.h"

namespace sanquan::contracts::testing {
namespace {

Code code_of_requirement(const std::string& hook, const std::string& when,
                         const std::string& needs) {
    wire::RuleRow row;
    row.set_table("requirement");
    row.set_key("r");
    row.mutable_requirement()->set_gate(hook);
    row.mutable_requirement()->set_when(when);
    row.mutable_requirement()->set_needs(needs);
    static const World kWorld;
    const Verdict verdict = check_row(row, kWorld.state(), Height{1});
    return verdict.passed() ? Code::kOk : verdict.refusal().code;
}

}  // namespace

TEST_CASE("Every default row passes the checks of a proposed one", "[contracts][rows]") {
    const RulesVersion rules = GENERATE(range(kFirstRowRules, kNewestRules + 1));
    const World world(rules);
    REQUIRE_FALSE(default_rows(rules, kRequirementTable).empty());
    for (const auto& table : default_rows(rules)) {
        for (auto entry : table.second) {
            entry.second.clear_sector();  // the empty state has none
            const Verdict verdict = check_row(entry.second, world.state(), Height{1});
            INFO(entry.first << ": "
                             << (verdict.passed() ? "" : verdict.refusal().facts.back().value));
            CHECK(verdict.passed());
        }
    }
}

TEST_CASE("A misspelt requirement is refused when it is proposed", "[contracts][rows]") {
    CHECK(code_of_requirement("list", "price gt 5 CNY", "valuation") == Code::kOk);
    for (const char* hook : {"", "settle", "list certify"}) {
        CHECK(code_of_requirement(hook, "price gt 5 CNY", "valuation") == Code::kRowMalformed);
    }
    for (const char* when :
         {"levl eq CORE", "level >= CORE", "level eq core", "level eq", "level eq CORE and",
          "level eq CORE or derived eq true", "price gt 5", "price gt 5.00 CNY",
          "purpose gt research", "buyer eq X", "price gt $cost", "valuation.cost@asset gt 1",
          "year:valuation.amount@seller gt 1", "level eq 重要"}) {
        INFO(when);
        CHECK(code_of_requirement("list", when, "valuation") == Code::kRowMalformed);
    }
    for (const char* needs :
         {"", "no", "that", "valuaton", "valuation of", "valuation of price",
          "quality-report of seller", "valuation where cost gt 1", "no overdue valuation",
          "label in", "label in labels", "never again"}) {
        INFO(needs);
        CHECK(code_of_requirement("list", "", needs) == Code::kRowMalformed);
    }
}

TEST_CASE("Any sequence of words is a requirement or is refused as malformed",
          "[contracts][rows]") {
    const auto words = policy::words_of(
        "no some in of or and where that never valuation asset price label gt isAnyOf 5 CNY $ @ .@ "
        "year:@ $price a.@asset converted");
    std::mt19937 random(1);
    int accepted = 0;
    for (int round = 0; round < 5'000; ++round) {
        std::string text;
        for (auto left = random() % 7; left > 0; --left) {
            text.append(words[random() % words.size()]).append(" ");
        }
        INFO(text);
        for (const Code code :
             {code_of_requirement("list", "", text), code_of_requirement("list", text, "never")}) {
            REQUIRE((code == Code::kOk || code == Code::kRowMalformed));
            accepted += code == Code::kOk ? 1 : 0;
        }
    }
    CHECK(accepted > 0);
}

}  // namespace sanquan::contracts::testing
