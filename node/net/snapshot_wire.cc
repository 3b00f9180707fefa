#include "node/net/snapshot_wire.h"

#include "ledger/codec/peer.pb.h"

namespace sanquan::node {

Result<PeerMessage> to_message(wire::SnapshotAnswer& in) {
    SnapshotMessage out;
    out.height = Height{in.height()};
    if (in.headers().empty()) {
        wire::SnapshotAnswer none;
        none.set_height(in.height());
        if (in.ByteSizeLong() != none.ByteSizeLong()) {
            return fail(Code::kPeerProtocol, "parts of a snapshot without its headers");
        }
        return out;
    }
    out.trust = in.trust();
    if (in.headers_size() > RangeMessage::kHeadersMax) {
        return fail(Code::kPeerProtocol, "more headers than one answer holds");
    }
    SANQUAN_TRY_ASSIGN(out.finalization, decode_certificate(in.finalization()));
    SANQUAN_TRY_ASSIGN(out.seal, decode_certificate(in.seal()));
    SANQUAN_TRY_ASSIGN(out.upper, Digest::from_bytes(in.upper()));
    out.headers.assign(in.headers().begin(), in.headers().end());
    out.entries = in.entries();
    out.floor = in.floor();
    out.first_twig = in.first_twig();
    out.twigs = std::move(*in.mutable_twigs());
    return out;
}

Result<PeerMessage> to_message(wire::ChunkAnswer& in) {
    ChunkMessage out{Height{in.height()}, {in.first(), {}, {}}};
    if (static_cast<std::uint32_t>(in.leaves_size()) > kTwigEntries ||
        static_cast<std::uint32_t>(in.siblings_size()) > 2 * kTwigDepth) {
        return fail(Code::kPeerProtocol, "a chunk is longer than a twig");
    }
    for (auto& leaf : *in.mutable_leaves()) {
        out.chunk.leaves.push_back(std::move(leaf));
    }
    for (const auto& sibling : in.siblings()) {
        SANQUAN_TRY_ASSIGN(const Digest digest, Digest::from_bytes(sibling));
        out.chunk.siblings.push_back(digest);
    }
    return out;
}

void write_frame(const FetchSnapshotMessage& message, wire::PeerFrame& frame) {
    frame.mutable_fetch_snapshot()->set_height(message.height.value);
    frame.mutable_fetch_snapshot()->set_first_twig(message.first_twig);
}

void write_frame(const SnapshotMessage& message, wire::PeerFrame& frame) {
    auto& out = *frame.mutable_snapshot();
    out.set_height(message.height.value);
    if (message.headers.empty()) {
        return;
    }
    out.set_finalization(encode_certificate(*message.finalization));
    for (const Bytes& header : message.headers) {
        out.add_headers(header);
    }
    out.set_trust(message.trust);
    out.set_seal(encode_certificate(*message.seal));
    out.set_entries(message.entries);
    out.set_floor(message.floor);
    out.set_upper(message.upper.bytes());
    out.set_first_twig(message.first_twig);
    out.set_twigs(message.twigs);
}

void write_frame(const FetchChunkMessage& message, wire::PeerFrame& frame) {
    frame.mutable_fetch_chunk()->set_height(message.height.value);
    frame.mutable_fetch_chunk()->set_first(message.first);
}

void write_frame(const ChunkMessage& message, wire::PeerFrame& frame) {
    auto& out = *frame.mutable_chunk();
    out.set_height(message.height.value);
    out.set_first(message.chunk.first);
    for (const Bytes& leaf : message.chunk.leaves) {
        out.add_leaves(leaf);
    }
    for (const Digest& sibling : message.chunk.siblings) {
        out.add_siblings(sibling.bytes());
    }
}

void write_frame(const FetchPastMessage& message, wire::PeerFrame& frame) {
    frame.mutable_fetch_past()->set_last_height(message.last.value);
}

}  // namespace sanquan::node
