// Goal: an upgrade proposal waits for the nodes, and a node stops before rules that it does not know.
// Method: one executor and its intake, whose peers' versions the test sets.
#include "contracts/core/versions.h"
#include "ledger/codec/canonical.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/signed_transaction.h"
#include "tests/unit/node/executor_bench.h"

namespace sanquan::testing {
namespace {

struct UpgradeBench : ExecutorBench {
    UpgradeBench() { commit(tip); }

    void install_everywhere(RulesVersion rules) {
        for (const auto& validator : genesis.message.validators()) {
            known_rules[validator.name()] = rules;
        }
    }

    [[nodiscard]] Bytes proposal(RulesVersion rules, std::uint64_t height = 0) const {
        wire::Operation operation;
        auto& proposed = *operation.mutable_submit_proposal();
        proposed.set_reference(std::to_string(rules));
        proposed.set_reason("newer rules");
        proposed.set_voting_ends_ms(now.value + 60'000);
        proposed.mutable_upgrade_rules()->set_version(rules);
        proposed.mutable_upgrade_rules()->set_activation_height(height);
        return sign(genesis, body_of(genesis, "X-LG1", {operation}), {"X-LG1"});
    }

    // Finalizes a block with that transaction and returns the subject of its receipt.
    std::string append(const Bytes& raw) {
        finalize(raw, executor->head()->header.view.next());
        const Bytes receipt = executor->head()->receipts.front();
        return decode<wire::Receipt>(receipt, receipt.size())->results(0).subject();
    }

    void enact(RulesVersion rules, std::uint64_t height) {
        wire::Operation vote;
        vote.mutable_cast_vote()->set_proposal(append(proposal(rules, height)));
        vote.mutable_cast_vote()->set_approve(true);
        for (const char* member : {"X-LG1", "X-LG2"}) {
            append(sign(genesis, body_of(genesis, member, {vote}), {member}));
        }
    }
};

TEST_CASE("an upgrade proposal is refused with the names of the nodes that are behind",
          "[upgrade]") {
    UpgradeBench bench;
    const auto refusal = [&](RulesVersion rules) {
        const auto answer = bench.submit(bench.proposal(rules));
        REQUIRE_FALSE(answer);
        CHECK(answer.error().code == Code::kNodesBehind);
        return answer.error().context;
    };
    const std::string one = bench.genesis.message.validators(0).name();
    const std::string other = bench.genesis.message.validators(1).name();
    bench.install_everywhere(2);
    bench.known_rules[one] = 1;
    CHECK(refusal(2).ends_with(": " + one + " (knows 1)"));
    CHECK(refusal(0).ends_with(": " + one + " (knows 1)"));
    bench.known_rules.erase(one);
    CHECK(bench.submit(bench.proposal(2)));
    bench.known_rules.erase(other);
    CHECK(refusal(2).ends_with(one + " (not connected), " + other + " (not connected)"));
}

TEST_CASE("an old node that returns keeps the proposal out of blocks", "[upgrade]") {
    UpgradeBench bench;
    bench.install_everywhere(2);
    REQUIRE(bench.submit(bench.proposal(2)));
    const auto block = bench.build(bench.tip->digest, Height{3}, View{3});
    REQUIRE(block->transactions.size() == 1);
    CHECK(bench.check(proposal_of(block->header, block->digest), block));
    bench.known_rules["an-audit-node"] = 1;
    CHECK_FALSE(bench.check(proposal_of(block->header, block->digest), block));
    CHECK(bench.build(bench.tip->digest, Height{3}, View{4})->transactions.empty());
    CHECK(bench.pool.size() == 0);
}

TEST_CASE("a node stops before rules that it does not know, and accuses nobody", "[upgrade]") {
    UpgradeBench bench;
    bench.install_everywhere(kNewestRules + 1);
    for (RulesVersion rules = kFirstRules + 1; rules <= kNewestRules; ++rules) {
        bench.enact(rules, 0);
    }
    const Height activation{bench.executor->head()->height().value + 6};
    bench.enact(kNewestRules + 1, activation.value);
    while (bench.executor->head()->height().next() < activation) {
        REQUIRE(bench.stops.empty());
        bench.append(bench.issue_money());
    }
    REQUIRE(bench.stops.size() == 1);
    CHECK(bench.stops.front().context.find("install") != std::string::npos);
    CHECK(bench.divergences.empty());

    bench.executor->stop();
    const Status reopened =
        bench.executor->recover({bench.genesis.bytes, genesis_header(bench.genesis), {}});
    REQUIRE_FALSE(reopened);
    CHECK(reopened.error().code == Code::kRulesUnknown);
}

}  // namespace
}  // namespace sanquan::testing
