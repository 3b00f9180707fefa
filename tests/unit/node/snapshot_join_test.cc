// Goal: a node that begins with a snapshot ends where the others are, whoever of them lies, is silent or has nothing, and
// wherever it was stopped. Method: the stores of a real executor are served by functions in place of connections; what
// comes of it is opened, and executes the same next block.
#include "node/catchup/snapshot_join.h"

#include <unistd.h>

#include <atomic>
#include <condition_variable>
#include <filesystem>
#include <future>

#include "contracts/genesis_state.h"
#include "ledger/base/limits.h"
#include "node/catchup/snapshot_server.h"
#include "tests/support/catch.h"
#include "tests/unit/contracts/signed_transaction.h"
#include "tests/unit/node/executor_bench.h"

namespace sanquan::testing {
namespace {

using node::PeerInfo;
using node::PeerMessage;
using node::SnapshotJoin;

constexpr auto kPatience = std::chrono::seconds(30);
constexpr std::uint64_t kHour = 3'600'000;
constexpr int kReferencesPerBlock = 25;

// A chain of which the first blocks are older than any transaction can be.
struct Source : ExecutorBench {
    Source() {
        commit(tip);
        grow(80);  // more than one answer brings beyond the window
        now.value += 2 * kHour;
        grow(90);
    }

    void grow(int blocks_more) {
        for (int i = 0; i < blocks_more; ++i) {
            now.value += 100;
            finalize(money(), View{executor->head()->height().value + 1});
        }
    }
    Bytes money() {
        std::vector<wire::Operation> operations;
        for (int i = 0; i < kReferencesPerBlock; ++i) {
            operations.push_back(issue("X-OW", 5, "reference-" + std::to_string(++references)));
        }
        wire::TransactionBody body = body_of(genesis, "X-BANK", operations);
        body.set_valid_until_ms(now.value + 60'000);
        last = sign(genesis, body, {"X-BANK"});
        return last;
    }

    int references = 0;
    Bytes last;
    node::RangeServer ranges{genesis.chain, *blocks};
    node::SnapshotServer snapshots{*blocks, *state, ranges};
};

// Changes a true answer, or takes it away.
using Habit = std::function<std::optional<PeerMessage>(PeerMessage)>;
std::optional<PeerMessage> honest(PeerMessage answer) { return answer; }

// The node that joins, its directory, and peers that answer at once.
class Joiner {
  public:
    Joiner(Source& source, std::vector<Habit> habits)
        : source_(source),
          habits_(std::move(habits)),
          questions_(habits_.size()),
          verifier_(source.genesis.chain, 1'000) {
        std::string name =
            (std::filesystem::temp_directory_path() / "sanquan-join-XXXXXX").string();
        REQUIRE(::mkdtemp(name.data()) != nullptr);
        directory_ = name;
        verifier_.set_validators(genesis_validators(source.genesis));
    }
    ~Joiner() {
        join_.reset();
        std::filesystem::remove_all(directory_);
    }
    Joiner(const Joiner&) = delete;
    Joiner& operator=(const Joiner&) = delete;

    // Runs until the snapshot is complete, or until `questions` were asked; whether it is complete.
    bool run(std::size_t questions = SIZE_MAX) {
        complete_ = false;
        left_ = questions;
        join_ = std::make_unique<SnapshotJoin>(node::SnapshotJoinParts{
            {posix_env(), directory_, source_.genesis.chain, source_.genesis.bytes, verifier_,
             limits::kValidityWindowMsMax},
            10,
            [this] { return head_.load(); },
            [this] { return connected(); },
            [this](node::PeerNumber peer, const node::SharedFrame& frame) {
                return answer(peer, *frame);
            },
            [this](bool held) {
                const std::lock_guard lock(mutex_);
                is_held_ = held;
                was_held_ = was_held_ || held;
                was_released_ = was_released_ || !held;
                changed_.notify_all();
            },
            [this] {
                const std::lock_guard lock(mutex_);
                complete_ = true;
                changed_.notify_all();
            },
            validators_min_});
        join_->start();
        std::unique_lock lock(mutex_);
        REQUIRE(changed_.wait_for(lock, kPatience, [this] {
            return complete_ || left_ == 0 || (was_held_ && !is_held_ && !outlasts_release_);
        }));
        lock.unlock();
        join_->stop();
        return complete_;
    }

