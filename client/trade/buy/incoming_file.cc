#include "client/trade/buy/incoming_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <cerrno>
#include <cstddef>
#include <system_error>
#include <utility>

#include "client/api/buyer_files.h"
#include "client/support/file_digest.h"
#include "client/support/patience.h"
#include "client/support/progress.h"
#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "client/support/write_file.h"
#include "ledger/codec/strict_json.h"

namespace sanquan::trade {
namespace {

namespace fs = std::filesystem;

// The note is padded to one sector, so that a single write replaces all of it.
constexpr std::size_t kNoteBytes = 512;
constexpr std::size_t kRereadBytes = 1U << 20U;
// The disk works while the download runs, so that the last sync is short.
constexpr std::uint64_t kWriteBackBytes = 32U << 20U;
constexpr int kOpenFlags = O_RDWR | O_CREAT | O_NOFOLLOW;
constexpr mode_t kOpenMode = 0666;

tl::unexpected<Error> cannot_write(const std::string& name) {
    const std::string reason = std::generic_category().message(errno);
    return fail(Code::kIo, "cannot write " + name + ": " + reason);
}

fs::path folder_of(const fs::path& file) {
    return file.has_parent_path() ? file.parent_path() : ".";
}

struct stat status_of(const OpenFile& file) {
    struct stat status = {};
    ::fstat(file.descriptor(), &status);
    return status;
}

}  // namespace

Status check_room(const Session& session, const fs::path& path, std::uint64_t size,
                  std::uint64_t needed, std::uint64_t size_max) {
    std::error_code ignored;  // space() then answers the largest number
    const std::uint64_t room = fs::space(folder_of(path), ignored).available;
    if (size <= size_max && needed <= room) {
        return {};
    }
    return fail(Code::kDownloadTooLarge,
                session.say("the seller announces {0} bytes, and there is room for {1}",
                            "卖方声明文件有 {0} 字节，但只能容纳 {1} 字节", size,
                            std::min(needed > size ? room / 2 : room, size_max)));
}

IncomingFile::IncomingFile(const Session& session, HashAlgorithm algorithm, fs::path path,
                           std::uint64_t size_max)
    : session_(session), algorithm_(algorithm), path_(std::move(path)), size_max_(size_max) {}

Result<std::unique_ptr<IncomingFile>> IncomingFile::open(Buyer& buyer, const fs::path& path,
                                                         std::uint64_t size_max) {
    std::error_code ignored;
    const fs::file_status status = fs::status(path, ignored);
    if (!path.has_filename() || path == "-" ||
        (fs::exists(status) && !fs::is_regular_file(status))) {
        return buyer.stop(Code::kBadRequest, BuyObstacle::kOutputNotFile);
    }
    auto file =
        std::make_unique<IncomingFile>(buyer.session, buyer.chain().content_hash(), path, size_max);
    SANQUAN_TRY(file->lock(buyer.time));
    file->load_note();
    auto part = OpenFile::open(file->beside(".part"), kOpenFlags, kOpenMode);
    if (!part) {
        return cannot_write(file->beside(".part"));
    }
    file->part_.emplace(*std::move(part));
    SANQUAN_TRY(file->save_note(/*is_durable=*/false));  // fails on a full disk
    return file;
}

IncomingFile::~IncomingFile() {
    const bool has_bytes = part_ && status_of(*part_).st_size > 0;
    if (part_ && !has_bytes) {
        ::unlink(beside(".part").c_str());
    }
    if (note_ && !has_bytes && use_.empty()) {
        ::unlink(beside(".part.json").c_str());
    }
}

Status IncomingFile::lock(TimeSource& time) {
    const std::string name = beside(".part.json");
    Progress progress(session_, session_.say("waiting for another command that receives",
                                             "正在等待另一条命令接收"));
    for (const Poll poll(time);; poll.again()) {
        auto note = OpenFile::open(name, kOpenFlags, kOpenMode);
        if (!note) {
            return cannot_write(path_.string());
        }
        // Where the file system has no locks, the fingerprint still catches mixed bytes.
        const Status locked = note->lock(/*wait=*/false);
        const bool is_taken = !locked && locked.error().code == Code::kAddressInUse;
        // The last holder may have removed the file between the two calls.
        if (!is_taken && status_of(*note).st_nlink > 0) {
            note_.emplace(*std::move(note));
            return {};
        }
        progress.update(visible(path_.string()));
    }
}

void IncomingFile::load_note() {
    std::string text(kNoteBytes, ' ');
    const auto parsed = ::pread(note_->descriptor(), text.data(), text.size(), 0) > 0
                            ? parse_strict_json(text)
                            : fail(Code::kNotFound);
    if (!parsed || !parsed->is_object()) {
        return;
    }
    const auto note = api::SavedDownload::read(parsed->get_object()).value_or(api::SavedDownload());
    content_ = from_hex(note.content()).value_or(Bytes());
    grant_ = note.grant();
    use_ = note.use();
    if (note.has_size()) {
        shape_ = FileShape{note.size(), from_hex(note.salt()).value_or(Bytes())};
    }
}

Status IncomingFile::save_note(bool is_durable) {
    boost::json::object note{{"content", to_hex(content_)}, {"grant", grant_}, {"use", use_}};
    if (shape_) {
        note["size"] = std::to_string(shape_->size);
        note["salt"] = to_hex(shape_->salt);
    }
    std::string text = boost::json::serialize(note);
    text.resize(kNoteBytes, ' ');
    if (::pwrite(note_->descriptor(), text.data(), text.size(), 0) != std::ssize(text) ||
        (is_durable && ::fsync(note_->descriptor()) != 0)) {
        return cannot_write(beside(".part.json"));
    }
    if (is_durable) {
        sync_folder_of(path_);
    }
    return {};
}

Result<bool> IncomingFile::is_present(const Bytes& content) {
    std::error_code ignored;
    if (!present_ && fs::exists(path_, ignored)) {
        const Bytes line = read_whole_file(beside(".salt"), kNoteBytes).value_or(Bytes());
        const Bytes salt = parse_salt(line.substr(0, 2 * kDigestBytes)).value_or(Bytes());
        SANQUAN_TRY_ASSIGN(const std::string hex,
                           load_file_digest(session_, algorithm_, path_.string(), salt));
        present_ = from_hex(hex).value_or(Bytes());
    }
    return present_ == content;
}

std::string IncomingFile::use_under(const std::string& grant) const {
    return grant == grant_ ? use_ : std::string();
}

Status IncomingFile::note_use(const std::string& grant, const std::string& reference) {
    grant_ = grant;
    use_ = reference;
    return save_note(/*is_durable=*/true);
}

void IncomingFile::start_hash() {
    digest_ = RunningDigest(algorithm_, shape_ ? shape_->salt : Bytes());
    received_ = 0;
}

Status IncomingFile::hash_part(std::uint64_t length) {
    Progress progress(session_, session_.say("checking the bytes so far", "正在核对已接收的部分"));
    start_hash();
    std::string piece(kRereadBytes, '\0');
    while (received_ < length) {
        const ssize_t count =
            ::pread(part_->descriptor(), piece.data(), piece.size(), static_cast<off_t>(received_));
        if (count <= 0) {
            return fail(Code::kIo, "cannot read " + beside(".part"));
        }
        digest_.add(ByteView(piece).substr(0, static_cast<std::size_t>(count)));
        received_ += static_cast<std::uint64_t>(count);
        progress.update(std::to_string(received_ * 100 / length) + '%');
    }
    return {};
}

Status IncomingFile::resume(const Bytes& content) {
    const auto length = static_cast<std::uint64_t>(status_of(*part_).st_size);
    if (std::exchange(content_, content) != content || length == 0 || length > size()) {
        return drop_bytes();
    }
    return hash_part(length);
}

Status IncomingFile::restart(const Bytes& content) {
    content_ = content;
    return drop_bytes();
}

Status IncomingFile::drop_bytes() {
    shape_.reset();
    start_hash();
    return ::ftruncate(part_->descriptor(), 0) == 0 ? Status() : cannot_write(beside(".part"));
}

Status IncomingFile::begin(const FileShape& shape) {
    if (received_ > 0 && shape != shape_) {
        return fail(Code::kSellerAnswerInvalid, "the file's size or salt has changed");
    }
    SANQUAN_TRY(check_room(session_, path_, shape.size, shape.size - received_, size_max_));
    if (received_ > 0) {
        return {};
    }
    shape_ = shape;
    start_hash();
    return save_note(/*is_durable=*/false);
}

Status IncomingFile::write(ByteView piece) {
    digest_.add(piece);
    return write_unhashed(piece);
}

Status IncomingFile::write_unhashed(ByteView piece) {
    while (!piece.empty()) {
        const ssize_t step = ::pwrite(part_->descriptor(), piece.data(), piece.size(),
                                      static_cast<off_t>(received_));
        if (step <= 0) {
            return cannot_write(beside(".part"));
        }
        const auto count = static_cast<std::size_t>(step);
        piece.remove_prefix(count);
        received_ += count;
        if (received_ % kWriteBackBytes < count) {
            ::sync_file_range(part_->descriptor(), 0, 0, SYNC_FILE_RANGE_WRITE);
        }
    }
    return {};
}

Status IncomingFile::move_part(const std::string& name) {
    if (::fdatasync(part_->descriptor()) != 0 ||
        ::rename(beside(".part").c_str(), name.c_str()) != 0) {
        return cannot_write(name);
    }
    part_.reset();
    sync_folder_of(path_);
    return {};
}

Status IncomingFile::publish() {
    // Replacing an equal file would only disturb its readers, such as a service on the same machine.
    if (present_ == content_) {
        return keep();
    }
    if (shape_ && !shape_->salt.empty()) {
        SANQUAN_TRY(replace_file(beside(".salt"), to_hex(shape_->salt) + '\n'));
    } else {
        ::unlink(beside(".salt").c_str());
    }
    SANQUAN_TRY(move_part(path_.string()));
    ::unlink(beside(".rejected").c_str());  // a later complaint is about this file
    present_ = content_;
    use_.clear();
    return {};
}

Status IncomingFile::keep() {
    use_.clear();
    return drop_bytes();
}

Status IncomingFile::reject() { return move_part(beside(".rejected")); }

}  // namespace sanquan::trade
