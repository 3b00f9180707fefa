#include "node/catchup/snapshot_stage.h"

#include <filesystem>

#include "ledger/base/checksum.h"
#include "ledger/base/limits.h"
#include "ledger/model/transaction.h"
#include "ledger/proof/big_endian.h"
#include "node/base/log.h"
#include "node/catchup/checked_range.h"
#include "node/catchup/epoch_ends.h"
#include "node/net/framing.h"

namespace sanquan::node {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kOutlineBytesMax = std::uint64_t{1} << 32U;
constexpr const char* kOutline = "outline";
constexpr const char* kComplete = "complete";

std::string stage_of(const std::string& data_directory) { return data_directory + "/join"; }

Status remove_all(const std::string& path) {
    std::error_code error;
    fs::remove_all(path, error);
    return error ? fail(Code::kIo, path + ": " + error.message()) : Status{};
}

// The file: front as a peer frame, without twigs ‖ all twigs ‖ CRC-32C of what precedes.
Bytes encode_outline(SnapshotMessage front, const StateOutline& outline) {
    front.twigs.clear();
    front.first_twig = 0;
    Bytes file = *encode_peer_message(front);
    file.append(encode_twigs(outline, 0, SIZE_MAX));
    append_u32(file, crc32c(file));
    return file;
}

// Follows the validators from genesis to the epoch that seals the snapshot.
Status verify_epochs(const Chain& chain, ByteView trust_file, Epoch epoch, SnapshotAnchor& anchor) {
    if (epoch == Epoch{}) {
        return {};
    }
    if (trust_file.empty()) {
        return fail(
            Code::kUnknownKey,
            "the validators have changed since genesis, and this peer's release cannot prove that; "
            "unless a newer peer offers a snapshot, this node executes all blocks");
    }
    SANQUAN_TRY_ASSIGN(const TrustChain trust, verify_trust(chain.id, trust_file));
    // SECURITY: the seal then shows that every restart order in the file was followed (decision 0014).
    if (trust.sets.back().epoch != epoch) {
        return fail(Code::kCertificateInvalid,
                    "the trust file does not end in the snapshot's epoch");
    }
    SANQUAN_TRY_ASSIGN(anchor.epoch_ends, make_epoch_end_entries(trust_file));
    anchor.verifier = std::make_shared<Verifier>(chain, limits::kValidatorsMax);
    for (const ValidatorSet& set : trust.sets) {
        anchor.verifier->set_validators(set);
    }
    return {};
}

}  // namespace

StateOutline outline_of(const SnapshotMessage& front) {
    StateOutline outline;
    outline.height = front.height;
    outline.entries = front.entries;
    outline.floor = front.floor;
    outline.upper = front.upper;
    return outline;
}

Result<SnapshotAnchor> check_anchor(const Chain& chain, Verifier& verifier,
                                    const SnapshotMessage& message) {
    SANQUAN_ASSERT(!message.headers.empty());
    SnapshotAnchor anchor;
    anchor.finalization = *message.finalization;
    if (anchor.finalization.subject.kind != consensus::VoteKind::kFinalize) {
        return fail(Code::kCertificateInvalid, "it does not finalize the snapshot's block");
    }
    SANQUAN_TRY(verify_epochs(chain, message.trust, message.seal->subject.epoch, anchor));
    SANQUAN_TRY_ASSIGN(const auto headers,
                       check_headers(chain, anchor.verifier_or(verifier), message.headers,
                                     anchor.finalization.subject.digest, *message.seal));
    SANQUAN_TRY(anchor.verifier_or(verifier).check(anchor.finalization));
    anchor.next = headers.front();
    if (message.height.value == 0 || anchor.next.height != message.height.next()) {
        return fail(Code::kBlockInvalid, "the header is not that of the next block");
    }
    if (state_hasher(chain.hash).root(message.entries, message.floor, message.upper) !=
        anchor.next.state_root) {
        return fail(Code::kStateMismatch, "the snapshot is not of the certified state");
    }
    return anchor;
}

Result<std::unique_ptr<SnapshotStage>> SnapshotStage::begin(const StageParts& parts,
                                                            const SnapshotMessage& front,
                                                            StateOutline outline) {
    SANQUAN_TRY_ASSIGN(SnapshotAnchor anchor, check_anchor(parts.chain, parts.verifier, front));
    SANQUAN_TRY(discard_snapshot(parts.env, parts.data_directory));
    const std::string stage = stage_of(parts.data_directory);
    SANQUAN_TRY(parts.env.make_directory(stage));
    SANQUAN_TRY(parts.env.sync_directory(parts.data_directory));
    // ORDER: before anything that belongs to it, so that nothing is ever taken for part of another one.
    SANQUAN_TRY(write_file_atomically(parts.env, stage, kOutline, encode_outline(front, outline)));
    return open(parts, std::move(anchor), std::move(outline));
}

