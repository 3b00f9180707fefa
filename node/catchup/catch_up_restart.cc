// CatchUp, second part: a restart whose blocks exceed one frame (consensus/SPEC.md, "Rules of the node").
//
// The restart's block comes first. Its order names the block below, and each block names its parent, so the leading group's
// signatures vouch for every part before it is kept. The whole is then checked and stored like a restart that came at once.
#include <algorithm>
#include <array>
#include <utility>

#include "contracts/governance/restart.h"
#include "node/catchup/catch_up.h"
#include "node/executor/block_rules.h"
#include "node/executor/restart_signers.h"

namespace sanquan::node {

void CatchUp::begin_gathering(const std::shared_ptr<CheckedRange>& range) {
    if (const Status status = check_order(*range); !status) {
        refused(appending_from_, status.error());
        return;
    }
    const auto now = Clock::now();
    appending_ = {parts_.executor.head()->height().next(), range->blocks.back()->header.height};
    gathering_ = {range, {}, now, now + RangePlan::kArrivalLimit};
    gather(now);
}

Status CatchUp::check_order(const CheckedRange& range) const {
    const Block& block = *range.blocks.back();
    const Bytes& raw = block.transactions.front();
    if (is_of_restart(range.certificate) && parts_.restart_order != raw) {
        return fail(Code::kCertificateInvalid, "no validators have followed this restart yet");
    }
    SANQUAN_TRY_ASSIGN(const auto order, decode_transaction(raw, parts_.chain));
    const auto* restart = contracts::restart_order(std::array{&order});
    if (restart == nullptr || restart->parent() != block.header.parent.view()) {
        return fail(Code::kBlockInvalid,
                    "the block holds no order to restart the ledger on its parent");
    }
    return check_restart_signers(
        order, parts_.chain, *parts_.executor.head(),
        [this](const PublicKey& key, ByteView message, ByteView signature) {
            return parts_.verifier.check(key, message, signature);
        });
}

void CatchUp::gather(Clock::time_point now) {
    const BlockHeader& lowest = gathering_.range->blocks.front()->header;
    if (lowest.height <= parts_.executor.head()->height().next()) {
        append(std::exchange(gathering_.range, nullptr));
        return;
    }
    const auto peers = parts_.network.connected();
    const auto peer = std::find_if(peers.begin(), peers.end(), [this](const PeerInfo& one) {
        return one.key == appending_from_;
    });
    if (peer == peers.end() || now > gathering_.deadline) {
        abandon_gathering(
            {Code::kNotFound, "the peer offered a restart and did not send its blocks"});
        return;
    }
    gathering_.peer = peer->number;
    gathering_.asked = now;
    parts_.network.send(peer->number, Lane::kCatchUp,
                        encode_peer_message(FetchBlockMessage{lowest.parent}));
}

void CatchUp::on_block(PeerNumber from, const BlockMessage& message) {
    if (gathering_.range == nullptr || from != gathering_.peer) {
        return;
    }
    std::vector<SharedBlock>& blocks = gathering_.range->blocks;
    const BlockHeader& child = blocks.front()->header;
    if (message.digest != child.parent) {
        return;
    }
    // BOUND: heights fall by one, from at most kUnfinalizedDepthMax above the head (check_lone_restart).
    auto block = decode_whole_block(message.block, parts_.chain);
    if (!block || block->digest != child.parent || block->header.height.next() != child.height) {
        abandon_gathering(
            {Code::kBlockInvalid, "a part of a restart is not the block that was asked for"});
        return;
    }
    blocks.insert(blocks.begin(), std::make_shared<const Block>(std::move(*block)));
    const auto now = Clock::now();
    gathering_.deadline = now + RangePlan::kArrivalLimit;
    gather(now);
}

void CatchUp::abandon_gathering(const Error& error) {
    gathering_.range.reset();
    appending_.reset();
    refused(appending_from_, error);
    ask_more();
}

}  // namespace sanquan::node
