// The sealed copy of one order on the buyer's disk. The lock of the IncomingFile covers it. One thread at a time.
//
// grammar: FILE.ORDER.sealed = u64(size of the copy) || u64(bytes of salt) || the copy so far
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include "client/support/open_file.h"
#include "client/support/session.h"
#include "client/trade/buy/receive.h"
#include "ledger/proof/sealed_copy.h"

namespace sanquan::trade {

std::filesystem::path copy_path(const ReceiveOptions& options, const std::string& order);

class CopyFile final : public Receiver {
  public:
    // Keeps what an earlier run has received. kIo.
    static Result<std::unique_ptr<CopyFile>> open(const Session& session,
                                                  const ReceiveOptions& options,
                                                  const std::string& order);
    CopyFile(const Session& session, std::filesystem::path path, OpenFile file,
             std::uint64_t size_max);
    // Leaves the file behind only if it holds something.
    ~CopyFile() override;
    CopyFile(const CopyFile&) = delete;
    CopyFile& operator=(const CopyFile&) = delete;

    [[nodiscard]] std::uint64_t received() const override { return received_; }
    [[nodiscard]] std::uint64_t size() const override { return layout_.copy_size(); }
    // kDownloadTooLarge unless there is room for the plain file too; kSellerAnswerInvalid.
    Status begin(const FileShape& shape) override;
    Status write(ByteView piece) override;
    Status drop_bytes();

    [[nodiscard]] bool is_complete() const { return has_shape_ && received_ == size(); }
    [[nodiscard]] const SealedLayout& layout() const { return layout_; }
    [[nodiscard]] std::uint64_t salt_bytes() const { return salt_bytes_; }

    // Prepares to go on after the bytes so far.
    Status resume();
    // The root of the complete copy, which is safe on the disk when this returns.
    Result<MerkleRoot> finish();

    // Replaces `part` by the next bytes from `offset` on; there are none at the end.
    Status read_part(std::uint64_t offset, Bytes& part) const;
    // Hands on all bytes so far, and shows its progress as `doing`.
    Status read_all(const std::string& doing, const std::function<void(ByteView)>& take) const;

  private:
    Status named(Status status) const;
    bool take_shape(std::uint64_t size, std::uint64_t salt_bytes);

    const Session& session_;
    std::filesystem::path path_;
    OpenFile file_;
    std::uint64_t size_max_;
    bool has_shape_ = false;
    SealedLayout layout_;
    std::uint64_t salt_bytes_ = 0;
    std::uint64_t received_ = 0;
    CopyHasher hasher_{{}};
};

}  // namespace sanquan::trade
