#include "ledger/crypto/key_device.h"

#include <algorithm>
#include <condition_variable>
#include <csignal>
#include <functional>
#include <mutex>
#include <thread>
#include <utility>

#include "ledger/crypto/device_link.h"

namespace sanquan {
namespace {

// Every statement on the ledger begins with "sanquan/" (digest.h), so this is none.
constexpr std::string_view kCheckMessage = "Does this Sanquan key still sign?";
constexpr auto kClosingTime = std::chrono::milliseconds(1'000);
// Anybody can ask for a handshake, and must not make the process load a module each time.
constexpr auto kHandshakePause = std::chrono::milliseconds(200);

// The link to a device, made anew when it is needed. One thread at a time.
class DeviceConnection {
  public:
    using Question = std::function<Result<Bytes>(DeviceLink&)>;

    explicit DeviceConnection(DeviceAddress address) : address_(std::move(address)) {}

    [[nodiscard]] const DeviceAddress& address() const { return address_; }
    void close() { link_.reset(); }
    // The last failure, if it was only a moment ago.
    [[nodiscard]] Status just_now() const {
        if (link_ || std::chrono::steady_clock::now() >= failed_ + kHandshakePause) {
            return {};
        }
        return tl::unexpected(failure_);
    }

    Result<PublicKey> connect(std::optional<KeyAlgorithm> create) {
        auto link =
            address_.program.empty() ? make_token_link(address_) : make_program_link(address_);
        SANQUAN_TRY_ASSIGN(PublicKey key, link->connect(create));
        if (!check_key_admissible(key) || (create && key.algorithm != *create)) {
            return fail(Code::kDeviceFailed, "it gave an invalid public key");
        }
        link_ = std::move(link);
        return key;
    }

    Result<Bytes> ask(const PublicKey& key, const Question& question) {
        const bool was_connected = link_ != nullptr;
        auto answer = ask_once(key, question);
        // The device may have gone and come back since the last question.
        if (!answer && was_connected &&
            (answer.error().code == Code::kDeviceAbsent ||
             answer.error().code == Code::kDeviceFailed)) {
            return ask_once(key, question);
        }
        return answer;
    }

  private:
    Status connect_to(const PublicKey& key) {
        SANQUAN_TRY_ASSIGN(const PublicKey found, connect(std::nullopt));
        if (found != key) {
            return fail(Code::kDeviceKeyMissing,
                        "it holds the key " + found.id().hex() + ", not " + key.id().hex());
        }
        return {};
    }

    Result<Bytes> ask_once(const PublicKey& key, const Question& question) {
        const Status connected = link_ ? Status() : connect_to(key);
        auto answer = connected ? question(*link_) : tl::unexpected(connected.error());
        if (!answer) {
            close();
            failure_ = answer.error();
            failed_ = std::chrono::steady_clock::now();
        }
        return answer;
    }

    const DeviceAddress address_;
    std::unique_ptr<DeviceLink> link_;
    Error failure_;
    std::chrono::steady_clock::time_point failed_;
};

using DeviceJob = std::function<Result<Bytes>(DeviceConnection&)>;

// What the callers and a device's thread share.
struct DeviceQueue {
    explicit DeviceQueue(DeviceAddress address) : connection(std::move(address)) {}

    DeviceConnection connection;  // the thread's own
    std::mutex mutex;             // guards what follows
    std::condition_variable changed;
    DeviceJob job;  // that the thread has not begun
    std::optional<Result<Bytes>> answer;
    bool is_taken = false;    // from a job's handing in until its answer is taken or thrown away
    bool is_overdue = false;  // its caller has left
    bool is_closing = false;
    bool is_closed = false;
};

void serve_queue(const std::shared_ptr<DeviceQueue>& queue) {
    // A signal must neither interrupt a module, nor miss the thread that waits for it.
    ::sigset_t signals;
    ::sigfillset(&signals);
    ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    std::unique_lock lock(queue->mutex);
    while (true) {
        queue->changed.wait(lock, [&] { return queue->job || queue->is_closing; });
        if (queue->is_closing) {
            break;
        }
        const DeviceJob job = std::exchange(queue->job, nullptr);
        lock.unlock();
        Result<Bytes> answer = job(queue->connection);
        lock.lock();
        if (std::exchange(queue->is_overdue, false)) {
            queue->is_taken = false;
        } else {
            queue->answer = std::move(answer);
        }
        queue->changed.notify_all();
    }
    lock.unlock();
    queue->connection.close();
    lock.lock();
    queue->is_closed = true;
    queue->changed.notify_all();
}

}  // namespace

// A call into a PKCS #11 module cannot be interrupted. So the jobs run on a thread that owns all it needs, and which can be
// left behind. The device gets no other job until an overdue one has ended.
class KeyDevice::Worker {
  public:
    explicit Worker(DeviceAddress address)
        : queue_(std::make_shared<DeviceQueue>(std::move(address))) {}
    Worker(const Worker&) = delete;
    Worker& operator=(const Worker&) = delete;
    ~Worker() {
        if (!thread_.joinable()) {
            return;
        }
        std::unique_lock lock(queue_->mutex);
        queue_->is_closing = true;
        queue_->changed.notify_all();
        if (queue_->changed.wait_for(lock, kClosingTime, [this] { return queue_->is_closed; })) {
            lock.unlock();
            thread_.join();
        } else {
            thread_.detach();
        }
    }

