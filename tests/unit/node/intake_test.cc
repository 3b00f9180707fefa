// Goal: what clients bring is gossiped once each, in order, at once or when the intake asked to be called again.
#include <future>
#include <utility>

#include "tests/support/catch.h"
#include "tests/unit/contracts/signed_transaction.h"
#include "tests/unit/node/executor_bench.h"

using namespace sanquan;
using namespace sanquan::testing;
using namespace std::chrono_literals;

TEST_CASE("transactions that come in quick succession are gossiped once each and in order",
          "[node][intake]") {
    ExecutorBench bench;
    bench.intake->gossip_due(node::Intake::Clock::now() + 1s);
    bench.gossiped.clear();
    bench.gossip_asked = 0;
    std::vector<Bytes> sent;
    for (int i = 0; i < 20; ++i) {
        sent.push_back(bench.issue_money());
        REQUIRE(bench.submit(sent.back()));
        REQUIRE(bench.submit(sent.back())->was_known);
    }
    const bool all_at_once = bench.gossiped.size() == sent.size();
    CHECK((all_at_once || bench.gossip_asked > 0));
    const auto now = node::Intake::Clock::now();
    const auto again = bench.intake->gossip_due(now);
    std::size_t gone = 0;
    for (const auto& frame : bench.gossiped) {
        gone += frame.size();
    }
    CHECK((gone == sent.size() || again <= now + 2s));
    // More than a pause after whatever came before, and before anything is repeated.
    bench.intake->gossip_due(now + 3s);
    std::vector<Bytes> received;
    for (const auto& frame : bench.gossiped) {
        received.insert(received.end(), frame.begin(), frame.end());
    }
    CHECK(received == sent);
}

TEST_CASE("gossip that another node's newer state let in is looked at again", "[node][intake]") {
    ExecutorBench bench;
    wire::Operation lower;
    lower.mutable_set_threshold()->set_threshold(1);
    const auto order = body_of(bench.genesis, "X-DUO", {lower});
    // One signature is enough once the order is final, as it is where this one was admitted.
    const Transaction next =
        signed_transaction(bench.genesis, body_of(bench.genesis, "X-DUO", {lower}), {"X-DUO"});
    // One worker takes the classes in turn: after two of a client's it has seen a peer's.
    const auto let_look = [&] {
        REQUIRE(bench.submit(bench.issue_money()));
        REQUIRE(bench.submit(bench.issue_money()));
    };
    bench.intake->receive({}, {next.raw});
    let_look();
    REQUIRE(bench.pool.find(next.id).transaction == nullptr);
    bench.finalize(sign(bench.genesis, order, {"X-DUO", "X-DUO-2"}), View{3});
    bench.intake->gossip_due(node::Intake::Clock::now() + 1s);
    let_look();
    CHECK(bench.pool.find(next.id).transaction != nullptr);
}

TEST_CASE("a client's transaction has time to reach the other validators", "[node][intake]") {
    ExecutorBench bench;
    const auto submit_with = [&](std::uint64_t left_ms) {
        auto body = body_of(bench.genesis, "X-BANK", {issue("X-OW", 5, "r")});
        body.set_valid_until_ms(bench.now.value + left_ms);
        const auto answer = bench.submit(sign(bench.genesis, body, {"X-BANK"}));
        return answer ? Code::kOk : answer.error().code;
    };
    CHECK(submit_with(3) == Code::kExpired);
    CHECK(submit_with(1'000) == Code::kOk);
    auto late = body_of(bench.genesis, "X-BANK", {issue("X-OW", 5, "r")});
    late.set_valid_until_ms(bench.now.value - 60'000);
    const auto refused = bench.submit(sign(bench.genesis, late, {"X-BANK"}));
    REQUIRE_FALSE(refused);
    CHECK(refused.error().context.find("the block's time is") != std::string::npos);
}

TEST_CASE("what becomes final while it is looked at does not stay in the pool", "[node][intake]") {
    ExecutorBench bench;
    const Bytes raw = bench.issue_money();
    const auto id = bench.submit(raw).value().id;
    const auto head = bench.executor->head();
    const auto block = bench.build(head->digest, head->height().next(), View{3});
    REQUIRE(bench.execute(block));
    bench.pool.remove({id});  // here only the block has it
    bool is_final = false;
    const auto clock = [&] {  // asked amid the look
        if (!std::exchange(is_final, true)) {
            bench.commit(block);
        }
        return bench.now;
    };
    node::Intake intake(node::IntakeParts{bench.genesis.chain,
                                          bench.pool,
                                          *bench.blocks,
                                          bench.workers,
                                          bench.verifier,
                                          [&] { return bench.executor->head(); },
                                          clock,
                                          [](const node::SharedTransaction&) {},
                                          [](const std::vector<Bytes>&) {},
                                          [] {},
                                          [](const node::PeerInfo&) {},
                                          {},
                                          20s});
    std::promise<bool> was_known;
    intake.submit(raw, {}, [&](const Result<node::IntakeAnswer>& answer) {
        was_known.set_value(answer && answer->was_known);
    });
    CHECK(was_known.get_future().get());
    CHECK(bench.pool.empty());
}
