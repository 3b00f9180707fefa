// How the frames that hand over a snapshot look on the wire; used by peer_message.cc alone.
#pragma once

#include "node/net/peer_message.h"

namespace sanquan::wire {
class ChunkAnswer;
class PeerFrame;
class SnapshotAnswer;
}  // namespace sanquan::wire

namespace sanquan::node {

void write_frame(const FetchSnapshotMessage& message, wire::PeerFrame& frame);
void write_frame(const SnapshotMessage& message, wire::PeerFrame& frame);
void write_frame(const FetchChunkMessage& message, wire::PeerFrame& frame);
void write_frame(const ChunkMessage& message, wire::PeerFrame& frame);
void write_frame(const FetchPastMessage& message, wire::PeerFrame& frame);

// kPeerProtocol, kBadLength, what decode_certificate() refuses.
Result<PeerMessage> to_message(wire::SnapshotAnswer& in);
Result<PeerMessage> to_message(wire::ChunkAnswer& in);

}  // namespace sanquan::node
