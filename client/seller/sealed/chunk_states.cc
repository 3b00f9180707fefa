#include "client/seller/sealed/chunk_states.h"

#include <fcntl.h>

#include <algorithm>
#include <array>
#include <system_error>

#include "client/support/open_file.h"
#include "ledger/crypto/random.h"
#include "ledger/proof/big_endian.h"

namespace sanquan::seller {
namespace {

Status write_chunk_states(const std::filesystem::path& path, const std::string& fingerprint,
                          const OfferedFile& file,
                          const std::function<bool(std::uint64_t)>& go_on) {
    SANQUAN_TRY_ASSIGN(const OpenFile out, OpenFile::open(path, O_WRONLY | O_CREAT | O_EXCL));
    const SealedLayout layout = layout_of(file);
    ChunkReader reader(file);
    SANQUAN_TRY(reader.start(0, layout.chunks()));
    const Bytes key = random_bytes(kDigestBytes);
    SANQUAN_TRY(out.write_at(0, key));
    ChunkTagger tagger(key);
    Sha256State state = sha256_start();
    while (!reader.is_done()) {
        const std::uint64_t first = reader.next();
        if (!go_on(first * kSealedChunkBytes)) {
            return fail(Code::kFileNotReady, "the service is stopping");
        }
        SANQUAN_TRY_ASSIGN(const ByteView batch, reader.read_batch());
        Bytes states;
        for (std::uint64_t index = first; index < reader.next(); ++index) {
            const ByteView chunk =
                batch.substr((index - first) * kSealedChunkBytes, kSealedChunkBytes);
            state = state_after(layout, index, state, chunk);
            states.append(state.view()).append(tagger.tag(index, chunk, state));
        }
        SANQUAN_TRY(out.write_at(chunk_entry_offset(first), states));
    }
    return state.hex() == fingerprint
               ? out.sync()
               : fail(Code::kFileChanged, "the file no longer has the registered fingerprint");
}

}  // namespace

ChunkTagger::ChunkTagger(ByteView key) {
    SANQUAN_ASSERT(context_ != nullptr && key.size() == kDigestBytes &&
                   EVP_EncryptInit_ex(context_.get(), EVP_aes_256_gcm(), nullptr, as_octets(key),
                                      nullptr) == 1);
}

Bytes ChunkTagger::tag(std::uint64_t index, ByteView chunk, const Sha256State& after) {
    Bytes nonce(4, '\0');
    append_u64(nonce, index);
    EVP_CIPHER_CTX* context = context_.get();
    SANQUAN_ASSERT(EVP_EncryptInit_ex(context, nullptr, nullptr, nullptr, as_octets(nonce)) == 1);
    int written = 0;
    for (const ByteView part : {chunk, after.view()}) {
        SANQUAN_ASSERT(part.empty() ||
                       EVP_EncryptUpdate(context, nullptr, &written, as_octets(part),
                                         static_cast<int>(part.size())) == 1);
    }
    std::array<std::uint8_t, kChunkTagBytes> tag{};
    SANQUAN_ASSERT(EVP_EncryptFinal_ex(context, tag.data(), &written) == 1 &&
                   EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_GET_TAG, kChunkTagBytes, tag.data()) ==
                       1);
    return Bytes(as_view(tag.data(), tag.size()));
}

SealedLayout layout_of(const OfferedFile& file) {
    return {file.salt.size() + file.source->facts().size};
}

std::uint64_t ChunkReader::offset_of(std::uint64_t chunk) const {
    return std::min(chunk * kSealedChunkBytes, layout_.length);
}

Status ChunkReader::start(std::uint64_t first, std::uint64_t end) {
    next_ = first;
    end_ = end;
    const std::uint64_t salt = file_.salt.size();
    const std::uint64_t begin = std::max(offset_of(first), salt);
    return file_.source->start(begin - salt, offset_of(end) - begin);
}

Result<ByteView> ChunkReader::read_batch() {
    const std::uint64_t end = std::min(next_ + kChunksPerBatch, end_);
    batch_.resize(offset_of(end) - offset_of(next_));
    std::size_t filled = next_ == 0 ? file_.salt.copy(batch_.data(), batch_.size()) : 0;
    while (filled < batch_.size()) {
        SANQUAN_TRY_ASSIGN(const std::size_t count,
                           file_.source->read(std::span(batch_).subspan(filled)));
        filled += count;
    }
    next_ = end;
    return ByteView(batch_);
}

std::filesystem::path chunk_states_path(const std::filesystem::path& folder,
                                        const std::string& fingerprint) {
    return folder / "sealed" / "states" / fingerprint;
}

Status save_chunk_states(const std::filesystem::path& folder, const std::string& fingerprint,
                         const OfferedFile& file, const std::function<bool(std::uint64_t)>& go_on) {
    const auto path = chunk_states_path(folder, fingerprint);
    std::error_code error;
    if (std::filesystem::exists(path, error)) {
        return {};
    }
    SANQUAN_TRY(make_private_folder(folder));
    SANQUAN_TRY(make_private_folder(path.parent_path()));
    // `sell` and `serve` may both be at it.
    const std::string draft = fmt::format("{}.{}.tmp", path.string(), random_number());
    Status saved = write_chunk_states(draft, fingerprint, file, go_on);
    if (saved) {
        std::filesystem::rename(draft, path, error);
        saved = error ? fail(Code::kIo, "cannot save the states: " + error.message()) : Status();
    }
    std::filesystem::remove(draft, error);
    return saved;
}

}  // namespace sanquan::seller
