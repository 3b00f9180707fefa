// Goal: neither a leader nor the mere distance to the others makes a node hold blocks that it cannot execute; a leader whose
// proposal does not fit buys one look at it, and a question for a proposal nothing while its answers are not read. Method:
// a runner that follows, over a real executor's stores; the test speaks with the validators' keys, and asks the runner for
// blocks to see which it keeps.
#include "node/runtime/effects_runner.h"

#include <condition_variable>
#include <future>
#include <mutex>
#include <thread>

#include "consensus/leader_schedule.h"
#include "ledger/crypto/random.h"
#include "ledger/model/genesis.h"
#include "tests/support/catch.h"
#include "tests/support/free_port.h"
#include "tests/support/virtual_disk.h"
#include "tests/unit/node/executor_bench.h"

namespace sanquan::testing {
namespace {

constexpr auto kDeadline = std::chrono::seconds(20);
constexpr std::uint16_t kRunnerValidators = 4;
constexpr Height kFar{1'000};

struct NoEvents : node::PeerEvents {
    void on_connected(const node::PeerInfo&) override {}
    void on_disconnected(const node::PeerInfo&) override {}
    bool on_frame(const node::PeerInfo&, Bytes) override { return true; }
};

node::PeerNetworkOptions options_of(const std::string& name) {
    const SigningKey key = key_of(name);
    node::PeerNetworkOptions options;
    options.name = name;
    options.certificate_pem = make_self_signed_certificate(key, name, 0, 4'000'000'000).value();
    options.key = tls_key_of(key).value();
    return options;
}

// A validator that reads nothing after the first frame, until the end.
class MutePeer final : private NoEvents {
  public:
    explicit MutePeer(node::PinnedPeer other) {
        auto options = options_of("mute");
        options.follower = true;  // dials at once
        options.peers = {std::move(other)};
        network_ = node::PeerNetwork::make(std::move(options), *this).value();
        network_->start();
    }
    ~MutePeer() override {
        end_.set_value();
        network_->stop();
    }
    MutePeer(const MutePeer&) = delete;
    MutePeer& operator=(const MutePeer&) = delete;

  private:
    bool on_frame(const node::PeerInfo&, Bytes) override {
        ended_.wait();
        return true;
    }
    std::promise<void> end_;
    std::shared_future<void> ended_ = end_.get_future();
    std::unique_ptr<node::PeerNetwork> network_;
};

// A listed node without a seat, which tells when it is asked for a block.
class AuditPeer final : private NoEvents {
  public:
    explicit AuditPeer(node::PinnedPeer other) {
        auto options = options_of("audit");
        options.follower = true;
        options.peers = {std::move(other)};
        network_ = node::PeerNetwork::make(std::move(options), *this).value();
        network_->start();
    }
    [[nodiscard]] bool is_asked_for(const BlockDigest& digest) {
        std::unique_lock lock(mutex_);
        return changed_.wait_for(lock, kDeadline, [&] { return asked_.contains(digest); });
    }

  private:
    bool on_frame(const node::PeerInfo&, Bytes body) override {
        const auto message = node::decode_peer_message(body).value();
        if (const auto* fetch = std::get_if<node::FetchBlockMessage>(&message)) {
            const std::lock_guard lock(mutex_);
            asked_.insert(fetch->digest);
            changed_.notify_all();
        }
        return true;
    }
    std::mutex mutex_;
    std::condition_variable changed_;
    std::set<BlockDigest> asked_;
    std::unique_ptr<node::PeerNetwork> network_;  // last, so that it stops first
};

class RunnerBench : public ExecutorBench {
  public:
    explicit RunnerBench(node::VoteRecorder* recorder = nullptr) {
        verifier.set_validators(genesis_validators(genesis));
        auto options = options_of("node");
        options.listen = address_;
        options.peers = {{"mute", spki_hash(key_of("mute")).value(), {}, /*validator=*/true},
                         {"audit", spki_hash(key_of("audit")).value(), {}}};
        network_ = node::PeerNetwork::make(std::move(options), events_).value();
        runner_ = std::make_unique<node::EffectsRunner>(node::RunnerParts{
            genesis.chain, nullptr, recorder, verifier, *executor, *blocks, pool, *network_,
            std::chrono::milliseconds(10), std::chrono::milliseconds(kDriftMs),
            [this] { return now; }, std::nullopt,
            [this](const node::PeerInfo&, const BlockDigest& digest) {
                const std::lock_guard lock(mutex_);
                not_kept_.insert(digest);
                changed_.notify_all();
            },
            [](const Error&) { SANQUAN_ASSERT(false); }});
        SANQUAN_ASSERT(runner_->start({}).has_value());
        peer_.number = node::PeerNumber{1'000};
        peer_.name = "node-2";
        peer_.pinned = true;
        peer_.validator = true;
        runner_->input().on_connected(peer_);
    }
    ~RunnerBench() { runner_->stop(); }

    // Lets it connect; from now on the test speaks for it.
    [[nodiscard]] std::unique_ptr<MutePeer> connect_mute_peer() {
        network_->start();
        auto mute = std::make_unique<MutePeer>(
            node::PinnedPeer{"node", spki_hash(key_of("node")).value(), address_});
        const auto end = std::chrono::steady_clock::now() + kDeadline;
        while (network_->connected().empty()) {
            SANQUAN_ASSERT(std::chrono::steady_clock::now() < end);
            std::this_thread::yield();
        }
        peer_ = network_->connected().front();
        runner_->input().on_connected(peer_);
        return mute;
    }
    [[nodiscard]] std::unique_ptr<AuditPeer> connect_audit_peer() {
        network_->start();
        return std::make_unique<AuditPeer>(
            node::PinnedPeer{"node", spki_hash(key_of("node")).value(), address_});
    }
    [[nodiscard]] const node::PeerNetwork& network() const { return *network_; }
    [[nodiscard]] const node::PeerInfo& peer() const { return peer_; }

    // A block of the next view's leader, at `height`, on a parent that nobody knows.
    [[nodiscard]] node::SharedBlock block_at(Height height,
                                             const std::vector<Bytes>& transactions = {}) const {
        Block block;
        block.header = tip->header;
        block.header.height = height;
        block.header.parent = BlockDigest::from_bytes(random_bytes(32)).value();
        block.header.proposer = consensus::leader_of(Epoch{}, tip->header.view, kRunnerValidators);
        block.header.transactions_root = node::transactions_root(genesis.chain.hash, transactions);
        block.header_bytes = encode_header(block.header);
        block.digest = block_digest(genesis.chain, block.header_bytes);
        block.raw = encode_block(block.header_bytes, transactions);
        return std::make_shared<const Block>(std::move(block));
    }

    void propose(const Block& block, const consensus::Proposal& proposal) {
        const auto leader = key_of("vote-" + std::to_string(proposal.leader.value));
        say({consensus::SignedProposal{proposal,
                                       leader.sign(node::signed_bytes(genesis.chain, proposal))},
             block.raw});
    }
    void notarize(const Block& block) {
        consensus::Certificate certificate;
        certificate.subject = {Epoch{}, block.header.view, consensus::VoteKind::kNotarize,
                               block.digest};
        for (std::uint16_t i = 0; i + 1 < kRunnerValidators; ++i) {
            certificate.signatures.emplace_back(
                ReplicaIndex{i}, key_of("vote-" + std::to_string(i))
                                     .sign(node::signed_bytes(genesis.chain, certificate.subject)));
        }
        say({certificate, {}});
    }
    void ask_for_proposal(View view) { say({consensus::FetchProposal{Epoch{}, view}, {}}); }
    // Answers the question for a block that is certified.
    void deliver(const Block& block) {
        runner_->input().on_block(peer_, {block.digest, block.raw});
        settle();
    }

    [[nodiscard]] bool is_kept(const BlockDigest& digest) {
        runner_->input().on_fetch_block(peer_, digest);
        settle();
        const std::lock_guard lock(mutex_);
        return !not_kept_.contains(digest);
    }
    [[nodiscard]] auto evidence() const { return runner_->evidence().entries(); }
    [[nodiscard]] node::EffectsRunner::Snapshot snapshot() const { return runner_->snapshot(); }

  private:
    void say(node::ConsensusMessage message) {
        const std::size_t bytes = message.block.size();
        SANQUAN_ASSERT(runner_->input().on_message(peer_, std::move(message), bytes));
        settle();
    }
    // Until all that was said is done: the runner's events follow the tasks that brought them.
    void settle() {
        for (int i = 0; i < 3; ++i) {
            const auto unknown = BlockDigest::from_bytes(random_bytes(32)).value();
            runner_->input().on_fetch_block(peer_, unknown);
            std::unique_lock lock(mutex_);
            SANQUAN_ASSERT(
                changed_.wait_for(lock, kDeadline, [&] { return not_kept_.contains(unknown); }));
        }
    }

    const node::Endpoint address_{"127.0.0.1", free_port()};
    NoEvents events_;
    std::unique_ptr<node::PeerNetwork> network_;
    std::mutex mutex_;
    std::condition_variable changed_;
    std::set<BlockDigest> not_kept_;  // that were asked for
    node::PeerInfo peer_;
    std::unique_ptr<node::EffectsRunner> runner_;
};

}  // namespace

TEST_CASE("a node keeps no block far above its head, proposed or certified", "[node][runner]") {
    RunnerBench bench;
    const bool is_far = GENERATE(false, true);
    const auto block = bench.block_at(is_far ? kFar : Height{3});
    SECTION("proposed") {
        bench.propose(*block, proposal_of(block->header, block->digest));
        CHECK(bench.is_kept(block->digest) == !is_far);
    }
    SECTION("certified") {
        bench.notarize(*block);
        bench.deliver(*block);
        CHECK(bench.is_kept(block->digest) == !is_far);
    }
}

// Else its leader could send it for ever, each time for a signature check and a look at a whole block.
TEST_CASE("a proposal far above the head counts as its view's", "[node][runner]") {
    RunnerBench bench;
    const auto first = bench.block_at(kFar);
    const auto second = bench.block_at(kFar.next());
    bench.propose(*first, proposal_of(first->header, first->digest));
    CHECK(bench.evidence().empty());
    bench.propose(*second, proposal_of(second->header, second->digest));
    REQUIRE(bench.evidence().size() == 1);
    CHECK(bench.evidence().front().count == 1);
    CHECK(bench.evidence().front().kind == "two_proposals");
}

TEST_CASE("nothing more is heard of who sends a proposal that its block contradicts",
          "[node][runner]") {
    RunnerBench bench;
    const auto block = bench.block_at(Height{3});
    const auto good = proposal_of(block->header, block->digest);
    consensus::Proposal lie = good;
    lie.height = Height{4};
    const bool lies = GENERATE(false, true);
    if (lies) {
        bench.propose(*block, lie);
    }
    bench.propose(*block, good);
    CHECK(bench.is_kept(block->digest) == !lies);
}

TEST_CASE("no block is made ready for who does not read", "[node][runner]") {
    RunnerBench bench;
    const auto mute = bench.connect_mute_peer();
    const auto block = bench.block_at(Height{3}, std::vector<Bytes>(3, random_bytes(1U << 20U)));
    bench.propose(*block, proposal_of(block->header, block->digest));
    const auto ask_until = [&](const std::function<bool()>& reached,
                               std::chrono::milliseconds deadline) {
        const auto end = std::chrono::steady_clock::now() + deadline;
        while (!reached() && std::chrono::steady_clock::now() < end) {
            bench.ask_for_proposal(block->header.view);
        }
        return reached();
    };
    const auto is_full = [&] {
        return !bench.network().has_room(bench.peer().number, node::Lane::kConsensus);
    };
    REQUIRE(ask_until(is_full, kDeadline));
    REQUIRE(bench.network().connected().size() == 1);
    const auto has_dropped = [&] { return bench.network().counters().frames_dropped > 0; };
    CHECK_FALSE(ask_until(has_dropped, std::chrono::milliseconds(500)));
}

TEST_CASE("a block that no validator delivers is asked of an audit node", "[node][runner]") {
    RunnerBench bench;
    const auto audit = bench.connect_audit_peer();
    const auto block = bench.block_at(Height{3});
    bench.notarize(*block);
    CHECK(audit->is_asked_for(block->digest));
}

TEST_CASE("a halted node stays halted until its operator clears the mark", "[node][runner]") {
    tests::VirtualDisk disk;
    REQUIRE(VoteLog::create(disk, "/votes"));
    const auto is_halted_after = [&](int notarizations) {
        const auto recorder = node::VoteRecorder::open(disk, "/votes", Chain{}).value();
        RunnerBench bench(recorder.get());
        for (int i = 0; i < notarizations; ++i) {
            bench.notarize(*bench.block_at(Height{3}));
        }
        return bench.snapshot().replica.halted;
    };
    CHECK_FALSE(is_halted_after(1));
    CHECK(is_halted_after(2));
    CHECK(is_halted_after(1));
    REQUIRE(disk.remove_file("/votes/HALTED"));
    CHECK_FALSE(is_halted_after(1));
}

}  // namespace sanquan::testing
