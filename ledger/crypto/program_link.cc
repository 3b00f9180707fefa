// A key behind an outside program, which answers one line with one line (docs/operate/devices.md).
#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>
#include <tuple>
#include <utility>

#include "ledger/crypto/device_link.h"
#include "ledger/crypto/device_pin.h"

namespace sanquan {
namespace {

using ProgramClock = std::chrono::steady_clock;

constexpr std::size_t kAnswerBytesMax = 1'024;
constexpr std::size_t kReasonBytesMax = 200;
constexpr auto kLeavingTime = std::chrono::milliseconds(200);

constexpr std::array<std::pair<std::string_view, Code>, 6> kProgramRefusals = {{
    {"absent", Code::kDeviceAbsent},
    {"locked", Code::kDeviceLocked},
    {"missing", Code::kDeviceKeyMissing},
    {"exists", Code::kDeviceKeyExists},
    {"unsupported", Code::kDeviceUnsupported},
    {"failed", Code::kDeviceFailed},
}};

// The program gets a process group of its own, no blocked signals and no other descriptor.
// SECURITY: its standard error is dropped, since it might show the PIN there.
int spawn_program(std::string program, int socket, ::pid_t& process) {
    ::posix_spawn_file_actions_t actions;
    ::posix_spawn_file_actions_init(&actions);
    ::posix_spawn_file_actions_adddup2(&actions, socket, STDIN_FILENO);
    ::posix_spawn_file_actions_adddup2(&actions, socket, STDOUT_FILENO);
    ::posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
    ::posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
    ::posix_spawnattr_t attributes;
    ::posix_spawnattr_init(&attributes);
    ::sigset_t signals;
    ::sigemptyset(&signals);
    ::posix_spawnattr_setsigmask(&attributes, &signals);
    ::sigfillset(&signals);
    ::posix_spawnattr_setsigdefault(&attributes, &signals);
    ::posix_spawnattr_setflags(
        &attributes, POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    const std::array<char*, 2> arguments = {program.data(), nullptr};
    const int error =
        ::posix_spawn(&process, program.c_str(), &actions, &attributes, arguments.data(), environ);
    ::posix_spawnattr_destroy(&attributes);
    ::posix_spawn_file_actions_destroy(&actions);
    return error;
}

// Made by hand, because to_hex() would leave a copy that is not wiped.
SecretBytes hex_of_secret(ByteView secret) {
    constexpr std::string_view kDigits = "0123456789abcdef";
    SecretBytes hex(2 * secret.size());
    for (std::size_t i = 0; i < secret.size(); ++i) {
        const unsigned octet = static_cast<unsigned char>(secret[i]);
        hex.data()[2 * i] = kDigits[octet >> 4U];
        hex.data()[(2 * i) + 1] = kDigits[octet & 15U];
    }
    return hex;
}

class ProgramLink final : public DeviceLink {
  public:
    explicit ProgramLink(const DeviceAddress& address) : address_(address) {}
    ProgramLink(const ProgramLink&) = delete;
    ProgramLink& operator=(const ProgramLink&) = delete;
    ~ProgramLink() override {
        if (process_ > 0) {
            ::shutdown(socket_, SHUT_WR);
            end_ = ProgramClock::now() + kLeavingTime;
            std::ignore = await(POLLRDHUP);
            ::kill(-process_, SIGKILL);
            while (::waitpid(process_, nullptr, 0) < 0 && errno == EINTR) {
            }
        }
        if (socket_ >= 0) {
            ::close(socket_);
        }
    }

    Result<PublicKey> connect(std::optional<KeyAlgorithm> create) override {
        if (address_.key_name.empty()) {
            return fail(Code::kKeyAddressInvalid, "name the key with ?key=NAME");
        }
        // Each new key has a new name, which must not earn a refused PIN another try.
        const std::string device = address_.program + " " + (create ? "" : address_.key_name);
        SANQUAN_TRY_ASSIGN(pin_, DevicePin::read(address_.pin_file, device));
        pin_hex_ = hex_of_secret(pin_.view());
        SANQUAN_TRY(start());
        const std::string head = create ? "create 1 " : "open 1 ";
        const std::string tail = create ? " " + std::string(name(*create)) : "";
        SANQUAN_TRY_ASSIGN(const std::string answer,
                           ask({head, address_.key_name, " ", pin_hex_.view(), tail}, "key"));
        auto key = parse_device_key(answer);
        return key ? key : not_understood();
    }

    Result<Bytes> sign(ByteView message) override {
        SANQUAN_TRY_ASSIGN(const std::string answer, ask({"sign ", to_hex(message)}, "signature"));
        auto signature = from_hex(answer);
        return signature ? signature : not_understood();
    }

  private:
    static tl::unexpected<Error> not_understood() {
        return fail(Code::kDeviceFailed, "the program's answer does not follow the protocol");
    }
    static tl::unexpected<Error> ended() {
        return fail(Code::kDeviceAbsent, "the program ended without an answer");
    }

    Status start() {
        std::array<int, 2> ends = {-1, -1};
        int error = 0;
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) == 0) {
            socket_ = ends[0];
            error = spawn_program(address_.program, ends[1], process_);
            ::close(ends[1]);
        } else {
            error = errno;
        }
        if (error != 0) {
            process_ = 0;
            return fail(Code::kDeviceAbsent,
                        "cannot start the program: " + std::generic_category().message(error));
        }
        return {};
    }

