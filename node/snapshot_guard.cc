#include "node/snapshot_guard.h"

#include <semaphore.h>
#include <unistd.h>

#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdint>
#include <optional>
#include <string>
#include <thread>

#include "ledger/base/assert.h"
#include "ledger/codec/state_party.pb.h"
#include "ledger/model/block.h"
#include "ledger/model/state_keys.h"

namespace sanquan::node {
namespace {

struct SnapshotGuard {
    ::sem_t ended{};  // a signal handler may post a semaphore, but may take no lock
    std::atomic<bool> has_aborted = false;
    std::optional<Height> began_at;  // set once the guard is armed
    struct sigaction earlier_handler{};
};

thread_local SnapshotGuard* guard_of_thread = nullptr;

void on_guarded_abort(int signal) {
    SnapshotGuard* const guard = guard_of_thread;
    if (guard == nullptr) {  // another thread's abort is none of the snapshot's doing
        (void)std::signal(signal, SIG_DFL);
        (void)std::raise(signal);
        return;
    }
    guard->has_aborted = true;
    ::sem_post(&guard->ended);
    for (;;) {
        ::pause();
    }
}

void arm_guard(SnapshotGuard& guard, Height began_at) {
    guard.began_at = began_at;
    struct sigaction handler{};
    handler.sa_handler = on_guarded_abort;
    SANQUAN_ASSERT(::sigaction(SIGABRT, &handler, &guard.earlier_handler) == 0);
}

auto invalid_snapshot(Height began_at, const std::string& why) {
    return fail(Code::kSnapshotInvalid, "the state began with a snapshot at block " +
                                            std::to_string(began_at.value) + ", and " + why);
}

template <typename Record>
std::optional<Record> parse_suspect(const ReadView& state, ByteView key) {
    const std::optional<Bytes> bytes = state.get(key);
    Record record;
    return bytes && record.ParseFromString(*bytes) ? std::optional(record) : std::nullopt;
}

// Every copy is read this far, because the validators that prove a snapshot are named in it.
Status check_epoch_records(const ReadView& state, Height began_at) {
    const auto epochs = parse_suspect<wire::EpochsRecord>(state, keys::epochs());
    if (!epochs || epochs->count() == 0) {
        return invalid_snapshot(began_at, "it has no count of epochs");
    }
    for (Epoch epoch{0}; epoch.value < epochs->count(); epoch = epoch.next()) {
        const auto record = parse_suspect<wire::EpochRecord>(state, keys::epoch(epoch));
        const auto set = decode_stored_validator_set(record ? record->validator_set() : Bytes());
        if (!record || !set || set->epoch != epoch) {
            return invalid_snapshot(began_at, "its record of epoch " + std::to_string(epoch.value) +
                                                  " is missing or malformed");
        }
    }
    return {};
}

}  // namespace

Status guard_against_snapshot(const std::function<Status()>& work) {
    SnapshotGuard guard;
    SANQUAN_ASSERT(::sem_init(&guard.ended, 0, 0) == 0);
    Status result;
    std::thread worker([&] {
        guard_of_thread = &guard;
        result = work();
        guard_of_thread = nullptr;
        ::sem_post(&guard.ended);
    });
    while (::sem_wait(&guard.ended) != 0) {
        SANQUAN_ASSERT(errno == EINTR);
    }
    if (guard.has_aborted) {
        worker.detach();
    } else {
        worker.join();
    }
    ::sem_destroy(&guard.ended);
    if (!guard.began_at) {
        return result;
    }
    SANQUAN_ASSERT(::sigaction(SIGABRT, &guard.earlier_handler, nullptr) == 0);
    if (guard.has_aborted) {
        return invalid_snapshot(*guard.began_at,
                                "it holds what no block can have written; if nobody else has "
                                "handled this copy, keep it and report it");
    }
    return result;
}

Status suspect_snapshot(const StateStore& state) {
    const Height began_at = state.history_from();
    if (began_at.value == 0) {
        return {};
    }
    if (guard_of_thread != nullptr && !guard_of_thread->began_at) {
        arm_guard(*guard_of_thread, began_at);
    }
    return check_epoch_records(*state.head(), began_at);
}

}  // namespace sanquan::node
