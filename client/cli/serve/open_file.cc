#include "client/cli/serve/open_file.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <system_error>

#include "client/cli/shell/wait_notice.h"

namespace sanquan::cli {

std::string last_system_error() { return std::generic_category().message(errno); }

Result<OpenFile> OpenFile::open(const std::filesystem::path& file, int flags) {
    const int descriptor = ::open(file.c_str(), flags | O_CLOEXEC, 0600);
    if (descriptor < 0) {
        const Code code = errno == ENOENT ? Code::kNotFound : Code::kIo;
        return fail(code, "cannot open the file: " + last_system_error());
    }
    return OpenFile(descriptor);
}

OpenFile::~OpenFile() {
    if (descriptor_ >= 0) {
        ::close(descriptor_);
    }
}

Status make_private_folder(const std::filesystem::path& folder) {
    std::error_code error;
    if (std::filesystem::create_directories(folder, error)) {
        std::filesystem::permissions(folder, std::filesystem::perms::owner_all, error);
    }
    return error ? fail(Code::kIo, "cannot create " + folder.string() + ": " + error.message())
                 : Status();
}

Result<OpenFile> lock_file(const std::filesystem::path& file, bool wait) {
    auto lock = OpenFile::open(file, O_RDWR | O_CREAT);
    if (!lock) {
        return fail(Code::kIo, file.string() + ": " + lock.error().context);
    }
    const Wait waiting("waiting for another command to unlock " + file.string(),
                       "正在等待另一条命令解锁 " + file.string());
    if (::flock(lock->descriptor(), wait ? LOCK_EX : LOCK_EX | LOCK_NB) != 0) {
        const Code code = errno == EWOULDBLOCK ? Code::kAddressInUse : Code::kIo;
        return fail(code, "cannot lock " + file.string() + ": " + last_system_error());
    }
    return lock;
}

}  // namespace sanquan::cli