    [[nodiscard]] std::size_t questions(std::size_t peer) const { return questions_[peer]; }
    [[nodiscard]] const std::string& directory() const { return directory_; }
    [[nodiscard]] node::Verifier& verifier() { return verifier_; }
    [[nodiscard]] bool was_released() const { return was_released_; }
    void set_head(Height head) { head_ = head; }
    // When the next run begins, only a node is connected whose key is not known here.
    void meet_stranger_first() { has_stranger_ = true; }
    // The first peer stays alone long enough to be asked and to answer. A quorum takes two peers.
    void meet_one_first() {
        looks_alone_ = 4;
        validators_min_ = 2;
    }
    // The run goes on after catch-up is released, as when no peer has the first block.
    void outlast_release() { outlasts_release_ = true; }

  private:
    [[nodiscard]] std::vector<PeerInfo> connected() {
        if (looks_alone_ > 0) {
            --looks_alone_;
            join_->on_connected(peers().front());  // causes the next look
            return {peers().front()};
        }
        if (!has_stranger_.exchange(false)) {
            return peers();
        }
        PeerInfo stranger;
        stranger.number = node::PeerNumber{99};
        stranger.is_unlisted_server = true;
        return {stranger};
    }
    [[nodiscard]] std::vector<PeerInfo> peers() const {
        std::vector<PeerInfo> found;
        for (std::size_t i = 0; i < habits_.size(); ++i) {
            PeerInfo& info = found.emplace_back();
            info.number = node::PeerNumber{static_cast<std::uint32_t>(i + 1)};
            info.name = "peer " + std::to_string(i);
            info.key.octets[0] = static_cast<std::uint8_t>(i + 1);
            info.pinned = true;
            info.validator = true;
        }
        return found;
    }

    bool answer(node::PeerNumber number, ByteView frame) {
        {
            const std::lock_guard lock(mutex_);
            if (left_ == 0) {
                return false;
            }
            --left_;
            changed_.notify_all();
        }
        const std::size_t index = number.value - 1;
        ++questions_[index];
        const PeerMessage question = node::decode_peer_message(frame.substr(4)).value();
        PeerMessage truth;
        if (const auto* snapshot = std::get_if<node::FetchSnapshotMessage>(&question)) {
            if (snapshot->first_twig > 0) {
                return false;  // never asked: the sample's outline fits one answer, and a short part is refused
            }
            truth = source_.snapshots.answer(*snapshot, SpkiHash{});
        } else if (const auto* chunk = std::get_if<node::FetchChunkMessage>(&question)) {
            truth = source_.snapshots.answer(*chunk, SpkiHash{});
        } else {
            truth = source_.ranges.answer(std::get<node::FetchPastMessage>(question));
        }
        if (auto told = habits_[index](std::move(truth))) {
            const auto sent = node::encode_peer_message(*told);
            join_->on_answer(peers()[index],
                             node::decode_peer_message(ByteView(*sent).substr(4)).value(),
                             sent->size());
        }
        return true;
    }

