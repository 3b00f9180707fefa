// Goal: a running ledger changes its validators and its nodes' keys, and loses nothing by it.
// Method: a network in one process; the leading group votes, nodes come, go and restart; what was told before and after is
// compared on all nodes and verified from the genesis digest.
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/model/key_possession.h"
#include "ledger/model/wire_keys.h"
#include "ledger/proof/voucher.h"
#include "node/verify_data.h"
#include "tests/support/catch.h"
#include "tests/support/test_network.h"

using namespace sanquan;
using namespace sanquan::testing;

namespace {

constexpr const char* kEpochOwners[] = {"X-IA", "X-SA1", "X-PC1", "X-EX"};

class Governed {
  public:
    explicit Governed(TestNetwork& network) : network_(network) {}

    // The subject of the accepted operation.
    std::string act(const std::string& sender, const wire::Operation& operation) {
        const auto outcome = network_.submit(0, network_.sign(sender, operation));
        INFO((outcome ? std::string("ok") : to_string(outcome.error())));
        REQUIRE(outcome);
        last_ = outcome->height;
        const auto receipt = decode<wire::Receipt>(*outcome->receipt, 1U << 20U).value();
        INFO(receipt.ShortDebugString());
        REQUIRE(receipt.results(0).code() == 0);
        return receipt.results(0).subject();
    }

    // Proposed and voted by the leading group, whose quorum is two.
    void enact(wire::SubmitProposal proposal) {
        proposal.set_reference("proposal-" + std::to_string(++proposals_));
        proposal.set_reason("a test");
        proposal.set_voting_ends_ms(now_ms() + 600'000);
        wire::Operation operation;
        *operation.mutable_submit_proposal() = proposal;
        const std::string id = act("X-LG1", operation);
        for (const char* member : {"X-LG1", "X-LG2"}) {
            wire::Operation vote;
            vote.mutable_cast_vote()->set_proposal(id);
            vote.mutable_cast_vote()->set_approve(true);
            act(member, vote);
        }
    }

    void admit(std::size_t index, const std::string& organisation) {
        wire::SubmitProposal proposal;
        auto& admit = *proposal.mutable_admit_node();
        admit.set_name(network_.config(index).name);
        admit.set_organisation(organisation);
        *admit.mutable_tls_key() = registration(organisation, network_.tls_key(index));
        admit.set_address(network_.config(index).peer_listen.text());
        *admit.mutable_vote_key() =
            registration(organisation, key_of("vote-" + std::to_string(index)));
        enact(proposal);
    }

    void set_validators(const std::vector<std::string>& names) {
        wire::SubmitProposal proposal;
        *proposal.mutable_set_validators()->mutable_nodes() = {names.begin(), names.end()};
        enact(proposal);
    }

    void report_ready(std::size_t index, const std::string& organisation) {
        const auto status = network_.status(index);
        wire::Operation operation;
        auto& report = *operation.mutable_report_readiness();
        report.set_node(network_.config(index).name);
        report.set_height(status.height.value);
        report.set_state_root(status.state_root.bytes());
        act(organisation, operation);
    }

    wire::KeyRegistration registration(const std::string& organisation, const SigningKey& key) {
        wire::KeyRegistration registration;
        *registration.mutable_key() = to_wire(key.public_key());
        registration.set_possession(
            key.sign(possession_message(network_.genesis().chain, organisation, key.public_key())));
        return registration;
    }

    [[nodiscard]] Height last() const { return last_; }

  private:
    static std::uint64_t now_ms() {
        return static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(
                                              std::chrono::system_clock::now().time_since_epoch())
                                              .count());
    }
    TestNetwork& network_;
    int proposals_ = 0;
    Height last_;
};

bool in_epoch(TestNetwork& network, std::uint64_t epoch) {
    return wait_until([&] {
        for (std::size_t i = 0; i < 6; ++i) {
            if (network.is_running(i) && network.status(i).epoch != Epoch{epoch}) {
                return false;
            }
        }
        return true;
    });
}

}  // namespace

