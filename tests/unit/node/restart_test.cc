// Goal: a ledger of which more validators lost their vote logs than it tolerates goes on where it stood, and nobody but the
// leading group can make it do so. Method: a network in one process loses two of four validators' disks.
#include <fstream>
#include <tuple>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"
#include "ledger/proof/trust.h"
#include "ledger/proof/voucher.h"
#include "node/base/wall_clock.h"
#include "node/catchup/range_plan.h"
#include "node/verify_data.h"
#include "tests/support/catch.h"
#include "tests/support/test_network.h"
#include "tests/unit/node/last_blocks.h"

using namespace sanquan;
using namespace sanquan::testing;

namespace {

constexpr const char* kOwners[] = {"X-IA", "X-SA1", "X-PC1", "X-EX"};

// What the operator of validator `index`, whose log is lost, sends to the others.
wire::KeyRegistration fresh_key(const TestNetwork& network, std::size_t index) {
    const SigningKey key = key_of("fresh-" + std::to_string(index));
    wire::KeyRegistration registration;
    *registration.mutable_key() = to_wire(key.public_key());
    registration.set_possession(
        key.sign(possession_message(network.genesis().chain, kOwners[index], key.public_key())));
    return registration;
}

// The subject of the accepted operation.
std::string act(TestNetwork& network, const std::string& sender, const wire::Operation& operation) {
    const auto outcome = network.submit(0, network.sign(sender, operation));
    INFO((outcome ? std::string("ok") : to_string(outcome.error())));
    REQUIRE(outcome);
    const auto receipt = decode<wire::Receipt>(*outcome->receipt, 1U << 20U).value();
    INFO(receipt.ShortDebugString());
    REQUIRE(receipt.results(0).code() == 0);
    return receipt.results(0).subject();
}

wire::Operation approval(const std::string& proposal) {
    wire::Operation vote;
    vote.mutable_cast_vote()->set_proposal(proposal);
    vote.mutable_cast_vote()->set_approve(true);
    return vote;
}

// The same validators for a new epoch: the proposal, which lacks one vote.
std::string propose_epoch(TestNetwork& network) {
    wire::Operation operation;
    auto& proposal = *operation.mutable_submit_proposal();
    proposal.set_reference("a-new-epoch");
    proposal.set_reason("a test");
    proposal.set_voting_ends_ms(node::wall_clock().value + 600'000);
    for (std::size_t i = 0; i < TestNetwork::kValidators; ++i) {
        const std::string& name = network.config(i).name;
        // On a busy machine some of them have not begun to follow yet, and genesis shows no readiness.
        REQUIRE(wait_until([&] { return network.status(i).height.value > 0; }));
        const auto status = network.status(i);
        wire::Operation ready;
        ready.mutable_report_readiness()->set_node(name);
        ready.mutable_report_readiness()->set_height(status.height.value);
        ready.mutable_report_readiness()->set_state_root(status.state_root.bytes());
        act(network, kOwners[i], ready);
        proposal.mutable_set_validators()->add_nodes(name);
    }
    const std::string id = act(network, "X-LG1", operation);
    act(network, "X-LG1", approval(id));
    return id;
}

// By which the survivors' points are compared.
auto place_of(const node::RestartPoint& point) {
    return std::tuple(point.epoch, point.view, point.height);
}

// Two of four validators lose their disks while all are down.
struct Halted {
    // `last_acts` happens on the ledger before that.
    explicit Halted(const std::function<void(TestNetwork&)>& last_acts = {}) {
        network.start_validators();
        REQUIRE(network.start(TestNetwork::kAudit));
        const auto outcome =
            network.submit(0, network.issue("X-EX", 7, "before"), node::WaitFor::kSealed);
        REQUIRE(outcome);
        before = *outcome;
        if (last_acts) {
            last_acts(network);
        }
        REQUIRE(network.all_agree(before.height.next()));
        for (std::size_t i = 0; i <= TestNetwork::kAudit; ++i) {
            network.stop(i);
        }
        for (const std::size_t i : {std::size_t{2}, std::size_t{3}}) {
            std::filesystem::remove_all(network.config(i).data_dir);
            network.use_fresh_vote_key(i);
            keys[network.config(i).name] = fresh_key(network, i);
        }
        follow(0);
        const auto first = place_of(point);
        follow(1);
        if (place_of(point) < first) {
            follow(0);
        }
        REQUIRE(point.height > before.height);
    }

    // The order goes on where the ledger of this survivor ends.
    void follow(std::size_t survivor) {
        const auto said = node::Node::restart_point(network.config(survivor), keys);
        INFO((said ? std::string("ok") : to_string(said.error())));
        REQUIRE(said);
        point = *said;
        leading = survivor;
        *order.mutable_restart_ledger() = point.order;
        order.mutable_restart_ledger()->set_reason("a test");
    }
    void give(std::size_t index, const Bytes& transaction) {
        auto& file = network.config(index).restart_order;
        file = network.config(index).genesis.parent_path() / "restart.tx";
        std::ofstream(file) << to_hex(transaction) << '\n';
    }
    Code start(std::size_t index) {
        const Status started = network.start(index);
        INFO((started ? std::string("ok") : to_string(started.error())));
        return started ? Code::kOk : started.error().code;
    }

    TestNetwork network;
    node::TransactionOutcome before;
    node::FreshKeys keys;
    node::RestartPoint point;
    std::size_t leading = 0;
    wire::Operation order;
};

}  // namespace

TEST_CASE("only the leading group restarts a ledger", "[node][network][restart]") {
    Halted halted;
    TestNetwork& network = halted.network;
    const auto refused = [&](const Bytes& transaction) {
        halted.give(halted.leading, transaction);
        return halted.start(halted.leading);
    };
    CHECK(refused(network.sign("X-LG1", halted.order)) == Code::kTooFewMembers);
    CHECK(refused(network.sign("X-LG1", halted.order, {"X-SA1"})) == Code::kTooFewMembers);
    CHECK(refused(network.issue("X-EX", 7, "no order")) == Code::kBadRequest);
    wire::Operation others = halted.order;
    others.mutable_restart_ledger()->mutable_validators()->SwapElements(0, 1);
    CHECK(refused(network.sign("X-LG1", others, {"X-LG2"})) == Code::kBadValidatorSet);
    node::FreshKeys stranger = {{"nobody", fresh_key(network, 2)}};
    CHECK(node::Node::restart_point(network.config(0), stranger).error().code ==
          Code::kNodeUnknown);
}

TEST_CASE("an order that nobody followed leads nobody astray", "[node][network][restart]") {
    Halted halted;
    TestNetwork& network = halted.network;
    halted.give(halted.leading, network.sign("X-LG1", halted.order, {"X-LG2"}));
    REQUIRE(halted.start(halted.leading) == Code::kOk);
    CHECK(network.status(halted.leading).height == halted.point.height.next());
    REQUIRE(halted.start(TestNetwork::kAudit) == Code::kOk);
    REQUIRE(wait_until([&] { return network.status(TestNetwork::kAudit).peers_connected > 0; }));
    // It asks again and again, and is offered the restart each time.
    CHECK_FALSE(wait_until(
        [&] { return network.status(TestNetwork::kAudit).height > halted.point.height; }, 3s));
}

TEST_CASE("the leading group restarts a ledger that lost too many vote logs",
          "[node][network][restart]") {
    Halted halted;
    TestNetwork& network = halted.network;
    const Bytes order = network.sign("X-LG1", halted.order, {"X-LG2"});
    for (std::size_t i = 0; i < TestNetwork::kValidators; ++i) {
        halted.give(i, order);
        REQUIRE(halted.start(i) == Code::kOk);
    }
    REQUIRE(halted.start(TestNetwork::kAudit) == Code::kOk);  // without it
    const auto after = network.submit(1, network.issue("X-EX", 7, "after"), node::WaitFor::kSealed);
    INFO((after ? std::string("ok") : to_string(after.error())));
    REQUIRE(after);
    REQUIRE(network.all_agree(after->height));
    CHECK(network.status(2).epoch == Epoch{1});
    // A running ledger takes no such order.
    const auto again = network.submit(0, network.sign("X-LG1", halted.order, {"X-LG2"}));
    REQUIRE_FALSE(again);
    CHECK(again.error().code == Code::kLedgerRuns);

    SECTION("vouchers lead across the restart, and say so") {
        for (const auto& [outcome, restarts] :
             {std::pair(halted.before, 0U), std::pair(*after, 1U)}) {
            const auto voucher = network.node(0).service().prove_receipt(outcome.id);
            REQUIRE(voucher);
            const auto fact = verify_voucher(network.genesis().chain.id, *voucher);
            INFO((fact ? std::string("ok") : to_string(fact.error())));
            REQUIRE(fact);
            CHECK(fact->restarts == restarts);
            CHECK(fact->set_changes == restarts);
        }
    }
    SECTION("the data of who was there and of who came back is in order") {
        for (const std::size_t i : {std::size_t{0}, std::size_t{2}, TestNetwork::kAudit}) {
            network.stop(i);
            const TemporaryDirectory scratch;
            const auto report =
                node::verify_data(network.config(i).data_dir, scratch.path() / "again");
            INFO(i << ": " << (report ? std::string("ok") : to_string(report.error())));
            CHECK(report);
        }
        // With the order still in its command line, which is done.
        REQUIRE(halted.start(0) == Code::kOk);
        REQUIRE(halted.start(2) == Code::kOk);
        REQUIRE(network.submit(0, network.issue("X-EX", 7, "after a restart of all")));
    }
}

TEST_CASE("a ledger is restarted on the last block of an epoch that nobody saw final",
          "[node][network][restart]") {
    std::string proposal;
    Halted halted([&](TestNetwork& running) { proposal = propose_epoch(running); });
    TestNetwork& network = halted.network;
    {
        LastBlocks last(network.genesis(), network.config(halted.leading), halted.point);
        // What decides the epoch, its seal and the epoch's last block are all in flight; more than others are sent at a time.
        std::vector<Bytes> first = {network.sign("X-LG2", approval(proposal))};
        for (std::size_t bytes = 0; bytes < node::RangePlan::kRangeBytes;
             bytes += first.back().size()) {
            first.push_back(network.issue("X-EX", 1, "load-" + std::to_string(first.size())));
        }
        for (const auto& transactions : {first, std::vector<Bytes>(), std::vector<Bytes>()}) {
            const auto block = last.add(transactions);
            last.vote(consensus::VoteKind::kNotarize, block->header.view, block);
            last.vote(consensus::VoteKind::kFinalize, block->header.view, block);
            REQUIRE(block->header.is_boundary() ==
                    (block->header.height.value == halted.point.height.value + 3));
        }
    }
    const Height above = halted.point.height;
    halted.follow(halted.leading);
    REQUIRE(halted.point.height.value == above.value + 3);

    const Bytes order = network.sign("X-LG1", halted.order, {"X-LG2"});
    for (std::size_t i = 0; i < TestNetwork::kValidators; ++i) {
        halted.give(i, order);
        REQUIRE(halted.start(i) == Code::kOk);
    }
    // Three of them learn of all this from the one that held it. Under sanitizers, the large block takes each of them long.
    REQUIRE(network.all_agree(halted.point.height.next(), std::chrono::minutes(3)));
    const auto after = network.submit(2, network.issue("X-EX", 7, "after"), node::WaitFor::kSealed);
    INFO((after ? std::string("ok") : to_string(after.error())));
    REQUIRE(after);
    REQUIRE(network.all_agree(after->height));
    CHECK(network.status(2).epoch == Epoch{2});
    const auto voucher = network.node(0).service().prove_receipt(after->id);
    REQUIRE(voucher);
    const auto fact = verify_voucher(network.genesis().chain.id, *voucher);
    INFO((fact ? std::string("ok") : to_string(fact.error())));
    REQUIRE(fact);
    CHECK(fact->set_changes == 2);
    CHECK(fact->restarts == 1);
    // Whoever begins in the epoch between assumes it no less.
    const auto file = network.node(0).service().trust_file();
    REQUIRE(file);
    const auto between = claimed_set(network.genesis().chain.id, *file, Epoch{1});
    REQUIRE(between);
    const auto trust = verify_trust_from(network.genesis().chain.id, *between, *file);
    REQUIRE(trust);
    CHECK(trust->restarts == 1);
    for (const std::size_t i : {halted.leading, std::size_t{2}}) {
        network.stop(i);
        const TemporaryDirectory scratch;
        const auto report = node::verify_data(network.config(i).data_dir, scratch.path() / "again");
        INFO(i << ": " << (report ? std::string("ok") : to_string(report.error())));
        CHECK(report);
    }
}

// Where a ledger stands still of which one validator withholds its votes to finalize and another one is gone (SPEC 1.5).
TEST_CASE("a ledger is restarted on as many blocks as may wait to become final",
          "[node][network][restart]") {
    Halted halted;
    TestNetwork& network = halted.network;
    node::SharedBlock end;
    {
        LastBlocks last(network.genesis(), network.config(halted.leading), halted.point);
        while (last.unfinalized() < limits::kUnfinalizedDepthMax) {
            end = last.add();
            last.vote(consensus::VoteKind::kFinalize, end->header.view, end);
        }
    }
    halted.follow(halted.leading);
    REQUIRE(halted.point.block == end->digest);
    const Bytes order = network.sign("X-LG1", halted.order, {"X-LG2"});
    for (std::size_t i = 0; i < TestNetwork::kValidators; ++i) {
        halted.give(i, order);
        REQUIRE(halted.start(i) == Code::kOk);
    }
    // Three of them learn of all 65 blocks from the one that held them.
    REQUIRE(network.all_agree(halted.point.height.next()));
    const auto after = network.submit(2, network.issue("X-EX", 7, "after"), node::WaitFor::kSealed);
    REQUIRE(after);
    REQUIRE(network.all_agree(after->height));
    // The block that was final last is proven by the first one that the new validators certify.
    const Height final_last{end->header.height.value - limits::kUnfinalizedDepthMax};
    const auto voucher = network.node(halted.leading).service().checkpoint(final_last);
    INFO((voucher ? std::string("ok") : to_string(voucher.error())));
    REQUIRE(voucher);
    const auto fact = verify_voucher(network.genesis().chain.id, *voucher);
    INFO((fact ? std::string("ok") : to_string(fact.error())));
    REQUIRE(fact);
    CHECK(fact->height == final_last);
    CHECK(fact->restarts == 1);
}

TEST_CASE("a survivor knows how to reach the last block that it voted to make final",
          "[node][network][restart]") {
    Halted halted;
    node::SharedBlock end;
    {
        LastBlocks last(halted.network.genesis(), halted.network.config(halted.leading),
                        halted.point);
        last.add();  // it gave up on this one's view, the others certified it
        end = last.add();
        last.vote(consensus::VoteKind::kNotarize, end->header.view, end);
        last.vote(consensus::VoteKind::kFinalize, end->header.view, end);
    }
    halted.follow(halted.leading);
    REQUIRE(halted.point.block == end->digest);
    halted.give(halted.leading, halted.network.sign("X-LG1", halted.order, {"X-LG2"}));
    REQUIRE(halted.start(halted.leading) == Code::kOk);
    CHECK(halted.network.status(halted.leading).height == end->header.height.next());
}

// Views begin anew with every epoch: the highest one may be of a ledger that went on long since.
TEST_CASE("of two survivors the one in the later epoch says where the ledger ends",
          "[node][network][restart]") {
    node::TransactionOutcome last;
    const Halted halted([&](TestNetwork& running) {
        const std::string proposal = propose_epoch(running);
        running.stop(1);
        act(running, "X-LG2", approval(proposal));
        REQUIRE(wait_until([&] { return running.status(0).epoch == Epoch{1}; }));
        const auto outcome = running.submit(0, running.issue("X-EX", 7, "in the new epoch"));
        REQUIRE(outcome);
        last = *outcome;
    });
    CHECK(halted.leading == 0);
    CHECK(halted.point.epoch == Epoch{1});
    CHECK(halted.point.height >= last.height);
}

TEST_CASE("a block that was proposed again counts by the view in which it became final",
          "[node][network][restart]") {
    std::string proposal;
    Halted halted([&](TestNetwork& running) { proposal = propose_epoch(running); });
    const auto& config = halted.network.config(halted.leading);
    node::SharedBlock again;
    View view;
    {
        LastBlocks last(halted.network.genesis(), config, halted.point);
        again = last.add();
        const auto beside = last.add_beside();
        last.vote(consensus::VoteKind::kFinalize, beside->header.view, beside);
        view = beside->header.view.next();
        last.finalize(view);
    }
    halted.follow(halted.leading);
    CHECK(halted.point.block == again->digest);
    CHECK(halted.point.view == view);
    {
        LastBlocks last(halted.network.genesis(), config, halted.point);
        last.add({halted.network.sign("X-LG2", approval(proposal))});
        last.add();
        again = last.add();
        REQUIRE(again->header.is_boundary());
        view = View{again->header.view.value + 2};
        last.vote(consensus::VoteKind::kFinalize, view, again);
    }
    halted.follow(halted.leading);
    CHECK(halted.point.block == again->digest);
    CHECK(halted.point.view == view);
}

TEST_CASE("a survivor says when it was still fetching blocks", "[node][network][restart]") {
    Halted halted;
    CHECK_FALSE(halted.point.was_fetching);
    {
        LastBlocks last(halted.network.genesis(), halted.network.config(halted.leading),
                        halted.point);
        const auto block = last.add();
        last.finalize_below(View{block->header.view.value + 5});
    }
    halted.follow(halted.leading);
    CHECK(halted.point.was_fetching);
}

TEST_CASE("the restart point counts what the vote log proves final", "[node][network][restart]") {
    Halted halted;
    const auto finalization = [](const Block& block) {
        return consensus::Certificate{
            {block.header.epoch, block.header.view, consensus::VoteKind::kFinalize, block.digest},
            {{ReplicaIndex{0}, "signature"}}};
    };
    const auto& config = halted.network.config(halted.leading);
    node::SharedBlock held;
    {
        LastBlocks last(halted.network.genesis(), config, halted.point);
        held = last.add();
        last.record(finalization(*held), held->digest);
    }
    halted.follow(halted.leading);
    REQUIRE(halted.point.block == held->digest);
    CHECK_FALSE(halted.point.was_fetching);
    {
        LastBlocks last(halted.network.genesis(), config, halted.point);
        last.record(consensus::FloorRecord{finalization(*last.add())}, std::nullopt);
    }
    halted.follow(halted.leading);
    CHECK(halted.point.block == held->digest);
    CHECK(halted.point.was_fetching);
}

TEST_CASE("a ledger is restarted on more bytes than a frame holds", "[node][network][restart]") {
    Halted halted;
    TestNetwork& network = halted.network;
    {
        LastBlocks last(network.genesis(), network.config(halted.leading), halted.point);
        for (std::size_t bytes = 0; bytes <= limits::kFrameBytesMax;) {
            const auto block = last.add({network.issue("X-EX", 1, std::string(900'000, 'x'))});
            last.vote(consensus::VoteKind::kFinalize, block->header.view, block);
            bytes += block->raw.size();
        }
    }
    halted.follow(halted.leading);
    const Bytes order = network.sign("X-LG1", halted.order, {"X-LG2"});
    for (std::size_t i = 0; i < TestNetwork::kValidators; ++i) {
        halted.give(i, order);
        REQUIRE(halted.start(i) == Code::kOk);
    }
    REQUIRE(network.all_agree(halted.point.height.next()));
    const auto after = network.submit(2, network.issue("X-EX", 7, "after"));
    REQUIRE(after);
    REQUIRE(halted.start(TestNetwork::kAudit) == Code::kOk);  // without the order
    REQUIRE(network.all_agree(after->height));
}
