#include "node/catchup/checked_range.h"

#include "ledger/base/limits.h"
#include "node/executor/block_rules.h"

namespace sanquan::node {
namespace {

// The headers, which follow each other and block `previous`; that becomes the digest of the last one.
Result<std::vector<BlockHeader>> link_headers(const Chain& chain, const std::vector<Bytes>& headers,
                                              BlockDigest& previous) {
    std::vector<BlockHeader> linked;
    for (const Bytes& bytes : headers) {
        SANQUAN_TRY_ASSIGN(const BlockHeader header, decode_header(bytes));
        if (header.parent != previous) {
            return fail(Code::kBlockInvalid, "the headers of a range do not follow its blocks");
        }
        previous = block_digest(chain, bytes);
        linked.push_back(header);
    }
    return linked;
}

Status check_subject(const consensus::Certificate& certificate, const BlockDigest& last) {
    const consensus::Vote& subject = certificate.subject;
    return subject.kind == consensus::VoteKind::kFinalize && subject.digest == last
               ? Status()
               : fail(Code::kCertificateInvalid, "it does not finalize the end of the range");
}

// SECURITY: the keys of an epoch that is over, which may be stolen by now, certify nothing of another one.
Status check_epoch(const consensus::Certificate& certificate, Epoch epoch) {
    return certificate.subject.epoch == epoch
               ? Status()
               : fail(Code::kCertificateInvalid, "it is of another epoch than the blocks");
}

bool ends_with_restart(const Block& last, const consensus::Certificate& certificate) {
    return last.transactions.size() == 1 && last.header.is_boundary() &&
           (is_of_restart(certificate) || certificate.subject.epoch == last.header.epoch.next());
}

}  // namespace

Result<std::vector<BlockHeader>> check_headers(const Chain& chain, Verifier& verifier,
                                               const std::vector<Bytes>& headers,
                                               BlockDigest previous,
                                               const consensus::Certificate& certificate) {
    SANQUAN_TRY_ASSIGN(auto checked, link_headers(chain, headers, previous));
    SANQUAN_TRY(check_subject(certificate, previous));
    for (const BlockHeader& header : checked) {
        SANQUAN_TRY(check_epoch(certificate, header.epoch));
    }
    SANQUAN_TRY(verifier.check(certificate));
    return checked;
}

Result<std::vector<SharedBlock>> check_blocks(const Chain& chain, const RangeMessage& message) {
    std::vector<SharedBlock> blocks;
    for (const Bytes& raw : message.blocks) {
        SANQUAN_TRY_ASSIGN(auto block, decode_whole_block(raw, chain));
        if (block.header.height.value != message.first.value + blocks.size() ||
            (!blocks.empty() && block.header.parent != blocks.back()->digest)) {
            return fail(Code::kBlockInvalid, "the blocks of a range do not follow each other");
        }
        blocks.push_back(std::make_shared<const Block>(std::move(block)));
    }
    return blocks;
}

Result<CheckedRange> check_range(const Chain& chain, Verifier& verifier,
                                 const RangeMessage& message) {
    CheckedRange range;
    SANQUAN_TRY_ASSIGN(range.blocks, check_blocks(chain, message));
    range.certificate = *message.certificate;
    const Block& last = *range.blocks.back();
    range.is_restart = ends_with_restart(last, range.certificate);
    if (range.is_restart) {
        BlockDigest end = last.digest;
        SANQUAN_TRY_ASSIGN(const auto successors, link_headers(chain, message.headers, end));
        SANQUAN_TRY(check_subject(range.certificate, end));
        range.last = successors.empty() ? last.header : successors.back();
        return range;
    }
    for (const SharedBlock& block : range.blocks) {
        SANQUAN_TRY(check_epoch(range.certificate, block->header.epoch));
    }
    SANQUAN_TRY_ASSIGN(const auto headers, check_headers(chain, verifier, message.headers,
                                                         last.digest, range.certificate));
    range.last = headers.empty() ? last.header : headers.back();
    // It is stored with each of the blocks. Further up it would prove the first ones to nobody (range_server.cc, prover.cc).
    if (range.last.height.value - message.first.value > limits::kUnfinalizedDepthMax) {
        return fail(Code::kCertificateInvalid, "it finalizes a block far above the range");
    }
    return range;
}

std::optional<CheckedRange> check_lone_restart(const Chain& chain, Verifier& verifier,
                                               RangeMessage message) {
    if (message.blocks.size() != 1) {
        return std::nullopt;
    }
    const auto block = decode_block(message.blocks.front(), chain);
    if (!block || block->header.height <= message.first ||
        block->header.height.value - message.first.value > limits::kUnfinalizedDepthMax) {
        return std::nullopt;
    }
    message.first = block->header.height;
    auto range = check_range(chain, verifier, message);
    return range && range->is_restart ? std::optional(std::move(*range)) : std::nullopt;
}

}  // namespace sanquan::node