Result<std::unique_ptr<SnapshotStage>> SnapshotStage::resume(const StageParts& parts) {
    SANQUAN_TRY_ASSIGN(const Bytes file,
                       read_whole_file(parts.env, stage_of(parts.data_directory) + "/" + kOutline,
                                       kOutlineBytesMax));
    const ByteView bytes = file;
    if (bytes.size() < kFrameHeadBytes + 4 ||
        crc32c(bytes.substr(0, bytes.size() - 4)) != load_u32(bytes.substr(bytes.size() - 4)) ||
        load_u32(bytes) > bytes.size() - kFrameHeadBytes - 4) {
        return fail(Code::kCorrupt, "the outline of the snapshot is damaged");
    }
    const std::size_t front_bytes = kFrameHeadBytes + load_u32(bytes);
    SANQUAN_TRY_ASSIGN(
        const PeerMessage message,
        decode_peer_message(bytes.substr(kFrameHeadBytes, front_bytes - kFrameHeadBytes)));
    const auto* front = std::get_if<SnapshotMessage>(&message);
    if (front == nullptr || front->headers.empty()) {
        return fail(Code::kCorrupt, "the outline of the snapshot is damaged");
    }
    SANQUAN_TRY_ASSIGN(SnapshotAnchor anchor, check_anchor(parts.chain, parts.verifier, *front));
    StateOutline outline = outline_of(*front);
    SANQUAN_TRY(append_twigs(bytes.substr(front_bytes, bytes.size() - 4 - front_bytes), outline));
    return open(parts, std::move(anchor), std::move(outline));
}

Result<std::unique_ptr<SnapshotStage>> SnapshotStage::open(const StageParts& parts,
                                                           SnapshotAnchor anchor,
                                                           StateOutline outline) {
    const std::string path = stage_of(parts.data_directory);
    const HashAlgorithm hash = parts.chain.hash;
    std::unique_ptr<SnapshotStage> stage(new SnapshotStage(parts, std::move(anchor)));
    SANQUAN_TRY_ASSIGN(stage->state_,
                       StateImport::open(parts.env, path + "/state", hash, std::move(outline)));
    SANQUAN_TRY_ASSIGN(auto kv, open_leveldb(path + "/blocks"));
    SANQUAN_TRY_ASSIGN(stage->blocks_, BlockImport::open(std::move(kv), hash));
    if (const auto first = stage->blocks_->first_height()) {
        SANQUAN_TRY_ASSIGN(Bytes raw, stage->blocks_->block(*first));
        SANQUAN_TRY_ASSIGN(const Block block, decode_block(std::move(raw), parts.chain));
        stage->above_ = block.header;
        SANQUAN_TRY_ASSIGN(raw, stage->blocks_->block(stage->height()));
        SANQUAN_TRY_ASSIGN(const Block newest, decode_block(std::move(raw), parts.chain));
        stage->time_ = newest.header.time;
    }
    return stage;
}

std::optional<Height> SnapshotStage::next_past() const {
    const auto first = blocks_->first_height();
    if (!first) {
        return height();
    }
    // A transaction is valid for the window at most: what is older cannot come again in a block after the snapshot.
    const bool is_enough = first->value <= 1 || above_.time.value + parts_.window_ms < time_.value;
    return is_enough ? std::nullopt : std::optional(Height{first->value - 1});
}

Status SnapshotStage::add_past(const PastMessage& message) {
    SANQUAN_TRY_ASSIGN(const auto blocks, check_blocks(parts_.chain, message.range));
    if (blocks.empty() || blocks.back()->digest != above_.parent) {
        return fail(Code::kBlockInvalid, "not the blocks that lead to the snapshot");
    }
    const BlockHeader& first = blocks.front()->header;
    SANQUAN_TRY_ASSIGN(const MerkleFrontier before, MerkleFrontier::decode(message.history));
    // Over a single subtree the root is the same under each algorithm; what is appended to it is not.
    if (static_cast<HashAlgorithm>(message.history.front()) != parts_.chain.hash ||
        before.head() != MerkleTreeHead{first.history_size, first.history_root}) {
        return fail(Code::kBlockInvalid, "not the history that the first of the blocks names");
    }
    SANQUAN_TRY_ASSIGN(const auto past, to_past(blocks, message.range));
    SANQUAN_TRY(blocks_->add(past, before));
    if (blocks.back()->header.height == height()) {
        time_ = blocks.back()->header.time;
    }
    above_ = first;
    return {};
}

