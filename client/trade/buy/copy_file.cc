#include "client/trade/buy/copy_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <system_error>
#include <utility>

#include "client/support/progress.h"
#include "client/support/session.h"
#include "client/support/wait_notice.h"
#include "ledger/proof/big_endian.h"

namespace sanquan::trade {
namespace {

constexpr std::size_t kCopyHeadBytes = 16;
// BOUND: all that is in memory at once is a few of these.
constexpr std::uint64_t kCopyPartBytes = 64 * kSealedPieceBytes;
// The disk works while the download runs, so that the sync before the confirmation is short.
constexpr std::uint64_t kCopyWriteBackBytes = 32U << 20U;

}  // namespace

std::filesystem::path copy_path(const ReceiveOptions& options, const std::string& order) {
    return options.out.string() + '.' + client::encode_segment(order) + ".sealed";
}

CopyFile::CopyFile(const Session& session, std::filesystem::path path, OpenFile file,
                   std::uint64_t size_max)
    : session_(session), path_(std::move(path)), file_(std::move(file)), size_max_(size_max) {}

CopyFile::~CopyFile() {
    if (std::error_code error; std::filesystem::is_empty(path_, error)) {
        std::filesystem::remove(path_, error);
    }
}

Result<std::unique_ptr<CopyFile>> CopyFile::open(const Session& session,
                                                 const ReceiveOptions& options,
                                                 const std::string& order) {
    const auto path = copy_path(options, order);
    auto opened = OpenFile::open(path, O_RDWR | O_CREAT | O_NOFOLLOW);
    if (!opened) {
        return fail(Code::kIo, path.string() + ": " + opened.error().context);
    }
    auto copy = std::make_unique<CopyFile>(session, path, *std::move(opened), options.size_max);
    Bytes head(kCopyHeadBytes, '\0');
    SANQUAN_TRY_ASSIGN(const std::size_t count, copy->file_.read_at(0, head));
    std::error_code error;
    const std::uint64_t stored = std::filesystem::file_size(path, error);
    if (error) {
        return fail(Code::kIo, path.string() + ": " + error.message());
    }
    if (count == kCopyHeadBytes && copy->take_shape(load_u64(head), load_u64(head.substr(8)))) {
        copy->received_ = std::min(stored - kCopyHeadBytes, copy->size());
    }
    return copy;
}

Status CopyFile::named(Status status) const {
    if (!status) {
        status.error().context.insert(0, path_.string() + ": ");
    }
    return status;
}

// Not every size is that of a copy, because the last piece has no state.
bool CopyFile::take_shape(std::uint64_t size, std::uint64_t salt_bytes) {
    const SealedLayout layout{size - (size / kSealedPieceBytes * kDigestBytes)};
    has_shape_ = size <= kSealedLengthMax && layout.copy_size() == size &&
                 (salt_bytes == 0 || salt_bytes == kDigestBytes) && salt_bytes <= layout.length;
    layout_ = has_shape_ ? layout : SealedLayout();
    salt_bytes_ = has_shape_ ? salt_bytes : 0;
    return has_shape_;
}

Status CopyFile::begin(const FileShape& shape) {
    const bool fits = received_ > 0 ? shape.size == size() && shape.salt.size() == salt_bytes_
                                    : take_shape(shape.size, shape.salt.size());
    if (!fits) {
        return fail(Code::kSellerAnswerInvalid, "the copy's size is impossible, or has changed");
    }
    const std::uint64_t plain = layout_.length - salt_bytes_;
    SANQUAN_TRY(check_room(session_, path_, plain, size() - received_ + plain, size_max_));
    if (received_ > 0) {
        return {};
    }
    hasher_ = CopyHasher(layout_);
    Bytes head;
    append_u64(head, size());
    append_u64(head, salt_bytes_);
    return named(file_.write_at(0, head));
}

Status CopyFile::write(ByteView piece) {
    SANQUAN_TRY(named(file_.write_at(kCopyHeadBytes + received_, piece)));
    hasher_.add(piece);
    received_ += piece.size();
    if (received_ % kCopyWriteBackBytes < piece.size()) {
        ::sync_file_range(file_.descriptor(), 0, 0, SYNC_FILE_RANGE_WRITE);
    }
    return {};
}

Status CopyFile::drop_bytes() {
    has_shape_ = false;
    received_ = 0;
    return named(::ftruncate(file_.descriptor(), 0) == 0 ? Status()
                                                         : fail(Code::kIo, last_system_error()));
}

Status CopyFile::resume() {
    hasher_ = CopyHasher(layout_);
    return read_all(session_.say("checking the bytes so far", "正在核对已接收的部分"),
                    [this](ByteView part) { hasher_.add(part); });
}

Result<MerkleRoot> CopyFile::finish() {
    const Wait wait("waiting for the disk to store the copy", "正在等待磁盘保存副本");
    SANQUAN_TRY(named(file_.sync()));
    sync_folder_of(path_);
    const auto root = hasher_.root();
    return root ? Result<MerkleRoot>(*root) : fail(Code::kInternal, "the copy is not complete");
}

Status CopyFile::read_part(std::uint64_t offset, Bytes& part) const {
    part.resize(std::min(kCopyPartBytes, received_ - offset));
    const auto count = file_.read_at(kCopyHeadBytes + offset, part);
    return named(count && *count == part.size() ? Status() : fail(Code::kIo, "cannot read it"));
}

Status CopyFile::read_all(const std::string& doing,
                          const std::function<void(ByteView)>& take) const {
    Progress progress(session_, doing);
    Bytes part;
    for (std::uint64_t offset = 0; offset < received_; offset += part.size()) {
        SANQUAN_TRY(read_part(offset, part));
        take(part);
        progress.update(std::to_string(offset * 100 / received_) + '%');
    }
    return {};
}

}  // namespace sanquan::trade
