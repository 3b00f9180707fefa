// Replica::Core: the state of a replica and its rules, one .cc file per concern.
//
//   replica.cc        events in, effects out; the order in which rules are tried
//   certificates.cc   certificates accepted, views entered, finality
//   votes.cc          votes received: slots, quorums, evidence
//   voting.cc         own votes: the notarize, nullify and finalize rules
//   proposing.cc      the leader
//   commit.cc         finalized chains handed over in order
//   answers.cc        questions of peers; repetition; fetching
//   abstain.cc        after a lost vote log
//   epochs.cc         hand-over between validator sets
//   restore.cc        from durable records
// Single-threaded; owned by Replica. All collections are ordered.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "consensus/block_table.h"
#include "consensus/pacemaker.h"
#include "consensus/replica.h"
#include "consensus/rules.h"
#include "consensus/view_state.h"

namespace sanquan::consensus {

class Replica::Core {
  public:
    explicit Core(const Timing& timing) : pacemaker_(timing) {}

    // restore.cc
    static Status check_config(const Timing& timing, const EpochInfo& epoch);
    Status restore(const RestoredState& state);
    Effects start();

    // replica.cc
    Effects step(const Event& event);
    [[nodiscard]] bool wants(const Message& message) const;
    [[nodiscard]] ReplicaStatus status() const;
    [[nodiscard]] std::string describe() const;

  private:
    // -- events (replica.cc unless named)
    void on(const TickElapsed& event);
    void on(const MessageReceived& event);
    void on(const VoteSigned& event);      // voting.cc
    void on(const ProposalSigned& event);  // proposing.cc
    void on(const PayloadBuilt& event);    // proposing.cc
    void on(const PayloadChecked& event);
    void on(const BlockAvailable& event);
    void on(const PayloadExecuted& event);  // commit.cc
    void on(const WorkPending& event);
    void on(const ReachChanged& event);
    void on(const NonceDrawn& event);    // abstain.cc
    void on(const EpochStarted& event);  // epochs.cc
    void on(const CaughtUp& event);      // commit.cc

    // -- messages
    void receive(PeerNumber from, const SignedProposal& proposal);
    void receive(PeerNumber from, const SignedVote& vote);            // votes.cc
    void receive(PeerNumber from, const Certificate& certificate);    // certificates.cc
    void receive(PeerNumber from, const FetchCertificates& request);  // answers.cc
    void receive(PeerNumber from, const FetchProposal& request);      // answers.cc
    void receive(PeerNumber from, const StatusHint& hint);            // answers.cc
    void receive(PeerNumber from, const ViewQuery& query);            // abstain.cc
    void receive(PeerNumber from, const SignedViewReport& report);    // abstain.cc

    [[nodiscard]] bool wants(const SignedProposal& proposal) const;
    [[nodiscard]] bool wants(const SignedVote& vote) const;
    [[nodiscard]] bool wants(const Certificate& certificate) const;
    [[nodiscard]] bool wants(const SignedViewReport& report) const;

    // Tries every rule until none has anything to do; called after each event.
    void run_rules();

    // -- certificates.cc
    void accept(const Certificate& certificate);
    void accept_notarization(const Certificate& certificate);
    void accept_nullification(const Certificate& certificate);
    void accept_finalization(const Certificate& certificate);
    [[nodiscard]] bool leaves(View view) const;
    void enter_view(View view);
    void conflict(const Certificate& first, const Certificate& second);
    // The certificate that opened `view`, if it is held: of view - 1, finalization first.
    [[nodiscard]] const Certificate* opening_of(View view) const;
    [[nodiscard]] const Certificate* held(VoteKind kind, View view) const;
    [[nodiscard]] bool above_finalized(View view) const { return view > finalized_.view; }
    // Whether `digest` stands certified in `view`: notarized, finalized, or the base of the epoch.
    [[nodiscard]] bool certified(View view, const BlockDigest& digest) const;
    [[nodiscard]] bool notarized_above_finalized() const;

    // -- votes.cc
    void store_vote(const SignedVote& vote);
    void receive_own(const Vote& vote);
    void report(EvidenceKind kind, ViewState& view, const SignedVote& first,
                const SignedVote& second);
    [[nodiscard]] bool is_long_over(View view) const;
    // Thins out the views that have become long over since the replica was in `left`.
    void forget_old_votes(View left);
    void detect_lost_votes(const Certificate& certificate);

    // -- voting.cc
    void refuse(ViewState& view);
    [[nodiscard]] bool may_sign(View view) const;
    void cast(VoteKind kind, View view, const BlockDigest& digest);
    bool try_notarize();
    bool try_nullify_late();
    bool try_finalize();
    void forget_decided();
    void on_view_timeout();
    // Whether the current view's proposal may be voted for now; asks for what is missing, marks
    // what never may.
    bool proposal_acceptable(ViewState& view);
    bool parent_acceptable(ViewState& view, const Proposal& proposal);
    bool time_acceptable(ViewState& view, const Proposal& proposal);
    bool header_acceptable(ViewState& view, const Proposal& proposal);
    void persist_record(const Record& record, std::optional<BlockDigest> block = std::nullopt);
    void persist_opening(View view);
    void persist_certificate(VoteKind kind, View view);

