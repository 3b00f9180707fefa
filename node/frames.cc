// Node's part in what peers send: which frame is whose, and what a key that the ledger does not list may say or ask.
#include "node/base/log.h"
#include "node/net/peer_message.h"
#include "node/node.h"
#include "node/scrub/scrubber.h"

namespace sanquan::node {

void Node::serve(const PeerInfo& peer, std::function<SharedFrame()> answer) {
    const auto room = questions_.take(peer.key, 0);
    const bool is_queued =
        room != nullptr &&
        workers_->post(peer.pinned ? WorkClass::kServing : WorkClass::kServingFollowers, 0,
                       [this, room, number = peer.number, answer = std::move(answer)] {
                           // Who does not read what it asked for gets nothing read for it.
                           if (network_->has_room(number, Lane::kCatchUp)) {
                               network_->send(number, Lane::kCatchUp, answer());
                           }
                       });
    if (!is_queued) {
        // It asks again, or somebody else.
        log(LogLevel::kDebug, "question_dropped", {{"peer", peer.name}});
    }
}

bool Node::on_snapshot_frame(const PeerInfo& peer, PeerMessage& message, std::size_t bytes) {
    const auto answer = [&](const auto& make) {
        if (range_server_->take_token(peer)) {
            serve(peer, [make] { return encode_peer_message(make()); });
        }
        return true;
    };
    if (const auto* snapshot = std::get_if<FetchSnapshotMessage>(&message)) {
        return answer([this, request = *snapshot, peer] {
            SnapshotMessage offer = snapshot_server_->answer(request, peer.key);
            if (peer.rules > kFirstRules) {
                snapshot_server_->add_trust(genesis_, offer);
            }
            return offer;
        });
    }
    if (const auto* chunk = std::get_if<FetchChunkMessage>(&message)) {
        return answer([this, request = *chunk, key = peer.key] {
            return snapshot_server_->answer(request, key);
        });
    }
    if (const auto* past = std::get_if<FetchPastMessage>(&message)) {
        return answer([this, request = *past] { return range_server_->answer(request); });
    }
    if (const auto* archived = std::get_if<FetchArchivedMessage>(&message)) {
        return answer([this, request = *archived] { return pruner_->answer(request); });
    }
    if (const auto* archived = std::get_if<ArchivedMessage>(&message)) {
        pruner_->on_answer(peer, *archived);
        return true;
    }
    const bool is_answer = std::holds_alternative<SnapshotMessage>(message) ||
                           std::holds_alternative<ChunkMessage>(message) ||
                           std::holds_alternative<PastMessage>(message);
    if (is_answer && snapshot_join_ != nullptr) {
        snapshot_join_->on_answer(peer, std::move(message), bytes);
    }
    return is_answer;
}

bool Node::on_frame(const PeerInfo& peer, Bytes body) {
    const std::size_t bytes = body.size();
    auto message = decode_peer_message(body);
    if (!message) {
        log(LogLevel::kWarn, "frame_refused",
            {{"peer", peer.name}, {"why", to_string(message.error())}});
        return false;
    }
    // SECURITY: whoever answers at a listed node's address with an unknown key may tell us what proves itself, and ask
    // for nothing.
    if (peer.pinned || peer.is_unlisted_server) {
        if (auto* block = std::get_if<BlockMessage>(&*message)) {
            runner_->input().on_block(peer, std::move(*block));
            return true;
        }
        if (auto* range = std::get_if<RangeMessage>(&*message)) {
            if (scrubber_ == nullptr || !scrubber_->source().take(peer, *range)) {
                runner_->input().on_range(peer, std::move(*range), bytes);
            }
            return true;
        }
    }
    if (peer.is_unlisted_server) {
        return true;
    }
    if (auto* fetch = std::get_if<FetchRangeMessage>(&*message)) {
        if (range_server_->take_token(peer)) {
            serve(peer, [this, request = *fetch, in_parts = peer.rules > kFirstRules] {
                return encode_peer_message(in_parts ? range_server_->answer_in_parts(request)
                                                    : range_server_->answer(request));
            });
        }
        return true;
    }
    if (auto* fetch = std::get_if<FetchBlockMessage>(&*message)) {
        if (!range_server_->take_token(peer)) {
            return true;
        }
        if (peer.pinned) {
            runner_->input().on_fetch_block(peer, fetch->digest);
        } else {
            serve(peer, [this, request = *fetch] {
                return encode_peer_message(range_server_->answer(request));
            });
        }
        return true;
    }
    if (auto* fetch = std::get_if<FetchWritesMessage>(&*message); fetch != nullptr && peer.pinned) {
        writes_server_->ask(peer, fetch->height, WritesServer::Clock::now());
        return true;
    }
    if (auto* consensus = std::get_if<ConsensusMessage>(&*message)) {
        // Their questions are answered on the consensus strand.
        if (!peer.pinned && !range_server_->take_token(peer)) {
            return true;  // dropped; whoever is stuck repeats
        }
        return runner_->input().on_message(peer, std::move(*consensus), bytes);
    }
    // A follower asks, it does not tell; a snapshot holds what is not for it.
    if (!peer.pinned || on_snapshot_frame(peer, *message, bytes)) {
        return peer.pinned;
    }
    if (auto* transactions = std::get_if<TransactionsMessage>(&*message)) {
        intake_->receive(peer, std::move(transactions->transactions));
    } else if (auto* writes = std::get_if<WritesMessage>(&*message)) {
        service_->on_writes(peer.name, *writes);
    }
    return true;
}

}  // namespace sanquan::node