    Source& source_;
    const std::vector<Habit> habits_;
    std::vector<std::size_t> questions_;
    node::Verifier verifier_;
    std::string directory_;
    std::unique_ptr<SnapshotJoin> join_;
    std::atomic<Height> head_{Height{}};
    std::atomic<bool> has_stranger_{false};
    int looks_alone_ = 0;
    std::size_t validators_min_ = 0;
    bool outlasts_release_ = false;
    std::mutex mutex_;  // guards what follows
    std::condition_variable changed_;
    std::size_t left_ = 0;
    bool complete_ = false;
    bool is_held_ = false;
    bool was_held_ = false;
    bool was_released_ = false;
};

// Opens what the joiner has as its node does, and compares it with the source, before and after one more block.
void check_joined(Source& source, Joiner& joiner) {
    REQUIRE(node::install_snapshot(posix_env(), joiner.directory()));
    CHECK_FALSE(node::has_snapshot(posix_env(), joiner.directory()));
    StateOptions options;
    options.hash = source.genesis.chain.hash;
    auto state = StateStore::open(posix_env(), joiner.directory() + "/state", options);
    INFO((state ? "" : to_string(state.error())));
    REQUIRE(state.has_value());
    auto blocks = BlockStore::open(open_leveldb(joiner.directory() + "/blocks").value(),
                                   source.genesis.chain.hash);
    REQUIRE(blocks.has_value());
    CHECK((*blocks)->verify());
    CHECK((*blocks)->first_height() > Height{1});
    CHECK((*blocks)->block(Height{1}).error().code == Code::kHistoryPruned);
    CHECK((*blocks)->block(Height{0}) == source.genesis.bytes);

    node::TxPool pool{{}};
    node::Executor executor(
        node::ExecutorParts{source.genesis.chain,
                            **state,
                            **blocks,
                            pool,
                            source.workers,
                            [&](const PublicKey& key, ByteView message, ByteView signature) {
                                return joiner.verifier().check(key, message, signature);
                            },
                            {},
                            std::chrono::seconds(1),
                            [&] { return source.now; }},
        node::ExecutorEvents{[](const auto&) {}, [](const auto&) {},
                             [](const Error&, const auto&) {}, [](const Error&) {}});
    const Status recovered = executor.recover({source.genesis.bytes, genesis_header(source.genesis),
                                               contracts::genesis_state(source.genesis).value()});
    INFO((recovered ? "" : to_string(recovered.error())));
    REQUIRE(recovered);
    const Height begun = executor.head()->height();
    CHECK(begun.next() == source.executor->head()->height());
    // The last transaction before the snapshot cannot be executed again.
    const auto known = decode_transaction(
        decode_block((*blocks)->block(begun).value(), source.genesis.chain)->transactions.front(),
        source.genesis.chain);
    CHECK((*blocks)->find_transaction(known->id)->height == begun);
    CHECK((*blocks)->receipts(begun).error().code == Code::kHistoryPruned);

    source.grow(3);
    executor.start();
    while (executor.head()->height() < source.executor->head()->height()) {
        const Height next = executor.head()->height().next();
        auto block = decode_block(source.blocks->block(next).value(), source.genesis.chain);
        std::promise<Status> done;
        executor.append_certified({std::make_shared<const Block>(std::move(*block))},
                                  source.blocks->certificate(next).value(),
                                  [&](Status status) { done.set_value(std::move(status)); });
        const Status status = done.get_future().get();
        INFO((status ? "" : to_string(status.error())));
        REQUIRE(status);
    }
    CHECK(executor.head()->state->root() == source.executor->head()->state->root());
    CHECK(executor.head()->history.root() == source.executor->head()->history.root());
    executor.stop();
}

TEST_CASE("a node joins by snapshot although some peers lie, are silent or lack it",
          "[node][snapshot]") {
    Source source;
    const auto lies_in_chunks = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* chunk = std::get_if<node::ChunkMessage>(&answer)) {
            chunk->chunk.leaves.back().back() ^= 1;
        }
        return answer;
    };
    const auto lies_in_blocks = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* past = std::get_if<node::PastMessage>(&answer)) {
            past->history.back() ^= 1;
        }
        return answer;
    };
    const auto lies_in_outline = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* snapshot = std::get_if<node::SnapshotMessage>(&answer)) {
            snapshot->entries += 1;
        }
        return answer;
    };
    const auto lacks_chunks = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* chunk = std::get_if<node::ChunkMessage>(&answer)) {
            chunk->chunk.leaves.clear();
        }
        return answer;
    };
    Joiner joiner(source, {lies_in_chunks, lies_in_blocks, lies_in_outline, lacks_chunks, honest});
    REQUIRE(joiner.run());
    check_joined(source, joiner);
}

