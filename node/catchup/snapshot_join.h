// How a new node begins with a snapshot instead of executing every block (D13).
//
//   ask all for a snapshot far enough ahead -> its outline from one peer -> entries and the last blocks from several
//   -> the node is opened anew on them
//
// Trusts nobody: what is asked for is named by a certified header, and every answer is judged alone, so that whoever lies
// or has nothing is asked no more. When nobody is left the node goes on as it would without. On a strand of its own.
#pragma once

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <set>

#include "node/base/inbox.h"
#include "node/base/strand.h"
#include "node/catchup/open_questions.h"
#include "node/catchup/snapshot_stage.h"

namespace sanquan::node {

struct SnapshotJoinParts {
    StageParts stage;
    std::uint64_t blocks_min = 0;  // that a snapshot must lie ahead
    std::function<Height()> head;  // of this node
    std::function<std::vector<PeerInfo>()> connected;
    std::function<bool(PeerNumber, const SharedFrame&)> send;
    std::function<void(bool)> hold_catch_up;
    std::function<void()> on_complete;  // the node is to be opened anew
    std::size_t validators_min = 0;     // that make a quorum together with this node
};

class SnapshotJoin {
  public:
    explicit SnapshotJoin(SnapshotJoinParts parts);
    ~SnapshotJoin();
    SnapshotJoin(const SnapshotJoin&) = delete;
    SnapshotJoin& operator=(const SnapshotJoin&) = delete;

    // Goes on with what an earlier run fetched, or waits for peers.
    void start();
    void stop();

    // From the network thread, before catch-up learns of the peer.
    void on_connected(const PeerInfo& peer);
    // An answer to a question of ours; others are dropped. `bytes` is the frame's size.
    void on_answer(const PeerInfo& peer, PeerMessage message, std::size_t bytes);

  private:
    using Clock = Strand::Clock;
    // The newest snapshot that was offered, and its outline while that is on its way.
    struct Choice {
        PeerInfo from;
        SnapshotMessage front;
        StateOutline outline;
        bool is_final = false;  // all have answered
        bool is_asked = false;  // for its next twigs
    };
    struct HeldChunk {
        SpkiHash from;
        StateChunk chunk;
    };

    Clock::time_point after_batch();
    void resume();
    // Whether too few peers are connected to speak for the ledger, and more may still come.
    bool awaits_peers(const std::vector<PeerInfo>& peers, Clock::time_point now);
    void ask(const std::vector<PeerInfo>& peers, Clock::time_point now);
    // Asks every peer for a snapshot; when all have answered goes on with the newest, if it is worth while.
    void search(const std::vector<PeerInfo>& peers, Clock::time_point now);
    void ask_for_outline(Clock::time_point now);
    [[nodiscard]] std::vector<SnapshotQuestion> wanted();
    bool send(const PeerInfo& peer, const SnapshotQuestion& question, Clock::time_point now);

    void take(const PeerInfo& peer, SnapshotMessage message);
    void compare(const PeerInfo& peer, SnapshotMessage message);
    void add_page(SnapshotMessage message);
    void take(const PeerInfo& peer, ChunkMessage message);
    void take(const PeerInfo& peer, const PastMessage& message);
    // The peer's answer did not hold, or this node's disk failed.
    void refuse(const SpkiHash& peer, const Error& error);
    void hold(bool is_held);
    void complete();
    void give_up(const Error& error);
    void forget_snapshot(std::string_view why);
    void log_progress(Clock::time_point now);

    const SnapshotJoinParts parts_;
    const FetchSnapshotMessage search_;
    Strand strand_{"snapshot"};
    Inboxes inboxes_;
    OpenQuestions questions_;
    std::map<SpkiHash, std::set<PeerNumber>>
        searched_;  // who was asked for a snapshot, by connection
    std::optional<Choice> choice_;
    std::unique_ptr<SnapshotStage> stage_;
    std::map<std::uint64_t, HeldChunk> held_;  // by first position, until its turn comes
    int forgotten_ = 0;                        // snapshots that nobody could complete
    Clock::time_point logged_;
    std::optional<Clock::time_point> missing_since_;  // a listed peer, while others are connected
    std::optional<Clock::time_point> met_at_;         // the first peer, or the latest new validator
    Clock::time_point searched_at_;
    std::set<SpkiHash> met_;  // validators; only the network thread uses it
    std::atomic<bool> lacks_quorum_{true};
    bool is_held_ = false;
    bool is_over_ = false;
};

}  // namespace sanquan::node