Result<std::vector<PastBlock>> SnapshotStage::to_past(
    const std::vector<std::shared_ptr<const Block>>& blocks, const RangeMessage& range) const {
    const Block& last = *blocks.back();
    std::optional<consensus::Certificate> certificate;
    Height certified = last.header.height;
    if (certified == height()) {
        certificate = anchor_.finalization;
        // SECURITY: the keys of an epoch that is over, which may be stolen by now, certify nothing of another one.
        if (certificate->subject.epoch != last.header.epoch) {
            return fail(Code::kCertificateInvalid, "the snapshot's block is of another epoch");
        }
    } else if (range.certificate) {
        // The blocks are proven by what follows them; this is for peers that will ask for them.
        const auto headers = check_headers(parts_.chain, anchor_.verifier_or(parts_.verifier),
                                           range.headers, last.digest, *range.certificate);
        if (headers) {
            certificate = range.certificate;
            certified = headers->empty() ? certified : headers->back().height;
        }
    }
    std::vector<PastBlock> past;
    for (std::size_t i = 0; i < blocks.size(); ++i) {
        const Block& block = *blocks[i];
        PastBlock& stored = past.emplace_back();
        stored.block.height = block.header.height;
        stored.block.digest = block.digest;
        stored.block.block = block.raw;
        if (certificate && certificate->subject.epoch == block.header.epoch &&
            certified.value - block.header.height.value <= limits::kUnfinalizedDepthMax) {
            stored.block.certificate = encode_certificate(*certificate);
        }
        for (const Bytes& raw : block.transactions) {
            SANQUAN_TRY_ASSIGN(const Transaction transaction,
                               decode_transaction(raw, parts_.chain));
            stored.block.transactions.push_back(transaction.id);
        }
        const BlockHeader& next = i + 1 < blocks.size() ? blocks[i + 1]->header : above_;
        stored.receipts_root = next.receipts_root;
    }
    return past;
}

Status SnapshotStage::finish() {
    SANQUAN_TRY(state_->finish());
    FinalizedBlock genesis;
    genesis.digest = genesis_block_digest(parts_.chain);
    genesis.block = parts_.genesis;
    genesis.extra = anchor_.epoch_ends;
    SANQUAN_TRY(blocks_->finish(genesis, {anchor_.next.history_size, anchor_.next.history_root}));
    blocks_.reset();
    state_.reset();
    // ORDER: last, since from here on the next opening trusts what is there.
    return write_file_atomically(parts_.env, stage_of(parts_.data_directory), kComplete, "1");
}

bool has_snapshot(Env& env, const std::string& data_directory) {
    return env.exists(stage_of(data_directory) + "/" + kOutline);
}

Status install_snapshot(Env& env, const std::string& data_directory) {
    const std::string stage = stage_of(data_directory);
    SANQUAN_TRY_ASSIGN(const bool is_complete, is_present(env, stage + "/" + kComplete));
    if (!is_complete) {
        return {};
    }
    // Any step may be the last one before a crash: the next opening goes on with those that are left.
    for (const std::string name : {"/state", "/blocks"}) {
        SANQUAN_TRY_ASSIGN(const bool is_staged, is_present(env, stage + name));
        if (is_staged) {
            SANQUAN_TRY(remove_all(data_directory + name));
            SANQUAN_TRY(env.rename_file(stage + name, data_directory + name));
            SANQUAN_TRY(env.sync_directory(data_directory));
        }
    }
    // The gateway's index of the blocks that are gone.
    SANQUAN_TRY(remove_all(data_directory + "/index"));
    log(LogLevel::kInfo, "snapshot_installed");
    return discard_snapshot(env, data_directory);
}

Status discard_snapshot(Env& env, const std::string& data_directory) {
    const std::string stage = stage_of(data_directory);
    // ORDER: the outline goes first: without it whatever a crash leaves belongs to nothing.
    SANQUAN_TRY_ASSIGN(const bool has_outline, is_present(env, stage + "/" + kOutline));
    if (has_outline) {
        SANQUAN_TRY(env.remove_file(stage + "/" + kOutline));
        SANQUAN_TRY(env.sync_directory(stage));
    }
    return remove_all(stage);
}

}  // namespace sanquan::node
