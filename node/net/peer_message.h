// Peer frames as values: consensus messages, transactions, catch-up questions and answers; and the bytes that their
// signatures cover.
//
// Strict both ways: what is decoded here has bounded, well-shaped fields; signatures are the verifier's business.
// Stateless; any thread.
#pragma once

#include <map>
#include <optional>
#include <variant>
#include <vector>

#include "consensus/message.h"
#include "ledger/base/limits.h"
#include "ledger/model/chain.h"
#include "ledger/state/state_chunk.h"
#include "node/net/peer_network.h"

namespace sanquan::node {

// A consensus message; a SignedProposal carries its block.
struct ConsensusMessage {
    consensus::Message message;
    Bytes block;
};
struct TransactionsMessage {
    std::vector<Bytes> transactions;
};
struct FetchBlockMessage {
    BlockDigest digest;
};
struct BlockMessage {
    BlockDigest digest;
    Bytes block;  // empty: the peer has it not
};
struct FetchRangeMessage {
    Height first;
    std::uint32_t blocks_max = 0;
};
// Blocks first, first+1, ...; `certificate` finalizes the last block, or the last of `headers`, which follow them.
struct RangeMessage {
    static constexpr int kBlocksMax = 256;
    static constexpr int kHeadersMax = limits::kUnfinalizedDepthMax;  // of a snapshot's too
    Height first;
    std::vector<Bytes> blocks;
    std::vector<Bytes> headers;
    std::optional<consensus::Certificate> certificate;  // absent when there are no blocks
    Height finalized;
};

struct FetchWritesMessage {
    Height height;
};
// What a block wrote: key to SHA-256 of the value, or to nothing when it was deleted.
struct WritesMessage {
    Height height;
    std::map<Bytes, std::optional<Digest>> writes;
};

struct FetchSnapshotMessage {
    Height height;
    std::uint64_t first_twig = 0;
    auto operator<=>(const FetchSnapshotMessage&) const = default;
};
// A snapshot's outline without its twigs, what certifies it, and some of the twigs, encoded. No headers: there is none.
struct SnapshotMessage {
    Height height;
    std::optional<consensus::Certificate> finalization;  // of that block
    std::vector<Bytes> headers;                          // of the blocks after it
    std::optional<consensus::Certificate> seal;          // finalizes the last of them
    std::uint64_t entries = 0;
    std::uint64_t floor = 0;
    Digest upper;
    std::uint64_t first_twig = 0;
    Bytes twigs;
    Bytes trust;  // after epoch 0: the trust file that leads to the validators of `seal`
};
struct FetchChunkMessage {
    Height height;
    std::uint64_t first = 0;
    auto operator<=>(const FetchChunkMessage&) const = default;
};
struct ChunkMessage {
    Height height;
    StateChunk chunk;  // without leaves: not here
};
struct FetchPastMessage {
    Height last;
    auto operator<=>(const FetchPastMessage&) const = default;
};
struct PastMessage {
    RangeMessage range;  // with a certificate if there is one not far above
    Bytes history;       // encoded MerkleFrontier of all blocks before them
};

struct FetchArchivedMessage {
    Height height;
};
// The sender has durably stored every block up to this one, and will keep them. Height 0 promises nothing.
struct ArchivedMessage {
    Height height;
    BlockDigest digest;
};

using PeerMessage =
    std::variant<ConsensusMessage, TransactionsMessage, FetchBlockMessage, BlockMessage,
                 FetchRangeMessage, RangeMessage, FetchWritesMessage, WritesMessage,
                 FetchSnapshotMessage, SnapshotMessage, FetchChunkMessage, ChunkMessage,
                 FetchPastMessage, PastMessage, FetchArchivedMessage, ArchivedMessage>;

// kBadEncoding, kNotCanonical, kPeerProtocol.
Result<PeerMessage> decode_peer_message(ByteView body);

SharedFrame encode_peer_message(const PeerMessage& message);

// Canonical wire::Certificate, as stored and as vouchers hold it.
Bytes encode_certificate(const consensus::Certificate& certificate);
// kBadEncoding, kNotCanonical, kCertificateInvalid.
Result<consensus::Certificate> decode_certificate(ByteView bytes);

// What the signature of a vote, a proposal, a report covers.
Bytes signed_bytes(const Chain& chain, const consensus::Vote& vote);
Bytes signed_bytes(const Chain& chain, const consensus::Proposal& proposal);
Bytes signed_bytes(const Chain& chain, const consensus::ViewReport& report);

}  // namespace sanquan::node
