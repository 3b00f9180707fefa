#include "node/catchup/epoch_ends.h"

#include <cstdint>

#include "contracts/governance/epochs.h"
#include "ledger/codec/canonical.h"
#include "ledger/codec/proof.pb.h"
#include "ledger/proof/big_endian.h"
#include "node/catchup/checked_range.h"

namespace sanquan::node {
namespace {

Bytes epoch_end_key(std::uint64_t epoch) {
    Bytes key = "epoch-end/";
    append_u64(key, epoch);
    return key;
}

}  // namespace

Result<SetChange> load_epoch_end(const Chain& chain, const BlockStore& blocks,
                                 const ValidatorSet& next, Height first) {
    // A store with every block keeps no ends, and damage among other records must not hide its blocks.
    std::optional<Bytes> kept;
    if (blocks.first_height() != Height{} || !blocks.is_damaged()) {
        SANQUAN_TRY_ASSIGN(kept, blocks.extra(epoch_end_key(next.epoch.value - 1)));
    }
    if (kept) {
        SANQUAN_TRY_ASSIGN(const auto end, decode<wire::SetChange>(*kept, kTrustBytesMax));
        return SetChange{end.header(), encode(end.certificate()), end.validator_set(),
                         end.restart()};
    }
    const auto load_block = [&](Height height) -> Result<Block> {
        SANQUAN_TRY_ASSIGN(Bytes raw, blocks.block(height));
        return decode_block(std::move(raw), chain);
    };
    const Height boundary{first.value - 1};
    SANQUAN_TRY_ASSIGN(const Block block, load_block(boundary));
    SetChange end{block.header_bytes, {}, encode_validator_set(next), {}};
    SANQUAN_TRY_ASSIGN(end.certificate, blocks.certificate(boundary));
    SANQUAN_TRY_ASSIGN(const auto certificate, decode_certificate(end.certificate));
    if (is_of_restart(certificate)) {
        // The order ends the epoch itself, or stands on the block that does.
        const bool is_restart = certificate.subject.digest == block.digest;
        SANQUAN_TRY_ASSIGN(const Block restart, load_block(is_restart ? boundary : first));
        if (restart.transactions.empty()) {
            return fail(Code::kCorrupt,
                        "an epoch ends with neither signatures nor a restart order");
        }
        end.restart = restart.transactions.front();
    }
    return end;
}

Result<Bytes> load_trust_file(const Genesis& genesis, const BlockStore& blocks,
                              const ReadView& state, Epoch epoch) {
    std::vector<SetChange> ends;
    for (Epoch next{1}; next <= epoch; next = next.next()) {
        const contracts::EpochSpan span = contracts::epoch_of(state, next);
        SANQUAN_TRY_ASSIGN(SetChange end,
                           load_epoch_end(genesis.chain, blocks, span.validators, span.first));
        ends.push_back(std::move(end));
    }
    return make_trust_file(genesis, ends);
}

Result<std::vector<std::pair<Bytes, Bytes>>> make_epoch_end_entries(ByteView trust_file) {
    SANQUAN_TRY_ASSIGN(const auto file, decode<wire::TrustFile>(trust_file, kTrustBytesMax));
    std::vector<std::pair<Bytes, Bytes>> entries;
    for (const wire::SetChange& end : file.changes()) {
        // SECURITY: verify_trust() skips the certificate beside a restart order, and consensus would pass a signed one on.
        SANQUAN_TRY_ASSIGN(const auto certificate, decode_certificate(encode(end.certificate())));
        if (!end.restart().empty() && !is_of_restart(certificate)) {
            return fail(Code::kCertificateInvalid, "a restart carries validators' signatures");
        }
        entries.emplace_back(epoch_end_key(entries.size()), encode(end));
    }
    return entries;
}

Status verify_kept_epoch_ends(const Genesis& genesis, const BlockStore& blocks,
                              const ReadView& state) {
    Epoch epoch{};
    for (const Epoch latest = contracts::latest_epoch(state).validators.epoch; epoch < latest;
         epoch = epoch.next()) {
        SANQUAN_TRY_ASSIGN(const auto kept, blocks.extra(epoch_end_key(epoch.value)));
        if (!kept) {
            break;
        }
    }
    SANQUAN_TRY_ASSIGN(const Bytes file, load_trust_file(genesis, blocks, state, epoch));
    SANQUAN_TRY(verify_trust(genesis.chain.id, file));
    return {};
}

}  // namespace sanquan::node
