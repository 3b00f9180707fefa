#include "client/backup/age.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <cstring>
#include <set>
#include <sstream>
#include <utility>

#include "client/support/read_file.h"
#include "client/support/visible.h"
#include "ledger/crypto/secret_file.h"

namespace sanquan::backup {
namespace {

constexpr std::size_t kRecipientsBytesMax = 65'536;
constexpr std::size_t kAgeComplaintBytesMax = 512;
constexpr const char* kNoOutput = "/dev/null";

// Unlike a pipe it never blocks, and unlike a temporary file it leaves no secret on a disk.
Result<OpenFile> make_memory_file(ByteView content) {
    const int descriptor = ::memfd_create("age", MFD_CLOEXEC);
    auto file = OpenFile::open("/proc/self/fd/" + std::to_string(descriptor), O_RDWR);
    ::close(descriptor);
    SANQUAN_TRY(file ? file->write_at(0, content) : Status());
    return file;
}

Status run_age(std::vector<std::string> words, const OpenFile& input,
               const std::filesystem::path& to) {
    SANQUAN_TRY_ASSIGN(const auto complaints, make_memory_file(""));
    const auto output =
        OpenFile::open(to, to == kNoOutput ? O_WRONLY : O_WRONLY | O_CREAT | O_EXCL);
    if (!output) {
        return fail(Code::kIo, to.string() + ": " + output.error().context);
    }
    std::vector<char*> raw(words.size() + 1);
    std::ranges::transform(words, raw.begin(), [](std::string& word) { return word.data(); });
    posix_spawn_file_actions_t actions{};
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, input.descriptor(), STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, output->descriptor(), STDOUT_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, complaints.descriptor(), STDERR_FILENO);
    ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    pid_t child = 0;
    const int error = ::posix_spawnp(&child, "age", &actions, nullptr, raw.data(), environ);
    ::posix_spawn_file_actions_destroy(&actions);
    if (error != 0) {
        return fail(Code::kIo, words.front() + ": " + std::strerror(error));
    }
    if (int status = 0; ::waitpid(child, &status, 0) == child && status == 0) {
        return {};
    }
    std::string said(kAgeComplaintBytesMax, '\0');
    said.resize(complaints.read_at(0, said).value_or(0));
    return fail(Code::kIo, visible(said.substr(0, said.find('\n'))));
}

}  // namespace

Result<Recipients> load_recipients(const Language& language,
                                   const std::vector<std::string>& given) {
    // SECURITY: a private key that was given by mistake must not be repeated in a message.
    const auto is_private = [](const std::string& text) {
        return text.find("AGE-SECRET-KEY-") != std::string::npos;
    };
    std::set<std::string> keys;
    for (std::string text : given) {
        if (std::error_code ignored; std::filesystem::exists(text, ignored) ||
                                     (!text.starts_with("age1") && !is_private(text))) {
            SANQUAN_TRY_ASSIGN(text, read_whole_file(text, kRecipientsBytesMax));
        }
        if (is_private(text)) {
            return fail(
                Code::kBadRequest,
                language.say("this is a private key, which belongs in the safe; `age-keygen -y "
                             "FILE` prints its public key",
                             "这是私钥，应另行妥善保管；可用 `age-keygen -y 文件` 输出其公钥"));
        }
        std::istringstream lines{std::string(without_byte_order_mark(text))};
        for (std::string line; std::getline(lines >> std::ws, line);) {
            if (!line.starts_with('#')) {
                keys.insert(line.substr(0, line.find_last_not_of(" \t\r") + 1));
            }
        }
    }
    Recipients recipients(keys.begin(), keys.end());
    SANQUAN_TRY_ASSIGN(const auto nothing, make_memory_file(""));
    if (const Status tried = encrypt_file(recipients, nothing, kNoOutput); !tried) {
        return fail(Code::kBadRequest,
                    language.say("cannot encrypt backups ({0}); check the public keys, and that "
                                 "the package age is installed",
                                 "无法加密备份（{0}）；请核对公钥，并确认已安装 age 软件包",
                                 tried.error().context));
    }
    return recipients;
}

Status encrypt_file(const Recipients& recipients, const OpenFile& from,
                    const std::filesystem::path& to) {
    std::vector<std::string> words{"age"};
    for (const std::string& key : recipients) {
        words.push_back("--recipient=" + key);
    }
    return run_age(std::move(words), from, to);
}

Status decrypt_file(ByteView identity, const std::filesystem::path& from,
                    const std::filesystem::path& to) {
    SANQUAN_TRY_ASSIGN(const auto key, make_memory_file(without_byte_order_mark(identity)));
    return run_age({"age", "--decrypt", "--identity=-", "--", from.string()}, key, to);
}

Status check_identity(ByteView identity, const std::filesystem::path& file) {
    return decrypt_file(identity, file, kNoOutput);
}

}  // namespace sanquan::backup
