#include "client/support/write_file.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>

namespace sanquan::inline support {
namespace {

namespace fs = std::filesystem;

// Into what is no file, such as a terminal or a pipe.
Status write_to_device(const fs::path& device, const std::string& content) {
    std::ofstream stream(device, std::ios::binary);
    stream << content;
    stream.flush();
    return stream ? Status() : fail(Code::kIo, "cannot write " + device.string());
}

}  // namespace

Status write_file(const fs::path& file, const std::string& content, bool owner_only,
                  bool executable) {
    const mode_t mode = owner_only ? 0600 : (executable ? 0755 : 0644);
    const int descriptor = ::open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (descriptor < 0) {
        return fail(Code::kIo, "cannot create " + file.string() + ": " + std::strerror(errno));
    }
    std::size_t written = 0;
    while (written < content.size()) {
        const ssize_t step =
            ::write(descriptor, content.data() + written, content.size() - written);
        if (step < 0) {
            const int error = errno;
            ::close(descriptor);
            return fail(Code::kIo, "cannot write " + file.string() + ": " + std::strerror(error));
        }
        written += static_cast<std::size_t>(step);
    }
    const bool synced = ::fsync(descriptor) == 0;
    if (::close(descriptor) != 0 || !synced) {
        return fail(Code::kIo, "cannot sync " + file.string());
    }
    return {};
}

Status replace_file(const fs::path& file, const std::string& content) {
    std::error_code error;
    const fs::file_status present = fs::status(file, error);
    if (fs::exists(present) && !fs::is_regular_file(present)) {
        return write_to_device(file, content);
    }
    // The file itself, not a symbolic link to it, is replaced.
    const fs::path target = fs::exists(present) ? fs::canonical(file, error) : file;
    const fs::path beside = target.string() + ".tmp";
    fs::remove(beside, error);  // of a command that was interrupted
    Status status = write_file(beside, content, /*owner_only=*/false);
    if (status && fs::exists(present)) {
        fs::permissions(beside, present.permissions(), error);
    }
    if (status) {
        fs::rename(beside, target, error);
        status = error ? fail(Code::kIo, "cannot replace " + file.string() + ": " + error.message())
                       : Status();
    }
    if (!status) {
        fs::remove(beside, error);
    }
    return status;
}

}  // namespace sanquan::inline support
