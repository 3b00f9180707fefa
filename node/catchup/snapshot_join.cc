#include "node/catchup/snapshot_join.h"

#include <algorithm>
#include <string>

#include "node/base/log.h"
#include "node/catchup/snapshot_server.h"

namespace sanquan::node {
namespace {

// Entries are asked for so many twigs ahead of the one that comes next.
constexpr std::size_t kTwigsAhead = 4;
constexpr int kForgottenMax = 3;
constexpr std::size_t kSearchesMax = 3;  // of one peer
constexpr auto kTick = std::chrono::seconds(1);
constexpr auto kLogEvery = std::chrono::seconds(10);
// For a listed peer, while only others are connected: a node whose key was replaced since may answer first.
constexpr auto kListedLimit = std::chrono::seconds(5);
// For the next validator, while no quorum is connected. It is longer than the pause between two dials.
constexpr auto kQuorumLimit = std::chrono::seconds(5);
constexpr auto kSearchEvery = std::chrono::seconds(2);

// Whether it is this node's disk that failed, and no peer's answer.
bool is_own_failure(const Error& error) {
    return error.code == Code::kIo || error.code == Code::kCorrupt;
}

}  // namespace

SnapshotJoin::SnapshotJoin(SnapshotJoinParts parts)
    : parts_(std::move(parts)), search_{Height{parts_.blocks_min}, 0} {}

SnapshotJoin::~SnapshotJoin() { stop(); }

void SnapshotJoin::start() {
    hold(true);  // until it is known whether there is a snapshot
    strand_.post([this] { resume(); });
    strand_.start([this] { return after_batch(); });
}

void SnapshotJoin::stop() { strand_.stop(); }

void SnapshotJoin::on_connected(const PeerInfo& peer) {
    // BOUND: each validator renews the wait once.
    if (!lacks_quorum_ || !peer.validator || !met_.insert(peer.key).second) {
        strand_.post([] {});  // after_batch() asks
        return;
    }
    // ORDER: catch-up is held before it can ask this peer, because one executed block rules out a snapshot.
    parts_.hold_catch_up(true);
    strand_.post([this] {
        met_at_.reset();
        is_held_ = is_held_ || !is_over_;
        parts_.hold_catch_up(is_held_);
    });
}

void SnapshotJoin::on_answer(const PeerInfo& peer, PeerMessage message, std::size_t bytes) {
    const auto room = inboxes_.take(peer.key, bytes);
    if (room == nullptr) {
        return;
    }
    strand_.post([this, peer, room, message = std::move(message)]() mutable {
        if (is_over_) {
            return;
        }
        if (auto* outline = std::get_if<SnapshotMessage>(&message)) {
            take(peer, std::move(*outline));
        } else if (auto* chunk = std::get_if<ChunkMessage>(&message)) {
            take(peer, std::move(*chunk));
        } else if (const auto* past = std::get_if<PastMessage>(&message)) {
            take(peer, *past);
        }
    });
}

void SnapshotJoin::resume() {
    auto stage = SnapshotStage::resume(parts_.stage);
    if (stage) {
        stage_ = std::move(*stage);
        log(LogLevel::kInfo, "snapshot_resumed", {{"height", stage_->height()}});
    } else if (stage.error().code != Code::kNotFound) {
        log(LogLevel::kWarn, "snapshot_begun_anew", {{"why", to_string(stage.error())}});
    }
}

SnapshotJoin::Clock::time_point SnapshotJoin::after_batch() {
    const auto now = Clock::now();
    if (is_over_) {
        lacks_quorum_ = false;
        return Clock::time_point::max();
    }
    if (parts_.head() > (stage_ == nullptr ? Height{} : stage_->height())) {
        // SECURITY: this node's votes stand on what it executed, which is never given up for a snapshot.
        is_over_ = true;
        forget_snapshot("this node has executed more by itself");
        return Clock::time_point::max();
    }
    const std::vector<PeerInfo> peers = parts_.connected();
    questions_.drop_late(peers, now);
    if (awaits_peers(peers, now)) {
        return now + kTick;
    }
    if (stage_ == nullptr && choice_ && choice_->is_final) {
        ask_for_outline(now);
    } else if (stage_ == nullptr) {
        search(peers, now);
    } else if (!stage_->state().next() && !stage_->next_past()) {
        complete();
    } else {
        log_progress(now);
        ask(peers, now);
    }
    return now + kTick;
}

bool SnapshotJoin::awaits_peers(const std::vector<PeerInfo>& peers, Clock::time_point now) {
    const bool is_listed_missing =
        !peers.empty() &&
        std::none_of(peers.begin(), peers.end(), [](const PeerInfo& peer) { return peer.pinned; });
    missing_since_ = is_listed_missing ? std::optional(missing_since_.value_or(now)) : std::nullopt;
    std::set<std::string> validators;  // a node may connect with two keys
    for (const PeerInfo& peer : peers) {
        if (peer.validator) {
            validators.insert(peer.name);
        }
    }
    // Any quorum includes an honest signer of the newest block, and a new ledger needs one to start anyway.
    lacks_quorum_ = validators.size() < parts_.validators_min;
    met_at_ = peers.empty() ? std::nullopt : std::optional(met_at_.value_or(now));
    return (missing_since_ && now < *missing_since_ + kListedLimit) ||
           (lacks_quorum_ && met_at_ && now < *met_at_ + kQuorumLimit);
}

bool SnapshotJoin::send(const PeerInfo& peer, const SnapshotQuestion& question,
                        Clock::time_point now) {
    const PeerMessage message =
        std::visit([](const auto& part) { return PeerMessage(part); }, question);
    const bool is_sent = parts_.send(peer.number, encode_peer_message(message));
    if (is_sent) {
        questions_.asked(peer, question, now);
    }
    return is_sent;
}

void SnapshotJoin::hold(bool is_held) {
    if (is_held != is_held_) {
        is_held_ = is_held;
        parts_.hold_catch_up(is_held);
    }
}

void SnapshotJoin::search(const std::vector<PeerInfo>& peers, Clock::time_point now) {
    if (!is_held_ && !choice_ && now >= searched_at_ + kSearchEvery) {
        searched_.clear();  // catch-up has brought no block, and a peer may have a snapshot by now
    }
    for (const PeerInfo& peer : peers) {
        // BOUND: once a connection, and not for ever, since until all have answered this node does nothing else.
        auto& connections = searched_[peer.key];
        if (questions_.is_free(peer) && connections.size() < kSearchesMax &&
            !connections.contains(peer.number) && send(peer, search_, now)) {
            connections.insert(peer.number);
            searched_at_ = now;
        }
    }
    if (questions_.is_open(search_)) {
        return;
    }
    if (!choice_) {
        hold(peers.empty() && is_held_);
        return;
    }
    log(LogLevel::kInfo, "snapshot_chosen",
        {{"height", choice_->front.height}, {"peer", choice_->from.name}});
    choice_->is_final = true;
    add_page(choice_->front);
    strand_.post([] {});  // after_batch() goes on
}

void SnapshotJoin::ask_for_outline(Clock::time_point now) {
    const FetchSnapshotMessage page{choice_->front.height, choice_->outline.twigs.size()};
    if (questions_.is_open(page)) {
        return;
    }
    if (choice_->is_asked || !send(choice_->from, page, now)) {
        questions_.exclude(choice_->from.key);  // else it offers the newest one again, without end
        forget_snapshot("the peer that offered it is silent or gone");
        return;
    }
    choice_->is_asked = true;
}

std::vector<SnapshotQuestion> SnapshotJoin::wanted() {
    std::vector<SnapshotQuestion> wanted;
    if (const auto last = stage_->next_past()) {
        wanted.emplace_back(FetchPastMessage{*last});
    }
    const StateOutline& outline = stage_->state().outline();
    std::uint64_t position = stage_->state().next().value_or(outline.entries);
    for (std::size_t ahead = 0; ahead < kTwigsAhead && position < outline.entries;) {
        if (outline.is_kept(twig_of(position))) {
            ++ahead;
            if (!held_.contains(position)) {
                wanted.emplace_back(FetchChunkMessage{stage_->height(), position});
            }
        }
        position = (twig_of(position) + 1) << kTwigDepth;
    }
    return wanted;
}

void SnapshotJoin::ask(const std::vector<PeerInfo>& peers, Clock::time_point now) {
    if (!peers.empty() && !questions_.has_peer(peers)) {
        is_over_ = ++forgotten_ == kForgottenMax;
        forget_snapshot("no peer has it");
        return;
    }
    for (const SnapshotQuestion& question : wanted()) {
        if (questions_.is_open(question)) {
            continue;
        }
        const auto peer = questions_.next_peer(peers);
        if (!peer || !send(*peer, question, now)) {
            return;
        }
    }
}

void SnapshotJoin::take(const PeerInfo& peer, SnapshotMessage message) {
    if (questions_.answered(peer.number, search_)) {
        if (stage_ == nullptr && (!choice_ || !choice_->is_final)) {
            compare(peer, std::move(message));
        }
    } else if (choice_ && questions_.answered(
                              peer.number, FetchSnapshotMessage{choice_->front.height,
                                                                choice_->outline.twigs.size()})) {
        add_page(std::move(message));
    }
}

void SnapshotJoin::compare(const PeerInfo& peer, SnapshotMessage message) {
    if (message.headers.empty() || message.height < search_.height ||
        (choice_ && message.height <= choice_->front.height)) {
        return;
    }
    if (const auto anchor = check_anchor(parts_.stage.chain, parts_.stage.verifier, message)) {
        StateOutline outline = outline_of(message);
        choice_ = Choice{peer, std::move(message), std::move(outline)};
        hold(true);
    } else {
        refuse(peer.key, anchor.error());
    }
}

void SnapshotJoin::add_page(SnapshotMessage message) {
    StateOutline& outline = choice_->outline;
    const SpkiHash from = choice_->from.key;
    const auto add = [&]() -> Status {
        if (message.height != outline.height || message.first_twig != outline.twigs.size() ||
            message.twigs.empty()) {
            return fail(Code::kPeerProtocol, "another part of the outline than was asked for");
        }
        SANQUAN_TRY(append_twigs(message.twigs, outline));
        choice_->is_asked = false;
        if (outline.twigs.size() < twig_count(outline.entries)) {
            // BOUND: all parts but the last are full. A peer could else hold this node up twig by twig.
            return message.twigs.size() >= SnapshotServer::kPartBytes
                       ? Status()
                       : fail(Code::kPeerProtocol, "a short part of the outline");
        }
        if (upper_of(state_hasher(parts_.stage.chain.hash), outline) != outline.upper) {
            return fail(Code::kStateMismatch, "the outline does not lead to the state root");
        }
        SANQUAN_TRY_ASSIGN(stage_,
                           SnapshotStage::begin(parts_.stage, choice_->front, std::move(outline)));
        choice_.reset();
        return {};
    };
    if (const Status status = add(); !status) {
        refuse(from, status.error());
        if (!is_over_) {
            forget_snapshot("its outline did not hold");
        }
    }
}

void SnapshotJoin::take(const PeerInfo& peer, ChunkMessage message) {
    const FetchChunkMessage question{message.height, message.chunk.first};
    if (!questions_.answered(peer.number, question) || stage_ == nullptr) {
        return;
    }
    if (message.chunk.leaves.empty()) {
        questions_.set_lacking(peer.key);
        return;
    }
    held_[question.first] = {peer.key, std::move(message.chunk)};
    while (!is_over_) {
        const auto next = stage_->state().next();
        const auto held = next ? held_.extract(*next) : decltype(held_)::node_type{};
        if (held.empty()) {
            return;
        }
        if (const Status status = stage_->state().add(held.mapped().chunk); !status) {
            refuse(held.mapped().from, status.error());
        }
    }
}

void SnapshotJoin::take(const PeerInfo& peer, const PastMessage& message) {
    const Height last{message.range.first.value + message.range.blocks.size() - 1};
    if (!questions_.answered(peer.number, FetchPastMessage{last}) || stage_ == nullptr ||
        stage_->next_past() != last) {
        return;
    }
    if (message.range.blocks.empty()) {
        questions_.set_lacking(peer.key);
    } else if (const Status status = stage_->add_past(message); !status) {
        refuse(peer.key, status.error());
    }
}

void SnapshotJoin::refuse(const SpkiHash& peer, const Error& error) {
    if (is_own_failure(error)) {
        give_up(error);
        return;
    }
    log(LogLevel::kWarn, "snapshot_answer_refused",
        {{"peer_key", peer.hex()}, {"why", to_string(error)}});
    questions_.exclude(peer);
}

void SnapshotJoin::complete() {
    const Height height = stage_->height();
    if (const Status status = stage_->finish(); !status) {
        give_up(status.error());
        return;
    }
    is_over_ = true;
    log(LogLevel::kInfo, "snapshot_complete", {{"height", height}});
    parts_.on_complete();
}

void SnapshotJoin::forget_snapshot(std::string_view why) {
    if (choice_ || stage_ != nullptr) {
        log(LogLevel::kWarn, "snapshot_forgotten", {{"why", why}});
    }
    choice_.reset();
    stage_.reset();
    held_.clear();
    searched_.clear();
    questions_.begin_anew();
    if (const Status status = discard_snapshot(parts_.stage.env, parts_.stage.data_directory);
        !status) {
        log(LogLevel::kWarn, "snapshot_not_removed", {{"why", to_string(status.error())}});
    }
    hold(!is_over_);      // until it is known whether there is another one
    strand_.post([] {});  // after_batch() searches
}

void SnapshotJoin::give_up(const Error& error) {
    log(LogLevel::kError, "snapshot_failed",
        {{"why", to_string(error)}, {"action", "the node executes the blocks instead"}});
    is_over_ = true;
    forget_snapshot("this node's disk failed");
}

void SnapshotJoin::log_progress(Clock::time_point now) {
    if (now < logged_ + kLogEvery) {
        return;
    }
    logged_ = now;
    const StateOutline& outline = stage_->state().outline();
    log(LogLevel::kInfo, "snapshot_progress",
        {{"height", stage_->height()},
         {"entries", stage_->state().next().value_or(outline.entries)},
         {"of", outline.entries},
         {"blocks_down_to", stage_->next_past().value_or(Height{}).value}});
}

}  // namespace sanquan::node
