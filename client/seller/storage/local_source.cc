// A file on this machine. Its version is its inode, size and times; nobody can set the change time back.
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <chrono>
#include <thread>
#include <tuple>

#include "client/seller/storage/source.h"
#include "client/support/open_file.h"

namespace sanquan::seller {
namespace {

using FileStatus = struct stat;

auto version_parts(const FileStatus& status) {
    return std::tuple(status.st_ino, status.st_size, status.st_mtim.tv_sec, status.st_mtim.tv_nsec,
                      status.st_ctim.tv_sec, status.st_ctim.tv_nsec);
}

std::string version_text(const FileStatus& status) {
    return std::apply([](auto... parts) { return fmt::format("{} {} {}.{} {}.{}", parts...); },
                      version_parts(status));
}

// File times advance in steps. A second write within the same step would leave the version as it is.
void wait_for_next_time_step(const FileStatus& status) {
    using std::chrono::milliseconds;
    const auto step = status.st_ctim.tv_nsec == 0 ? milliseconds(2'000) : milliseconds(20);
    const auto age = std::chrono::system_clock::now().time_since_epoch() -
                     std::chrono::seconds(status.st_ctim.tv_sec) -
                     std::chrono::nanoseconds(status.st_ctim.tv_nsec);
    if (std::chrono::abs(age) < step) {
        std::this_thread::sleep_for(step - age);
    }
}

class LocalSource final : public Source {
  public:
    LocalSource(SourceFacts facts, OpenFile file, const FileStatus& status)
        : Source(std::move(facts)), file_(std::move(file)), opened_(status) {}

    Status start(std::uint64_t first, std::uint64_t length) override {
        position_ = static_cast<off_t>(first);
        ::posix_fadvise(file_.descriptor(), position_, 0, POSIX_FADV_SEQUENTIAL);
        if (length > 0) {
            char probe = 0;
            SANQUAN_TRY(read({&probe, 1}));
            --position_;
        }
        return {};
    }

    Result<std::size_t> read(std::span<char> buffer) override {
        const ssize_t count = ::pread(file_.descriptor(), buffer.data(), buffer.size(), position_);
        // ORDER: a writer changes the times before the bytes, so look at the times after reading.
        FileStatus now{};
        if (count < 0 || ::fstat(file_.descriptor(), &now) != 0) {
            return fail(Code::kStoreUnavailable, "cannot read the file: " + last_system_error());
        }
        if (count == 0 || version_parts(now) != version_parts(opened_)) {
            return fail(Code::kFileChanged, "the file changed while it was being read");
        }
        position_ += count;
        return static_cast<std::size_t>(count);
    }

  private:
    OpenFile file_;
    FileStatus opened_;
    off_t position_ = 0;
};

}  // namespace

std::string local_version(const std::filesystem::path& file) {
    FileStatus status{};
    return ::stat(file.c_str(), &status) == 0 ? version_text(status) : std::string();
}

Result<std::unique_ptr<Source>> open_local_source(const std::filesystem::path& file) {
    // Without O_NONBLOCK, opening a named pipe would wait for a writer.
    auto opened = OpenFile::open(file, O_RDONLY | O_NONBLOCK);
    if (!opened) {
        const bool is_missing = opened.error().code == Code::kNotFound;
        return fail(is_missing ? Code::kFileNotServed : Code::kStoreUnavailable,
                    opened.error().context);
    }
    FileStatus status{};
    if (::fstat(opened->descriptor(), &status) != 0 || !S_ISREG(status.st_mode)) {
        return fail(Code::kFileNotServed, "it is not a regular file");
    }
    wait_for_next_time_step(status);
    std::error_code error;
    const auto canonical = std::filesystem::canonical(file, error);
    SourceFacts facts{(error ? file : canonical).string(), version_text(status),
                      static_cast<std::uint64_t>(status.st_size)};
    auto source = std::make_unique<LocalSource>(std::move(facts), *std::move(opened), status);
    SANQUAN_TRY(source->start(0, source->facts().size));
    return source;
}

}  // namespace sanquan::seller
