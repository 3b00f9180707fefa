#include <fcntl.h>
#include <sys/file.h>

#include <cerrno>

#include "client/support/open_file.h"
#include "client/support/wait_notice.h"

namespace sanquan::inline support {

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

}  // namespace sanquan::inline support