TEST_CASE("a stopped node goes on with the snapshot that it was fetching", "[node][snapshot]") {
    Source source;
    Joiner joiner(source, {honest, honest});
    int runs = 1;
    for (std::size_t questions = 1; !joiner.run(questions); ++questions) {
        ++runs;
        // What is half here is no ledger yet.
        REQUIRE(node::install_snapshot(posix_env(), joiner.directory()));
        REQUIRE_FALSE(std::filesystem::exists(joiner.directory() + "/state"));
    }
    CHECK(runs > 2);
    check_joined(source, joiner);
}

TEST_CASE("a node that a stranger answers first still takes the snapshot of the others",
          "[node][snapshot]") {
    Source source;
    Joiner joiner(source, {honest, honest});
    joiner.meet_stranger_first();
    REQUIRE(joiner.run());
    check_joined(source, joiner);
}

TEST_CASE("a peer without a snapshot does not decide for the others", "[node][snapshot]") {
    Source source;
    const Habit empty = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* chunk = std::get_if<node::ChunkMessage>(&answer)) {
            chunk->chunk.leaves.clear();
        } else if (std::holds_alternative<node::SnapshotMessage>(answer)) {
            answer = node::SnapshotMessage{};
        }
        return answer;
    };
    Joiner late(source, {empty, honest});
    late.meet_one_first();
    CHECK(late.run());
    CHECK_FALSE(late.was_released());

    Joiner founder(source, {empty, empty});
    founder.meet_one_first();
    CHECK_FALSE(founder.run());
    CHECK(founder.questions(1) > 0);

    int answers = 0;
    Joiner patient(source, {[&](PeerMessage answer) {
                       return ++answers == 1 ? empty(std::move(answer)) : honest(std::move(answer));
                   }});
    patient.outlast_release();
    CHECK(patient.run());
}

TEST_CASE("a node whose peers cannot complete a snapshot executes the blocks", "[node][snapshot]") {
    Source source;
    const auto offers_alone = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* chunk = std::get_if<node::ChunkMessage>(&answer)) {
            chunk->chunk.leaves.clear();
        }
        return answer;
    };
    Joiner joiner(source, {offers_alone});
    CHECK_FALSE(joiner.run());
    CHECK_FALSE(node::has_snapshot(posix_env(), joiner.directory()));
}

TEST_CASE("a node whose peer cuts its outline short takes the snapshot of another one",
          "[node][snapshot]") {
    Source source;
    const auto leaves = [](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* snapshot = std::get_if<node::SnapshotMessage>(&answer)) {
            StateOutline outline = node::outline_of(*snapshot);
            SANQUAN_ASSERT(append_twigs(snapshot->twigs, outline).has_value());
            SANQUAN_ASSERT(outline.twigs.size() > 1);
            snapshot->twigs = encode_twigs(outline, 0, 1);
        }
        return answer;
    };
    Joiner joiner(source, {leaves, honest});
    REQUIRE(joiner.run());
    check_joined(source, joiner);
}

// Its votes stand on them: the replica forgot what it voted below.
TEST_CASE("a node gives up no blocks of its own for a snapshot", "[node][snapshot]") {
    Source source;
    SECTION("that it could begin") {
        Joiner joiner(source, {honest});
        joiner.set_head(Height{1});
        CHECK_FALSE(joiner.run());
        CHECK(joiner.questions(0) == 0);
    }
    SECTION("that it has begun") {
        Joiner* running = nullptr;
        const Height head = source.executor->head()->height();
        Joiner joiner(source, {[&](PeerMessage answer) -> std::optional<PeerMessage> {
                          if (std::holds_alternative<node::ChunkMessage>(answer)) {
                              running->set_head(head);
                          }
                          return answer;
                      }});
        running = &joiner;
        CHECK_FALSE(joiner.run());
        CHECK_FALSE(node::has_snapshot(posix_env(), joiner.directory()));
    }
}

