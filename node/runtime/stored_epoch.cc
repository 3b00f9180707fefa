#include "node/runtime/stored_epoch.h"

#include <algorithm>

#include "node/catchup/checked_range.h"
#include "node/catchup/epoch_ends.h"
#include "node/net/peer_message.h"

namespace sanquan::node {
namespace {

// Adds what tells whether an earlier life of this validator may have signed in the epoch (SPEC 9.1, 9.10).
Status load_beginning(const RunnerParts& parts, ByteView base_header, consensus::EpochInfo& info) {
    if (parts.recorder == nullptr) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const BlockHeader base, decode_header(base_header));
    SANQUAN_TRY_ASSIGN(const TimeMs joined, parts.recorder->marks().load_joined());
    info.base_view = base.view;
    info.predates_log = base.time < joined;
    return {};
}

}  // namespace

Result<consensus::EpochInfo> load_epoch(const RunnerParts& parts, const ExecutedBlock& head) {
    const EpochPlan::Span& span = head.epochs->at(head.height().next());
    consensus::EpochInfo info;
    info.epoch = span.validators.epoch;
    info.validators = static_cast<std::uint16_t>(span.validators.validators.size());
    info.base = genesis_block_digest(parts.chain);
    if (parts.vote_key != nullptr) {
        const auto& all = span.validators.validators;
        const auto own = std::find_if(all.begin(), all.end(), [&](const Validator& validator) {
            return validator.vote_key == parts.vote_key->public_key();
        });
        if (own != all.end()) {
            info.own = ReplicaIndex{static_cast<std::uint16_t>(own - all.begin())};
        }
    }
    if (span.first.value > 0) {
        info.base_height = Height{span.first.value - 1};
        SANQUAN_TRY_ASSIGN(const SetChange end,
                           load_epoch_end(parts.chain, parts.blocks, span.validators, span.first));
        info.base = block_digest(parts.chain, end.header);
        SANQUAN_TRY_ASSIGN(info.base_certificate, decode_certificate(end.certificate));
        if (is_of_restart(*info.base_certificate)) {
            info.base_certificate.reset();  // it would convince nobody: others catch up
        }
        SANQUAN_TRY(load_beginning(parts, end.header, info));
    }
    return info;
}

Result<consensus::RestoredState> load_replica_state(const RunnerParts& parts,
                                                    const ExecutedBlock& head) {
    consensus::RestoredState state;
    SANQUAN_TRY_ASSIGN(state.epoch, load_epoch(parts, head));
    state.halted = parts.recorder != nullptr && parts.recorder->marks().is_halted();
    state.finalized.digest = state.epoch.base;
    state.finalized.height = state.epoch.base_height;
    // The last block of the epoch that has a finalization of its own: a batch of commits shares the last one's.
    for (Height height = head.height(); height > state.epoch.base_height; --height.value) {
        SANQUAN_TRY_ASSIGN(const Bytes bytes, parts.blocks.certificate(height));
        SANQUAN_TRY_ASSIGN(const auto certificate, decode_certificate(bytes));
        SANQUAN_TRY_ASSIGN(const BlockDigest digest, parts.blocks.digest(height));
        if (certificate.subject.digest == digest) {
            state.finalized = {certificate.subject.view, digest, height, false, certificate};
            break;
        }
    }
    return state;
}

}  // namespace sanquan::node
