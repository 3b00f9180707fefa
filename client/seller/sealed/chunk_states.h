// SHA-256's state after each chunk of a served file. It is computed once per content, and shared by all its orders.
//
// grammar: FOLDER/sealed/states/FINGERPRINT = key (32 bytes) || for each chunk: state (32) || tag (16)
//          tag = AES-256-GMAC(key, nonce = the chunk's index, chunk || state)
// The file gets its name only if the states end in the fingerprint. So a chunk that has its tag is the registered one,
// whatever has happened to the served file. The tag is checked several times faster than the state. Any thread.
#pragma once

#include <openssl/evp.h>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

#include "client/seller/storage/file_locator.h"
#include "ledger/proof/sealed_copy.h"

namespace sanquan::seller {

// BOUND: a running sealed download holds this many chunks three times.
constexpr std::uint64_t kChunksPerBatch = 16;

constexpr std::size_t kChunkTagBytes = 16;
constexpr std::size_t kChunkEntryBytes = kDigestBytes + kChunkTagBytes;

constexpr std::uint64_t chunk_entry_offset(std::uint64_t index) {
    return kDigestBytes + (index * kChunkEntryBytes);
}

class ChunkTagger {
  public:
    // `key` has 32 bytes.
    explicit ChunkTagger(ByteView key);

    Bytes tag(std::uint64_t index, ByteView chunk, const Sha256State& after);

  private:
    std::unique_ptr<EVP_CIPHER_CTX, void (*)(EVP_CIPHER_CTX*)> context_{EVP_CIPHER_CTX_new(),
                                                                        &EVP_CIPHER_CTX_free};
};

SealedLayout layout_of(const OfferedFile& file);

// Reads the salt and the file as one message, in batches of whole chunks.
class ChunkReader {
  public:
    explicit ChunkReader(const OfferedFile& file) : file_(file), layout_(layout_of(file)) {}

    // Chunks `first` to `end` - 1 will be read.
    Status start(std::uint64_t first, std::uint64_t end);
    // The next batch, which is valid until the next call.
    Result<ByteView> read_batch();

    [[nodiscard]] std::uint64_t next() const { return next_; }
    [[nodiscard]] bool is_done() const { return next_ == end_; }

  private:
    [[nodiscard]] std::uint64_t offset_of(std::uint64_t chunk) const;

    const OfferedFile& file_;
    SealedLayout layout_;
    std::uint64_t next_ = 0;
    std::uint64_t end_ = 0;
    Bytes batch_;
};

std::filesystem::path chunk_states_path(const std::filesystem::path& folder,
                                        const std::string& fingerprint);

// Does nothing if they exist. `go_on` hears the bytes read so far, and may stop the work. kFileChanged, kStoreUnavailable.
Status save_chunk_states(const std::filesystem::path& folder, const std::string& fingerprint,
                         const OfferedFile& file, const std::function<bool(std::uint64_t)>& go_on);

}  // namespace sanquan::seller
