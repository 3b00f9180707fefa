// A file on its way to the buyer's disk. It gets its name only once its fingerprint is right.
//
// FILE.part holds the bytes so far. FILE.part.json says what they belong to, and its lock keeps a second command waiting.
// Neither is needed to avoid a second order, which the ledger prevents. Main thread only.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>

#include "client/support/open_file.h"
#include "client/support/running_digest.h"
#include "client/support/session.h"
#include "client/trade/buy/buyer.h"
#include "client/trade/download.h"

namespace sanquan::trade {

// kDownloadTooLarge if a file of `size` bytes is not wanted, or `needed` more bytes do not fit beside `path`.
Status check_room(const Session& session, const std::filesystem::path& path, std::uint64_t size,
                  std::uint64_t needed, std::uint64_t size_max);

class IncomingFile final : public Receiver {
  public:
    // Waits while another command receives the same file. kIo, kBadRequest (`path` is not a regular file).
    static Result<std::unique_ptr<IncomingFile>> open(Buyer& buyer,
                                                      const std::filesystem::path& path,
                                                      std::uint64_t size_max);
    IncomingFile(const Session& session, HashAlgorithm algorithm, std::filesystem::path path,
                 std::uint64_t size_max);
    // Leaves its two files behind only if there is something to resume.
    ~IncomingFile() override;
    IncomingFile(const IncomingFile&) = delete;
    IncomingFile& operator=(const IncomingFile&) = delete;

    // The file's name with a suffix.
    [[nodiscard]] std::string beside(const char* suffix) const { return path_.string() + suffix; }
    // Whether FILE is there with this fingerprint, salted by FILE.salt if that exists. It reads FILE once.
    Result<bool> is_present(const Bytes& content);

    // The reference of the use that an earlier command chose for this download under `grant`; else empty.
    [[nodiscard]] std::string use_under(const std::string& grant) const;
    // Stores the reference durably. Call it before the use is recorded.
    Status note_use(const std::string& grant, const std::string& reference);

    // Keeps and hashes the bytes so far if they belong to `content`, and drops them otherwise.
    Status resume(const Bytes& content);
    Status restart(const Bytes& content);
    Status drop_bytes();

    [[nodiscard]] std::uint64_t received() const override { return received_; }
    // kDownloadTooLarge; kSellerAnswerInvalid if the bytes so far had another shape.
    Status begin(const FileShape& shape) override;
    Status write(ByteView piece) override;
    // For a caller that checks the fingerprint itself.
    Status write_unhashed(ByteView piece);

    [[nodiscard]] std::uint64_t size() const override { return shape_ ? shape_->size : 0; }
    [[nodiscard]] bool is_complete() const { return shape_ && shape_->size == received_; }
    // The fingerprint of the bytes so far.
    [[nodiscard]] Bytes fingerprint() const { return Bytes(digest_.digest().view()); }

    // Gives the bytes the file's name, and saves their salt as FILE.salt. No more bytes may follow this or reject().
    Status publish();
    // Ends the download because FILE is already right.
    Status keep();
    // Keeps the bytes as FILE.rejected, as evidence for a complaint.
    Status reject();

  private:
    Status lock(TimeSource& time);
    void load_note();
    Status save_note(bool is_durable);
    Status hash_part(std::uint64_t length);
    void start_hash();
    Status move_part(const std::string& name);

    const Session& session_;
    HashAlgorithm algorithm_;
    std::filesystem::path path_;
    std::uint64_t size_max_;
    std::optional<OpenFile> note_;
    std::optional<OpenFile> part_;
    Bytes content_;
    std::optional<FileShape> shape_;
    std::string grant_;
    std::string use_;
    std::optional<Bytes> present_;  // the fingerprint of FILE
    std::uint64_t received_ = 0;
    RunningDigest digest_{algorithm_};
};

}  // namespace sanquan::trade