TEST_CASE("a node that genesis does not list takes a validator's place", "[node][network][epoch]") {
    TestNetwork network;
    network.start_validators();
    REQUIRE(network.start(TestNetwork::kAudit));
    Governed ledger(network);
    const std::size_t newcomer = network.add_node("newcomer");
    ledger.admit(newcomer, "X-PC2");
    REQUIRE(network.start(newcomer));
    REQUIRE(network.all_agree(ledger.last()));
    ledger.report_ready(newcomer, "X-PC2");
    for (std::size_t i = 0; i < 3; ++i) {
        ledger.report_ready(i, kEpochOwners[i]);
    }
    const auto before = network.submit(1, network.issue("X-EX", 7, "before"));
    REQUIRE(before);
    ledger.set_validators({"node-0", "node-1", "newcomer", "node-2"});
    REQUIRE(in_epoch(network, 1));

    // One that left and one that stays are gone: nothing is final without the newcomer's vote.
    network.stop(3);
    network.stop(2);
    const auto after =
        network.submit(newcomer, network.issue("X-EX", 7, "after"), node::WaitFor::kSealed);
    INFO((after ? std::string("ok") : to_string(after.error())));
    REQUIRE(after);
    REQUIRE(network.all_agree(after->height));
    for (const auto& outcome : {before, after}) {
        const auto voucher = network.node(0).service().prove_receipt(outcome->id);
        REQUIRE(voucher);
        const auto fact = verify_voucher(network.genesis().chain.id, *voucher);
        INFO((fact ? std::string("ok") : to_string(fact.error())));
        REQUIRE(fact);
        CHECK(fact->set_changes == (outcome->id == after->id ? 1 : 0));
    }

    SECTION("who was away comes back into the new epoch, whatever its part") {
        REQUIRE(network.start(2));
        REQUIRE(network.start(3));
        REQUIRE(in_epoch(network, 1));
        REQUIRE(network.all_agree(after->height));
        network.stop(0);
        REQUIRE(network.submit(2, network.issue("X-EX", 7, "without node-0")));
    }
    SECTION("a restart of all goes on in the new epoch, and the data is in order") {
        for (std::size_t i : {std::size_t{0}, std::size_t{1}, TestNetwork::kAudit, newcomer}) {
            network.stop(i);
        }
        const TemporaryDirectory scratch;
        const auto report = node::verify_data(network.config(0).data_dir, scratch.path() / "again");
        INFO((report ? std::string("ok") : to_string(report.error())));
        CHECK(report);
        for (std::size_t i : {std::size_t{0}, std::size_t{1}, newcomer}) {
            REQUIRE(network.start(i));
        }
        REQUIRE(network.submit(0, network.issue("X-EX", 7, "after the restart")));
    }
    // It knows the validators of genesis alone, so that the snapshots that it is offered prove nothing to it.
    SECTION("a validator that lost its disk comes back, whatever snapshots it is offered") {
        std::filesystem::remove_all(network.config(3).data_dir);
        network.config(3).catch_up.snapshot_blocks = 1;
        REQUIRE(network.start(3));
        REQUIRE(network.all_agree(after->height));
    }
    SECTION("a newcomer that lost its disk and joins again abstains first") {
        network.stop(newcomer);
        std::filesystem::remove_all(network.config(newcomer).data_dir);
        REQUIRE(network.start(newcomer));
        REQUIRE(wait_until([&] { return !network.status(newcomer).abstaining.empty(); }));
        REQUIRE(network.start(2));
        REQUIRE(wait_until([&] { return network.status(newcomer).abstaining.empty(); }));
        network.stop(2);
        REQUIRE(network.submit(0, network.issue("X-EX", 7, "with its vote again")));
    }
    SECTION("a new audit directory walks through both epochs") {
        network.stop(TestNetwork::kAudit);
        std::filesystem::remove_all(network.config(TestNetwork::kAudit).data_dir);
        REQUIRE(network.start(TestNetwork::kAudit));
        REQUIRE(network.all_agree(after->height));
    }
}

TEST_CASE("a node replaces its TLS key without leaving, and its vote key with the next epoch",
          "[node][network][epoch]") {
    TestNetwork network;
    network.start_validators();
    Governed ledger(network);
    const std::size_t spare = network.add_node("node-3");  // the same node with new keys
    wire::Operation next;
    next.mutable_add_node_key()->set_node("node-3");
    *next.mutable_add_node_key()->mutable_tls_key() =
        ledger.registration("X-EX", network.tls_key(spare));
    ledger.act("X-EX", next);
    wire::Operation vote_key;
    vote_key.mutable_replace_vote_key()->set_node("node-3");
    *vote_key.mutable_replace_vote_key()->mutable_vote_key() =
        ledger.registration("X-EX", key_of("vote-" + std::to_string(spare)));
    ledger.act("X-EX", vote_key);
    REQUIRE(network.all_agree(ledger.last()));
    network.stop(3);
    network.config(spare).peer_listen = network.config(3).peer_listen;
    network.config(spare).data_dir = network.config(3).data_dir;
    REQUIRE(network.start(spare));
    REQUIRE(network.all_agree(ledger.last()));

    wire::Operation revoke;
    revoke.mutable_revoke_node_key()->set_node("node-3");
    revoke.mutable_revoke_node_key()->set_tls_key(spki_hash(network.tls_key(3))->bytes());
    revoke.mutable_revoke_node_key()->set_reason("replaced");
    ledger.act("X-EX", revoke);
    ledger.report_ready(spare, "X-EX");
    for (std::size_t i = 0; i < 3; ++i) {
        ledger.report_ready(i, kEpochOwners[i]);
    }
    ledger.set_validators({"node-0", "node-1", "node-2", "node-3"});
    REQUIRE(in_epoch(network, 1));
    network.stop(2);  // now the new vote key is needed
    REQUIRE(network.submit(0, network.issue("X-EX", 7, "with the new key")));
}
