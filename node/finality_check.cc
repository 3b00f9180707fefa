#include "node/finality_check.h"

#include <algorithm>
#include <string>

#include "ledger/base/limits.h"
#include "ledger/codec/block.pb.h"
#include "ledger/codec/canonical.h"
#include "ledger/proof/trust.h"

namespace sanquan::node {
namespace {

constexpr std::size_t kStoredVoteBytesMax = 256;

auto not_final(const std::string& why) { return fail(Code::kCertificateInvalid, why); }

}  // namespace

Status FinalityCheck::add_certificate(const Block& block, const Bytes& bytes,
                                      const ValidatorSet& validators) {
    SANQUAN_TRY_ASSIGN(const auto certificate,
                       decode<wire::Certificate>(bytes, limits::kCertificateBytesMax));
    SANQUAN_TRY_ASSIGN(const auto vote,
                       decode<wire::Vote>(certificate.vote(), kStoredVoteBytesMax));
    SANQUAN_TRY_ASSIGN(const auto digest, BlockDigest::from_bytes(vote.digest()));
    // SECURITY: the index may hold invented entries, so it serves only to refuse.
    if (const auto place = blocks_.find_block(digest); place && *place < block.header.height) {
        return not_final("its certificate finalizes an earlier block");
    }
    if (certificate.signatures_size() == 0) {
        awaited_.emplace(digest, std::nullopt);
        return {};
    }
    if (vote.epoch() != block.header.epoch.value ||
        (digest != block.digest && vote.view() <= block.header.view.value)) {
        return not_final("its certificate belongs neither to it nor to a descendant");
    }
    if (bytes != verified_) {
        SANQUAN_TRY(check_finalization(chain_, validators, certificate, digest));
        found_.signatures += static_cast<std::uint64_t>(certificate.signatures_size());
        awaited_.emplace(digest, validator_set_digest(chain_, encode_validator_set(validators)));
        verified_ = bytes;
    }
    return {};
}

Status FinalityCheck::add_block(const Block& block, bool is_restart) {
    const BlockHeader& header = block.header;
    // SECURITY: new validators cannot vouch for the block that appoints them.
    if (is_after_unproven_boundary_ && !is_restart) {
        return not_final("the validators of the epoch before did not certify its end");
    }
    last_ = header.height;
    while (const auto entry = awaited_.extract(block.digest)) {
        const std::optional<ValidatorSetDigest>& signers = entry.mapped();
        if (!signers && !is_restart) {
            return not_final("nobody signed its certificate, and it is not a restart");
        }
        if (signers && *signers != header.validators) {
            return not_final("other validators than its own signed its certificate");
        }
        if (signers && !found_.is_start_proven && last_ >= began_at_) {
            SANQUAN_TRY(prove_validators(header));
            found_.is_start_proven = last_ > began_at_;
        }
        found_.proven = last_;
    }
    if (last_ == began_at_ && found_.proven != last_) {
        return not_final("the snapshot's block has no certificate of its own");
    }
    is_after_unproven_boundary_ =
        last_ > began_at_ && header.is_boundary() && found_.proven != last_;
    return {};
}

Status FinalityCheck::prove_validators(const BlockHeader& header) const {
    const Result<Bytes> file = load_trust_(header.epoch);
    if (!file && file.error().code == Code::kIo) {
        return tl::unexpected(file.error());
    }
    if (!file) {
        return not_final("the chain of epochs from genesis is broken: " + to_string(file.error()));
    }
    SANQUAN_TRY_ASSIGN(const TrustChain trust, verify_trust(chain_.id, *file));
    if (validator_set_digest(chain_, encode_validator_set(trust.sets.back())) !=
        header.validators) {
        return not_final("the snapshot's validators do not follow from genesis");
    }
    return {};
}

Result<Finality> FinalityCheck::finish() const {
    // A restart is stored in one batch with the blocks that it makes final.
    if (std::any_of(awaited_.begin(), awaited_.end(),
                    [](const auto& one) { return !one.second; })) {
        return not_final("an unsigned certificate names a restart that is not among the blocks");
    }
    Finality finality = found_;
    if (!finality.is_start_proven) {
        finality.proven = began_at_;  // only the unproven state vouches for a restart above it
    }
    // A node that stops while it fetches blocks may hold a certificate from at most this far above them.
    if (last_.value - finality.proven.value > limits::kUnfinalizedDepthMax) {
        return not_final("no certificate proves the blocks above " +
                         std::to_string(finality.proven.value));
    }
    return finality;
}

}  // namespace sanquan::node
