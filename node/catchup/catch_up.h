// Catching up: ranges of finalized blocks from any peer, proven by certificates, executed in order (D3, D8).
//
// Trusts nobody: every range must end in a finalization certificate of its epoch's validators and link back to this
// node's head by digests. Asks several peers at once for consecutive ranges; a peer that stays silent or sends what does
// not hold is asked last. Used on the consensus strand only; workers check the ranges while earlier ones are executed.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "consensus/certificate.h"
#include "node/catchup/checked_range.h"
#include "node/catchup/question_pace.h"
#include "node/catchup/range_plan.h"
#include "node/executor/executor.h"
#include "node/net/peer_message.h"
#include "node/verifier/verifier.h"

namespace sanquan::node {

struct CatchUpParts {
    Chain chain;
    Verifier& verifier;
    Executor& executor;
    PeerNetwork& network;
    // The signed order of a restart that this node's operator gave it.
    std::optional<Bytes> restart_order;
    std::function<void(std::function<void()>)> post;  // back to the consensus strand
    // The last block that was appended, with the certificate that finalizes it.
    std::function<void(const consensus::Certificate&, const BlockHeader&)> on_caught_up;
    // The head has moved, perhaps into another epoch; before on_caught_up.
    std::function<void()> on_new_head;
    std::function<bool(std::function<void()>)> post_to_worker;  // false: they have no room
};

class CatchUp {
  public:
    using Clock = RangePlan::Clock;

    explicit CatchUp(CatchUpParts parts) : parts_(std::move(parts)) {}

    // A peer connected or spoke of blocks that are not here: ask whether there is more.
    void begin();
    void on_range(PeerNumber from, RangeMessage range);
    // Takes the block if a restart that comes in parts waits for it.
    void on_block(PeerNumber from, const BlockMessage& message);
    // Repeats what stayed unanswered; called on ticks. The next moment at which it wants to be called.
    Clock::time_point on_tick(Clock::time_point now);

    // While a snapshot is fetched nothing is asked for: those blocks would be executed in vain.
    void hold(bool is_held);

    // The heights that connected validators say they have; empty unless blocks are being fetched, or cannot be.
    [[nodiscard]] std::vector<Height> claims() const;
    [[nodiscard]] bool is_held() const { return is_held_; }
    [[nodiscard]] bool active() const { return active_; }
    [[nodiscard]] std::uint64_t blocks() const { return blocks_appended_; }

  private:
    struct Waiting {
        Height last;
        SpkiHash from;
        std::optional<CheckedRange> checked;
        // Instead: its epoch's validators are named by a block that is still to be executed.
        std::optional<RangeMessage> unproven;
    };

    // A restart whose blocks come one by one, from the top down.
    struct Gathering {
        std::shared_ptr<CheckedRange> range;  // none: nothing is gathered
        PeerNumber peer;
        Clock::time_point asked;
        Clock::time_point deadline;  // for the next block
    };

    // -- catch_up_restart.cc
    void begin_gathering(const std::shared_ptr<CheckedRange>& range);
    [[nodiscard]] Status check_order(const CheckedRange& range) const;
    void gather(Clock::time_point now);
    void abandon_gathering(const Error& error);

    void append(const std::shared_ptr<CheckedRange>& range);
    // `proven` is what a worker has made of the message. Without it, the message is checked here.
    void take_range(PeerNumber from, RangeMessage message, std::optional<CheckedRange> proven);
    void ask_more();
    // What is here and not on the ledger yet.
    [[nodiscard]] std::vector<RangePlan::Span> held() const;
    // The range that continues the head, proven; nothing while there is none.
    std::shared_ptr<CheckedRange> take_next();
    void refused(const SpkiHash& from, const Error& error);
    void append_next();
    // Whether this node may follow the restart with which the range ends.
    [[nodiscard]] Status accept_restart(const CheckedRange& range,
                                        const ExecutedBlock& restart) const;
    void on_appended(const CheckedRange& range, const Status& status);

    CatchUpParts parts_;
    RangePlan plan_;
    QuestionPace pace_;
    bool is_paced_ = false;          // a question waits for pace_
    std::set<PeerNumber> checking_;  // BOUND: the workers hold one answer of each peer
    bool is_held_ = false;
    bool active_ = false;  // wants ticks
    bool again_ = false;   // begin() was called too soon after the last time
    Clock::time_point begun_;
    std::map<Height, Waiting> ready_;
    std::optional<RangePlan::Span> appending_;
    SpkiHash appending_from_;
    Gathering gathering_;
    std::uint64_t blocks_appended_ = 0;
};

}  // namespace sanquan::node
