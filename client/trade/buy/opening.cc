#include "client/trade/buy/opening.h"

#include <future>
#include <utility>

#include "client/support/progress.h"

namespace sanquan::trade {
namespace {

Result<ReleasedCopy> released_copy(const wire::SealedOrderRecord& seal) {
    const auto content = Digest::from_bytes(seal.content());
    const auto root = MerkleRoot::from_bytes(seal.root());
    const auto key = AesKey::from_bytes(seal.key());
    if (!content || !root || !key) {
        return fail(Code::kBadAnswer, "the order's key, root or content is malformed");
    }
    return ReleasedCopy{*content, *root, {seal.length()}, *key};
}

// Stops at the first bad chunk. A second thread opens the next part while this one writes.
Status write_opened(const Session& session, const CopyFile& copy, Opener& opener,
                    IncomingFile& file) {
    Progress progress(session, session.say("opening the copy", "正在解密副本"));
    std::uint64_t offset = 0;
    Bytes sealed;
    Bytes next;
    const auto open_next = [&]() -> Status {
        SANQUAN_TRY(copy.read_part(offset, sealed));
        offset += sealed.size();
        next.clear();
        opener.add(sealed, next);
        return {};
    };
    SANQUAN_TRY(open_next());
    const std::uint64_t salt = copy.salt_bytes();
    SANQUAN_TRY(file.begin({copy.layout().length - salt, next.substr(0, salt)}));
    next.erase(0, salt);
    Bytes plain;
    while (!next.empty() && !opener.first_bad_chunk()) {
        progress.update(std::to_string(offset * 100 / copy.size()) + '%');
        std::swap(plain, next);
        auto opening = std::async(std::launch::async, open_next);
        const Status written = file.write_unhashed(plain);
        SANQUAN_TRY(opening.get());
        SANQUAN_TRY(written);
    }
    return {};
}

}  // namespace

Result<std::optional<wire::ProveBadChunk>> open_copy(const Session& session, const CopyFile& copy,
                                                     const wire::SealedOrderRecord& seal,
                                                     IncomingFile& file) {
    SANQUAN_TRY_ASSIGN(const ReleasedCopy released, released_copy(seal));
    if (!copy.is_complete() || copy.layout().length != seal.length()) {
        return fail(Code::kCopyLost);
    }
    Opener opener(released.key, released.layout, released.content);
    SANQUAN_TRY(file.restart(seal.content()));
    SANQUAN_TRY(write_opened(session, copy, opener, file));
    if (opener.is_right()) {
        SANQUAN_TRY(file.publish());
        return std::nullopt;
    }
    SANQUAN_TRY(file.drop_bytes());
    BadChunkProver prover(released.layout, opener.first_bad_chunk().value_or(0));
    SANQUAN_TRY(copy.read_all(session.say("making the proof", "正在生成证据"),
                              [&](ByteView part) { prover.add(part); }));
    auto proof = prover.proof();
    // SECURITY: the damage may have happened on this disk, and even a refused proof discloses its chunk.
    if (!proof || judge_bad_chunk(released, *proof) != ChunkVerdict::kBad) {
        return fail(Code::kCopyLost);
    }
    return proof;
}

}  // namespace sanquan::trade