    [[nodiscard]] const DeviceAddress& address() const { return queue_->connection.address(); }

    Result<Bytes> run(DeviceJob job, Deadline deadline) {
        const auto allowed = std::min(deadline.value_or(address().timeout), address().timeout);
        auto answer = run_until(std::move(job), std::chrono::steady_clock::now() + allowed);
        if (!answer) {
            return fail(Code::kDeviceSlow, address().text + ": no answer within " +
                                               std::to_string(allowed.count()) + " ms");
        }
        if (!*answer) {
            return fail(answer->error().code, address().text + ": " + answer->error().context);
        }
        return std::move(*answer);
    }

  private:
    std::optional<Result<Bytes>> run_until(DeviceJob job,
                                           std::chrono::steady_clock::time_point end) {
        DeviceQueue& queue = *queue_;
        std::unique_lock lock(queue.mutex);
        queue.changed.wait_until(lock, end, [&] { return !queue.is_taken || queue.is_overdue; });
        if (queue.is_taken) {
            return std::nullopt;
        }
        if (!thread_.joinable()) {
            thread_ = std::thread(&serve_queue, queue_);
        }
        queue.is_taken = true;
        queue.job = std::move(job);
        queue.changed.notify_all();
        queue.is_overdue =
            !queue.changed.wait_until(lock, end, [&] { return queue.answer.has_value(); });
        queue.is_taken = queue.is_overdue;
        queue.changed.notify_all();
        return std::exchange(queue.answer, std::nullopt);
    }

    const std::shared_ptr<DeviceQueue> queue_;
    std::thread thread_;  // begins with the first job
};

Result<std::shared_ptr<KeyDevice>> KeyDevice::open(DeviceAddress address,
                                                   std::optional<KeyAlgorithm> create) {
    auto device = std::make_shared<KeyDevice>(std::move(address), PublicKey());
    const auto connect = [create](DeviceConnection& connection) -> Result<Bytes> {
        SANQUAN_TRY_ASSIGN(const PublicKey key, connection.connect(create));
        return key.encode();
    };
    SANQUAN_TRY_ASSIGN(const Bytes encoded, device->worker_->run(connect, std::nullopt));
    SANQUAN_TRY_ASSIGN(device->key_, PublicKey::decode(encoded));
    return device;
}

KeyDevice::KeyDevice(DeviceAddress address, PublicKey key)
    : worker_(std::make_shared<Worker>(std::move(address))), key_(std::move(key)) {}

KeyDevice::~KeyDevice() = default;

const std::string& KeyDevice::address() const { return worker_->address().text; }

Result<Bytes> KeyDevice::sign(ByteView message, Deadline deadline) {
    return worker_->run(
        [key = key_, message = Bytes(message)](DeviceConnection& connection) {
            return connection.ask(key, [&](DeviceLink& link) -> Result<Bytes> {
                SANQUAN_TRY_ASSIGN(Bytes signature, link.sign(message));
                if (!verify(key, message, signature)) {
                    return fail(Code::kDeviceFailed, "its signature does not verify");
                }
                return signature;
            });
        },
        deadline);
}

Status KeyDevice::check(Deadline deadline) {
    SANQUAN_TRY(sign(kCheckMessage, deadline));
    return {};
}

bool KeyDevice::signs_digests() const {
    return worker_->address().program.empty() && key_.algorithm == KeyAlgorithm::kEcdsaP256;
}

Result<Bytes> KeyDevice::sign_digest(ByteView digest, Deadline deadline) {
    return worker_->run(
        [key = key_, digest = Bytes(digest)](DeviceConnection& connection) -> Result<Bytes> {
            SANQUAN_TRY(connection.just_now());
            return connection.ask(key, [&](DeviceLink& link) { return link.sign_digest(digest); });
        },
        deadline);
}

}  // namespace sanquan
