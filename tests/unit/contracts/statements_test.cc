// Goal: each setting of a form has its effect on statements. Method: statement.table defines forms of its own, so it does
// not depend on the default ones. The cases below fill the lists and damage the state.
#include <google/protobuf/text_format.h>

#include <string>
#include <vector>

#include "contracts/core/records.h"
#include "contracts/policy/actors.h"
#include "contracts/policy/forms.h"
#include "contracts/policy/statement_index.h"
#include "ledger/codec/state_market.pb.h"
#include "ledger/model/policy_keys.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/script.h"

namespace sanquan::contracts::testing {
namespace {

using TableWords = std::vector<std::string>;

wire::RuleRow row_from(const TableWords& words) {
    std::string text = "table: 'form' key:";
    for (const std::string& word : words) {
        text.append(" ").append(word);
    }
    wire::RuleRow row;
    REQUIRE(google::protobuf::TextFormat::ParseFromString(text, &row));
    return row;
}

void install_form(World& world, const TableWords& words) {
    const wire::RuleRow row = row_from(words);
    REQUIRE(check_form(row.form()).passed());
    wire::RuleRowRecord record;
    *record.add_versions()->mutable_row() = row;
    store(world.state(), keys::rule_row("form", row.key()), record);
}

Vocabulary statement_words() {
    Vocabulary words;
    words.commands["row"] = install_form;
    words.commands["stake"] = [](World& world, const TableWords& of) {
        wire::StakesRecord stakes;
        auto& share = *stakes.add_owners();
        share.set_organisation(of.at(0));
        share.set_basis_points(kBasisPointsWhole);
        store(world.state(), keys::stakes(of.at(1)), stakes);
    };
    words.questions["shape"] = [](const World&, const TableWords& of) {
        const Verdict verdict = check_form(row_from(of).form());
        return verdict.passed() ? std::string("OK")
                                : std::string(text(verdict.refusal().code))
                                      .append(":")
                                      .append(verdict.refusal().facts.at(0).value);
    };
    words.questions["status"] = [](const World& world, const TableWords& of) {
        return std::string(name_of(statement_status(
            world.state(), world.time(), find_statement(world.state(), of.at(0)).value())));
    };
    words.questions["in_force"] = [](const World& world, const TableWords& of) {
        const auto found =
            statement_in_force(world.state(), world.time(),
                               {of.at(0), of.at(1), of.size() > 2 ? ByteView(of[2]) : ByteView()});
        return found ? found->id() : "none";
    };
    words.questions["reads"] = [](const World& world, const TableWords& of) {
        const auto statement = find_statement(world.state(), of.at(0)).value();
        return std::string(may_read_statement(world.state(), world.context(), statement,
                                              of.size() > 1 ? ByteView(of[1]) : ByteView())
                               ? "yes"
                               : "no");
    };
    words.questions["due"] = [](const World& world, const TableWords& of) {
        return std::string(exists(world.state(), keys::statement_due(of.at(1), of.at(0))) ? "yes"
                                                                                          : "no");
    };
    words.questions["sum"] = [](const World& world, const TableWords& of) {
        return std::to_string(
            yearly_sum(world.state(), world.time(), of.at(0), of.at(1), of.at(2)));
    };
    return words;
}

struct KeyedForm {
    World world;

    KeyedForm() {
        install_form(world,
                     {"'k' form { subjects: 'sector' signers: 'member' evidence_optional: true",
                      "key_field: 'n' fields { name: 'n' type: FIELD_NUMBER } }"});
    }
    Ran sign(const std::string& signer, std::size_t key) {
        wire::Operation operation;
        auto& terms = *operation.mutable_make_statement();
        terms.set_form("k");
        terms.set_subject("sector/S01");
        auto& value = *terms.add_values();
        value.set_name("n");
        value.set_value(std::to_string(key));
        return world.run(signer, {}, operation);
    }
    std::vector<wire::StatementMark> live(std::string_view key = {}) const {
        return live_statements(world.state(), world.time(), {"k", "sector/S01", key});
    }
};

}  // namespace

TEST_CASE("Statements follow their forms", "[contracts][statements]") {
    CHECK(run_script(path_in_tree("tests/unit/contracts/statement.table"), statement_words())
              .contains("OK"));
}

TEST_CASE("Many keys neither grow a list nor push out another signer", "[contracts][statements]") {
    KeyedForm form;
    const std::string first = form.sign("OW1", 1'000).subject;
    for (std::size_t key = 0; key < kMarksPerSignerMax + 5; ++key) {
        REQUIRE(form.sign("US", key).code == Code::kOk);
    }
    CHECK(form.live().size() == kMarksPerSignerMax + 1);
    CHECK(form.live().front().id() == first);
    CHECK(form.live("0").size() == 1);
}

TEST_CASE("A list of the longest ids fills up before its record does", "[contracts][statements]") {
    KeyedForm form;
    for (std::size_t i = 0; i <= kStatementMarksMax; ++i) {
        std::string signer = std::to_string(i);
        signer.resize(limits::kIdentifierBytesMax, 'X');
        form.world.organisation(signer, "530000", 1);
        REQUIRE(form.sign(signer, 1).code ==
                (i < kStatementMarksMax ? Code::kOk : Code::kStatementsFull));
    }
    CHECK(form.sign("US", 2).code == Code::kOk);
    CHECK(form.live().size() == kStatementMarksMax);
    // Dates and versions add less than the ids take.
    CHECK(form.world.state().get(keys::statements("k", "sector/S01"))->size() <
          limits::kStateValueBytesMax / 2);
}

TEST_CASE("The invariant finds rewritten and wrongly listed statements",
          "[contracts][statements]") {
    KeyedForm form;
    const auto made = find_statement(form.world.state(), form.sign("US", 1).subject).value();
    const auto breaks = [&](const wire::StatementRecord& statement) {
        return breach_of(form.world,
                         [&](Overlay& state) {
                             store(state, keys::statement(statement.id()), statement);
                         })
            .starts_with("statements_listed");
    };
    auto rewritten = made;
    rewritten.mutable_terms()->set_negative(true);
    auto ended = made;
    ended.set_ended_ms(1);
    auto unlisted = made;
    unlisted.set_id("ST-1");
    CHECK_FALSE(breaks(made));
    CHECK(breaks(rewritten));
    CHECK(breaks(ended));
    CHECK(breaks(unlisted));
    CHECK(whole_breach_of(form.world.state()).empty());
    store(form.world.state(), keys::statement(made.id()), ended);
    CHECK(whole_breach_of(form.world.state()).find("statements_listed") != std::string::npos);
}

}  // namespace sanquan::contracts::testing