    // What follows the word `wanted` in the answer.
    Result<std::string> ask(std::initializer_list<ByteView> request, std::string_view wanted) {
        end_ = ProgramClock::now() + address_.timeout;
        for (const ByteView part : request) {
            SANQUAN_TRY(send(part));
        }
        SANQUAN_TRY(send("\n"));
        SANQUAN_TRY_ASSIGN(const std::string line, receive_line());
        const std::string word = line.substr(0, line.find(' '));
        std::string rest = line.substr(std::min(word.size() + 1, line.size()));
        if (word == wanted) {
            return rest;
        }
        if (word == "wrong-pin") {
            return pin_.refused();
        }
        for (const auto& [refusal, code] : kProgramRefusals) {
            if (word == refusal) {
                return fail(code, "the program says: " + word + reason_to_show(std::move(rest)));
            }
        }
        return not_understood();
    }

    // SECURITY: the program's words go into logs and to clients.
    [[nodiscard]] std::string reason_to_show(std::string reason) const {
        if (reason.empty() || reason.find(pin_.view()) != std::string::npos ||
            reason.find(pin_hex_.view()) != std::string::npos) {
            return "";
        }
        std::ranges::replace_if(reason, [](char c) { return c < ' ' || c > '~'; }, '?');
        return " " + reason.substr(0, kReasonBytesMax);
    }

    Status await(short event) {
        while (true) {
            const auto left =
                std::chrono::ceil<std::chrono::milliseconds>(end_ - ProgramClock::now());
            if (left.count() <= 0) {
                return fail(Code::kDeviceSlow, "the program gave no answer in time");
            }
            ::pollfd watched{socket_, event, 0};
            if (::poll(&watched, 1, static_cast<int>(left.count())) > 0) {
                return {};
            }
        }
    }

    Status send(ByteView bytes) {
        while (!bytes.empty()) {
            SANQUAN_TRY(await(POLLOUT));
            const ::ssize_t count =
                ::send(socket_, bytes.data(), bytes.size(), MSG_NOSIGNAL | MSG_DONTWAIT);
            if (count < 0 && errno != EAGAIN && errno != EINTR) {
                return ended();
            }
            bytes.remove_prefix(static_cast<std::size_t>(std::max<::ssize_t>(count, 0)));
        }
        return {};
    }

    Result<std::string> receive_line() {
        std::string line(kAnswerBytesMax, '\0');
        std::size_t filled = 0;
        while (filled < line.size()) {
            SANQUAN_TRY(await(POLLIN));
            const ::ssize_t count =
                ::recv(socket_, line.data() + filled, line.size() - filled, MSG_DONTWAIT);
            if (count == 0 || (count < 0 && errno != EAGAIN && errno != EINTR)) {
                return ended();
            }
            filled += static_cast<std::size_t>(std::max<::ssize_t>(count, 0));
            if (const std::size_t end = line.find('\n'); end != std::string::npos) {
                // A second line would be taken for the answer to the next request.
                return end + 1 == filled ? Result<std::string>(line.substr(0, end))
                                         : not_understood();
            }
        }
        return not_understood();
    }

    const DeviceAddress& address_;
    DevicePin pin_;
    SecretBytes pin_hex_;
    int socket_ = -1;
    ::pid_t process_ = 0;
    ProgramClock::time_point end_;  // of the present request
};

}  // namespace

std::unique_ptr<DeviceLink> make_program_link(const DeviceAddress& address) {
    return std::make_unique<ProgramLink>(address);
}

}  // namespace sanquan