    // -- proposing.cc
    bool try_propose();
    // Views without finality, beyond one turn of every leader (SPEC 13).
    [[nodiscard]] std::uint64_t stall() const;
    struct ParentChoice {
        View view;
        BlockDigest digest;
    };
    std::optional<ParentChoice> choose_parent();
    // Whether no new block stands on `block` before it is final: it is proposed again instead.
    [[nodiscard]] bool is_proposed_again(const BlockFacts& block) const;
    void record_proposal(const Proposal& proposal, const BlockFacts& facts);
    void send_proposal(const ViewState& view);

    // -- commit.cc
    bool try_commit();
    void need_block(const BlockDigest& digest);
    void need_execution(const BlockDigest& digest);
    void follow_ancestors(const BlockDigest& digest);
    void on_committed();
    void settle_next_epoch();
    void learn_facts(const BlockDigest& digest, const BlockFacts& facts);
    void prune();

    // -- answers.cc
    void answer_position(PeerNumber to, Epoch epoch, View view, View finalized);
    bool may_answer(PeerNumber to);
    void repeat();
    void repeat_votes();
    void ask_for_missing();
    void ask_certificates(const Target& whom, View first, View last);
    void ask_next_page();
    void fetch_blocks();
    void send(const Target& to, Message message);
    void ask_catch_up(PeerNumber peer, Epoch epoch, View view);

    // -- abstain.cc
    void begin_abstaining();
    void ask_views();
    [[nodiscard]] bool needs_threshold() const;
    [[nodiscard]] bool abstaining() const;
    // Whether no earlier life can have signed anything in this epoch or a later one (SPEC 9.9).
    [[nodiscard]] bool is_sure() const;
    // Whether the current view is at or above the threshold of this epoch, and there is one.
    [[nodiscard]] bool past_threshold() const;
    void persist_recovery();
    // Decides, as an epoch begins or is restored, whether an earlier life may have signed in it.
    void settle_epoch();
    void become_sure(Epoch epoch);

    // -- epochs.cc
    void enter_epoch(const EpochInfo& info);

    // -- restore.cc
    Status apply(const Record& record);
    void raise_view();
    void resume();

    // -- small facts
    [[nodiscard]] bool work_pending() const;
    [[nodiscard]] bool urgent() const;  // there is more to do than to wait for a finalization
    // Whether this replica ever knew that its epoch had ended: it signs nothing in it (SPEC 8.7, 10.4).
    [[nodiscard]] bool epoch_over() const { return epoch_finished_ || info_.epoch < floor_epoch_; }
    [[nodiscard]] bool timer_armed() const;
    [[nodiscard]] bool stuck() const;
    [[nodiscard]] ReplicaIndex leader(View view) const;
    [[nodiscard]] bool is_own(ReplicaIndex index) const { return info_.own == index; }
    [[nodiscard]] const ViewState* find_view(View view) const;
    ViewState& view_state(View view) { return views_[view]; }

    Pacemaker pacemaker_;
    EpochInfo info_;
    View view_{1};                     // current view
    std::map<View, ViewState> views_;  // above the last finalized view
    BlockTable blocks_;
    // These two spare each event a walk through all views. Both may name views that are pruned.
    std::set<View> undecided_;  // notarized, and may still get a finalize or nullify vote here
    View last_notarized_;
    View gapless_;  // every view up to this one is final or has a certificate here

    Finalized finalized_;  // highest finalization seen; its block may still be on its way
    Finalized committed_;  // highest block handed over by Commit
    std::map<View, Certificate>
        uncommitted_;                 // finalizations above committed_; BOUND: kFetchDepthMax
    bool epoch_finished_ = false;     // the boundary block is finalized (SPEC 10.4)
    bool halted_ = false;             // proof of more than f faulty validators was seen
    bool diverged_ = false;           // a finalized block cannot be executed here
    bool finalized_durable_ = false;  // finalized_.certificate is in the vote log
    bool node_pending_ = false;

    // After a lost log (SPEC 9).
    bool has_log_ = false;              // the vote log has its first record
    bool marked_ = false;               // the log replaces a lost one
    std::set<Epoch> recovered_epochs_;  // with a threshold since the last mark
    std::map<Epoch, View> thresholds_;  // never vote below these
    bool recovery_durable_ = false;     // a restart finds this epoch's threshold reached (SPEC 9.8)
    std::optional<Nonce> nonce_;
    bool nonce_asked_ = false;
    std::map<ReplicaIndex, View> reports_;

    Epoch floor_epoch_;                  // what was voted before it is forgotten (SPEC 8.7)
    std::vector<Record> later_records_;  // of epochs that have not started yet
    std::map<PeerNumber, std::uint32_t> answered_;  // answers of this tick, per peer
    std::uint32_t catch_up_wait_ = 0;               // ticks until catch-up may be asked for again
    std::uint32_t missing_attempt_ =
        0;  // how often the current view's missing certificates were asked for
    struct Paging {
        Target whom;
        View page_end;  // asked for up to here
        View last;      // wanted up to here
    };
    std::optional<Paging> paging_;  // SPEC 5.4
    std::uint64_t views_failed_ = 0;
    std::uint64_t views_succeeded_ = 0;
    Effects effects_;
};

}  // namespace sanquan::consensus