TEST_CASE("the keys of another epoch finalize no snapshot", "[node][snapshot]") {
    Source source;
    ValidatorSet other = genesis_validators(source.genesis);
    other.epoch = Epoch{1};
    const auto finalizes_again = [&](PeerMessage answer) -> std::optional<PeerMessage> {
        if (auto* snapshot = std::get_if<node::SnapshotMessage>(&answer)) {
            consensus::Certificate& certificate = *snapshot->finalization;
            certificate.subject.epoch = other.epoch;
            for (auto& [index, signature] : certificate.signatures) {
                signature =
                    key_of("vote-" + std::to_string(index.value))
                        .sign(node::signed_bytes(source.genesis.chain, certificate.subject));
            }
        }
        return answer;
    };
    Joiner joiner(source, {finalizes_again});
    joiner.verifier().set_validators(other);
    CHECK_FALSE(joiner.run());
}

TEST_CASE("who stays silent is not asked any more", "[node][snapshot]") {
    node::OpenQuestions questions;
    PeerInfo silent;
    silent.number = node::PeerNumber{1};
    silent.pinned = true;
    const std::vector<PeerInfo> peers{silent};
    auto now = node::OpenQuestions::Clock::now();
    const auto ask = [&](std::uint64_t height) {
        const node::FetchChunkMessage question{Height{height}, 0};
        REQUIRE(questions.next_peer(peers));
        questions.asked(silent, question, now);
        return question;
    };
    const auto stay_silent = [&](std::uint32_t times) {
        for (std::uint32_t i = 0; i < times; ++i) {
            ask(i);
            now += node::OpenQuestions::kAnswerLimit + std::chrono::seconds(1);
            questions.drop_late(peers, now);
        }
    };
    stay_silent(node::OpenQuestions::kSilentMax - 1);
    CHECK(questions.answered(silent.number, ask(100)));  // slow, not silent
    stay_silent(node::OpenQuestions::kSilentMax - 1);
    CHECK(questions.has_peer(peers));
    stay_silent(1);
    CHECK_FALSE(questions.has_peer(peers));
    questions.begin_anew();
    CHECK_FALSE(questions.has_peer(peers));
}

// What the peers with these keys are told at `now`.
struct Asked {
    Source& source;
    node::SnapshotServer::Clock::time_point now = node::SnapshotServer::Clock::now();

    static SpkiHash key(std::uint8_t peer) {
        SpkiHash made;
        made.octets[0] = peer;
        return made;
    }
    Height newest(std::uint8_t peer) const {
        const node::FetchSnapshotMessage question{Height{10}, 0};
        return source.snapshots.answer(question, key(peer), now).height;
    }
    bool has_chunk(std::uint8_t peer, Height height) const {
        const node::FetchChunkMessage question{height, 0};
        return !source.snapshots.answer(question, key(peer), now).chunk.leaves.empty();
    }
};

TEST_CASE("a node keeps two snapshots while they are fetched", "[node][snapshot]") {
    Source source;
    Asked asked{source};
    const Height first = asked.newest(1);
    CHECK(first.next() == source.executor->head()->height());
    source.grow(1);
    const Height second = asked.newest(2);
    CHECK(second == first.next());
    source.grow(1);
    CHECK(asked.newest(3) == second);
    CHECK(asked.has_chunk(1, first));
    CHECK_FALSE(asked.has_chunk(3, second.next()));
    asked.now += node::SnapshotServer::kUnusedLimit + std::chrono::seconds(1);
    CHECK(asked.newest(1) == second.next());
    // One that was given up is made again from the log.
    CHECK(asked.has_chunk(1, first));
    const node::FetchSnapshotMessage ahead{source.executor->head()->height(), 0};
    CHECK(source.snapshots.answer(ahead, Asked::key(1), asked.now).headers.empty());
}

TEST_CASE("one peer has one place for a snapshot", "[node][snapshot]") {
    Source source;
    const Asked asked{source};
    const Height first = asked.newest(1);
    source.grow(1);
    CHECK(asked.newest(1) == first);
    // It may choose what another node offered it.
    CHECK(asked.has_chunk(1, first.next()));
    CHECK_FALSE(asked.has_chunk(1, first));
    CHECK(asked.has_chunk(2, first));
}

}  // namespace
}  // namespace sanquan::testing
