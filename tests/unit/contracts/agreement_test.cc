// Goal: an agreement settles whole, keeps every guarantee of an order, and moves only along its edges.
// Method: agreement.table. In each state, `ask edges` tries every step with every kind of sender.
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "contracts/agreements/agreement_rules.h"
#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/invariants/invariant.h"
#include "contracts/registry.h"
#include "ledger/model/agreement_keys.h"
#include "tests/support/catch.h"
#include "tests/support/path_in_tree.h"
#include "tests/unit/contracts/words.h"

namespace sanquan::contracts::testing {
namespace {

using AgreementArguments = std::vector<std::string>;

// Whether anybody can take the step. If nobody can, the status must be the reason.
bool is_agreement_edge(const World& world, const wire::Operation& step) {
    const std::set<std::string> everybody{"PC", "OW2", "IA", "OW1", "EX"};
    std::set<Code> codes;
    for (const std::string& sender : everybody) {
        const Context now = world.context();
        const ReadView& state = world.state();
        Overlay scratch(state);
        const auto done = execute(
            step,
            {now.chain, now.height, now.time, now.transaction, 7, sender, everybody, now.rules},
            scratch);
        const auto* refusal = std::get_if<Refusal>(&done.result);
        codes.insert(refusal == nullptr ? Code::kOk : refusal->code);
    }
    CHECK(codes.contains(Code::kOk) != codes.contains(Code::kAgreementStatus));
    return codes.contains(Code::kOk);
}

// "STATUS:STEP:STEP", with the first word of each possible step.
std::string agreement_edges(const World& world, const AgreementArguments& arguments) {
    const std::string& id = arguments.at(0);
    std::string edges = wire::AgreementStatus_Name(
        agreement_status(find_agreement(world.state(), id).record, world.context().time));
    wire::Operation step;
    const auto attempt = [&](const std::string& name) {
        INFO(name);
        if (is_agreement_edge(world, step)) {
            edges.append(":").append(name, 0, name.find('_'));
        }
    };
    step.mutable_sign_agreement()->set_agreement(id);
    attempt("SIGN");
    wire::ChangeAgreement& change = *step.mutable_change_agreement();
    change.set_agreement(id);
    change.set_reason("r");
    change.set_evidence(std::string(32, 'e'));
    for (int number = 1; number <= wire::AgreementChange_MAX; ++number) {
        change.set_change(static_cast<wire::AgreementChange>(number));
        change.set_accused(number == wire::UPHOLD_BREACH || number == wire::DISMISS_BREACH ? "OW2"
                                                                                           : "");
        attempt(wire::AgreementChange_Name(change.change()));
    }
    wire::ShareRevenue& share = *step.mutable_share_revenue();
    share.set_agreement(id);
    share.set_reference("edge");
    share.set_evidence(std::string(32, 'e'));
    *share.mutable_revenue() = make_money("CNY", Amount(100));
    attempt("SHARE");
    return edges;
}

// The invariant that objects to a record with a lost order, or with too much returned.
std::string agreement_damage(const World& world, const AgreementArguments& arguments) {
    auto agreement = find_agreement(world.state(), arguments.at(0)).record;
    if (arguments.at(1) == "order") {
        agreement.mutable_licences(0)->clear_order();
    } else {
        *agreement.mutable_entries(0)->mutable_returned() = make_money("CNY", Amount(1000));
    }
    const Bytes key = keys::agreement(agreement.id());
    const ReadView& state = world.state();
    Overlay scratch(state);
    store(scratch, key, agreement);
    const std::string breach =
        find_breach(scratch.changes(), scratch, kNewestRules).value_or("none");
    return breach.substr(0, breach.find(':'));
}

}  // namespace

TEST_CASE("Agreements behave as their table says", "[contracts][agreements]") {
    Vocabulary words = market_words();
    words.functions.merge(party_words().functions);
    words.questions["edges"] = agreement_edges;
    words.questions["damage"] = agreement_damage;
    words.functions["licence"] = [](const World& world, const AgreementArguments& arguments) {
        const auto agreement = find_agreement(world.state(), arguments.at(0)).record;
        return agreement.licences(std::stoi(arguments.at(1))).grant();
    };
    CHECK_FALSE(run_script(path_in_tree("tests/unit/contracts/agreement.table"), words).empty());
}

}  // namespace sanquan::contracts::testing
