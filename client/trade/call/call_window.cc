#include "client/trade/call/call_window.h"

#include <fcntl.h>
#include <sys/mman.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>
#include <span>
#include <system_error>
#include <tuple>
#include <utility>

#include "ledger/crypto/digest.h"
#include "ledger/crypto/random.h"

namespace sanquan::trade {
namespace {

// BOUND: calls that run or were cut, and ids that are remembered as answered.
constexpr std::size_t kSlotsMax = 1'024;
constexpr std::size_t kAnsweredRows = 4'096;
constexpr std::size_t kAnsweredPerRow = 8;
// A seller keeps an answer for a day.
constexpr std::uint64_t kAnswerKeptMs = 86'400'000;
// Later, the same request without an id asks for a fresh answer.
constexpr std::uint64_t kCutCallMs = 600'000;
constexpr std::chrono::milliseconds kOtherProcessPoll{10};

using IdBytes = std::array<char, 16>;

struct Slot {
    std::uint64_t meter;    // 0: the slot is free
    std::uint64_t owner;    // 0: nobody waits for the answer
    std::uint64_t request;  // odd; 0 if the user chose the id, or no retry can help
    std::uint64_t sent_ms;
    IdBytes id;      // its digest
    IdBytes random;  // the id, unless the user chose it
};

struct Answered {
    std::uint64_t sent_ms;
    IdBytes id;
};

IdBytes digest_of_id(const std::string& id) {
    IdBytes bytes{};
    std::memcpy(bytes.data(), hash(HashAlgorithm::kSha256, {id}).view().data(), bytes.size());
    return bytes;
}

std::string id_text(const IdBytes& random) {
    return to_hex(ByteView(random.data(), random.size()));
}

std::uint64_t less_by(std::uint64_t value, std::uint64_t taken) {
    return value - std::min(value, taken);
}

// Each process locks one byte far behind the file's end. The system releases it when the process dies.
struct flock lock_of(std::uint64_t owner) {
    struct flock range = {};
    range.l_type = F_WRLCK;
    range.l_whence = SEEK_SET;
    range.l_start = static_cast<off_t>(owner);
    range.l_len = 1;
    return range;
}

}  // namespace

// The file. All zeros is its first state. Profiles keep it across releases, so its layout must not change.
struct CallWindow::Shared {
    MeterTerms terms;
    std::uint64_t received;
    std::uint64_t total;
    std::uint64_t lost;  // calls that earlier meters paid for, and whose answers never came
    std::uint64_t is_written_off;
    std::uint64_t slots_used;  // no later slot was ever taken
    std::array<Slot, kSlotsMax> all_slots;
    std::array<std::array<Answered, kAnsweredPerRow>, kAnsweredRows> answered;

    std::span<Slot> slots() { return {all_slots.data(), std::min(slots_used, kSlotsMax)}; }

    [[nodiscard]] std::uint64_t lost_at(std::uint64_t claimed) const {
        return is_written_off != 0 ? 0 : lost + less_by(claimed, received);
    }

    // The id's entry, or else the oldest of its row.
    Answered& entry_for(const IdBytes& id) {
        std::size_t row = 0;
        std::memcpy(&row, id.data(), sizeof row);
        auto& entries = answered.at(row % kAnsweredRows);
        auto* found = std::ranges::find(entries, id, &Answered::id);
        return found != entries.end() ? *found
                                      : *std::ranges::min_element(entries, {}, &Answered::sent_ms);
    }

    // A free slot. Once there is none, the oldest cut call of an earlier meter gives way.
    Slot* find_free_slot() {
        Slot* oldest = nullptr;
        for (Slot& slot : slots()) {
            if (slot.meter == 0) {
                return &slot;
            }
            if (slot.meter != terms.meter &&
                (oldest == nullptr || slot.sent_ms < oldest->sent_ms)) {
                oldest = &slot;
            }
        }
        return slots_used < kSlotsMax ? &all_slots.at(slots_used++) : oldest;
    }
};

// Keeps out the other threads and the other processes.
class CallWindow::Turn {
  public:
    explicit Turn(CallWindow& window) : lock_(window.mutex_), file_(window.file_) {
        std::ignore =
            file_.lock(/*wait=*/true);  // open() has shown that this file system has locks
    }
    ~Turn() { file_.unlock(); }
    Turn(const Turn&) = delete;
    Turn& operator=(const Turn&) = delete;

  private:
    std::lock_guard<std::mutex> lock_;
    const OpenFile& file_;
};

Result<std::unique_ptr<CallWindow>> CallWindow::open(const std::filesystem::path& file) {
    auto opened = OpenFile::open(file, O_RDWR | O_CREAT);
    if (!opened) {
        return fail(Code::kIo, file.string() + ": " + opened.error().context);
    }
    const int descriptor = opened->descriptor();
    // The space is taken now, because a full disk would otherwise kill the process when it writes to the memory.
    if (const int error = ::posix_fallocate(descriptor, 0, sizeof(Shared)); error != 0) {
        return fail(Code::kIo, file.string() + ": " + std::generic_category().message(error));
    }
    const std::uint64_t owner = (random_number() >> 3U) + sizeof(Shared);
    struct flock range = lock_of(owner);
    void* memory =
        ::fcntl(descriptor, F_OFD_SETLK, &range) != 0
            ? MAP_FAILED
            : ::mmap(nullptr, sizeof(Shared), PROT_READ | PROT_WRITE, MAP_SHARED, descriptor, 0);
    if (memory == MAP_FAILED) {
        return fail(Code::kIo, file.string() + ": " + last_system_error());
    }
    return std::make_unique<CallWindow>(std::move(*opened), static_cast<Shared*>(memory), owner);
}

CallWindow::CallWindow(OpenFile file, Shared* shared, std::uint64_t owner)
    : file_(std::move(file)), shared_(shared), owner_(owner) {}

CallWindow::~CallWindow() { ::munmap(shared_, sizeof(Shared)); }

bool CallWindow::is_running(std::uint64_t owner) const {
    if (owner == 0 || owner == owner_) {
        return owner != 0;
    }
    struct flock range = lock_of(owner);
    return ::fcntl(file_.descriptor(), F_OFD_GETLK, &range) != 0 || range.l_type != F_UNLCK;
}

std::uint64_t CallWindow::count_running() const {
    return static_cast<std::uint64_t>(std::ranges::count_if(
        shared_->slots(), [this](const Slot& slot) { return is_running(slot.owner); }));
}

void CallWindow::use_meter(const MeterTerms& terms) {
    const Turn turn(*this);
    if (shared_->terms.meter != terms.meter) {
        shared_->lost = shared_->lost_at(terms.previous_claimed);
        shared_->is_written_off = 0;
        shared_->received = 0;
        shared_->total = 0;
    }
    shared_->terms = terms;
}

// A retry needs no room, because the seller has its answer or says that it never charged for it.
bool CallWindow::take_again(const PlaceRequest& wanted, WindowPlace& place) {
    if (wanted.was_received) {
        place.room = WindowRoom::kTaken;
        return true;
    }
    const bool is_named = !wanted.id.empty();
    const IdBytes id = is_named ? digest_of_id(wanted.id) : IdBytes();
    if (is_named) {
        const Answered& entry = shared_->entry_for(id);
        if (entry.id == id && less_by(wanted.now.value, entry.sent_ms) < kAnswerKeptMs) {
            place.room = WindowRoom::kTaken;
            place.first_sent = {entry.sent_ms};
            return true;
        }
    }
    for (Slot& slot : shared_->slots()) {
        const std::uint64_t age_ms = less_by(wanted.now.value, slot.sent_ms);
        const bool is_same = slot.meter != 0 && (is_named ? slot.id == id && age_ms < kAnswerKeptMs
                                                          : slot.request == (wanted.request | 1U) &&
                                                                age_ms < kCutCallMs);
        if (is_same && !is_running(slot.owner)) {
            slot.owner = owner_;
            place.room = WindowRoom::kTaken;
            place.id = is_named ? wanted.id : id_text(slot.random);
            slot.request = is_named ? 0 : slot.request;
            place.first_sent = {slot.sent_ms};
            place.slot = static_cast<int>(&slot - shared_->all_slots.data());
            return true;
        }
        if (is_same && is_named) {
            return true;
        }
    }
    return false;
}

void CallWindow::take_new(const PlaceRequest& wanted, WindowPlace& place) {
    Shared& shared = *shared_;
    std::uint64_t needed = shared.received + 1;
    for (const Slot& slot : shared.slots()) {
        needed += slot.meter == wanted.meter ? 1U : 0U;
    }
    const std::uint64_t most =
        std::min(shared.terms.calls, shared.received + less_by(shared.terms.window, shared.lost));
    Slot* slot = needed <= most ? shared.find_free_slot() : nullptr;
    if (slot == nullptr) {
        const WindowRoom full =
            needed > shared.terms.calls ? WindowRoom::kMeterFull : WindowRoom::kWindowFull;
        place.room = count_running() > 0 ? WindowRoom::kBusy : full;
        return;
    }
    if (shared.total < needed || wanted.must_rise) {
        // Signing ahead saves a busy program and its seller most signatures. It also bridges counts that a power cut has lost.
        const std::uint64_t answered =
            std::max(wanted.answered, wanted.must_rise ? shared.received : 0);
        shared.total =
            std::max(shared.total, std::min(most, needed + less_by(answered, shared.lost)));
    }
    IdBytes random{};
    if (wanted.id.empty()) {
        fill_random(random.data(), random.size());
        place.id = id_text(random);
    }
    const std::uint64_t request = wanted.id.empty() ? wanted.request | 1U : 0;
    *slot = {wanted.meter, owner_, request, wanted.now.value, digest_of_id(place.id), random};
    place.room = WindowRoom::kTaken;
    place.first_sent = wanted.now;
    place.slot = static_cast<int>(slot - shared.all_slots.data());
}

WindowPlace CallWindow::take(const PlaceRequest& wanted) {
    const Turn turn(*this);
    WindowPlace place{WindowRoom::kBusy, wanted.id, 0, wanted.meter};
    if (shared_->terms.meter != wanted.meter) {
        place.room = WindowRoom::kMeterChanged;
        return place;
    }
    place.may_be_paid = take_again(wanted, place);
    if (!place.may_be_paid) {
        take_new(wanted, place);
    }
    place.total = shared_->total;
    return place;
}

void CallWindow::leave(const WindowPlace& place, CallOutcome outcome) {
    const Turn turn(*this);
    Shared& shared = *shared_;
    left_.notify_one();
    if (place.slot < 0) {
        return;
    }
    Slot& slot = shared.all_slots.at(static_cast<std::size_t>(place.slot));
    if (slot.owner != owner_ || slot.sent_ms != place.first_sent.value) {  // it has given way
        return;
    }
    if (outcome == CallOutcome::kUnknown || outcome == CallOutcome::kLost) {
        slot.request = outcome == CallOutcome::kLost ? 0 : slot.request;
        slot.owner = 0;
        return;
    }
    if (outcome != CallOutcome::kNotCharged && slot.request == 0) {
        shared.entry_for(slot.id) = {slot.sent_ms, slot.id};
    }
    // ORDER: the slot goes first, so that a kill in between cannot count one answer twice.
    slot = {};
    if (outcome == CallOutcome::kReceived && place.meter == shared.terms.meter) {
        ++shared.received;
    } else if (outcome == CallOutcome::kReceived || outcome == CallOutcome::kReceivedEarlierPaid) {
        shared.lost = less_by(shared.lost, 1);
    }
}

void CallWindow::wait() {
    std::unique_lock lock(mutex_);
    left_.wait_for(lock, kOtherProcessPoll);
}

std::uint64_t CallWindow::received() {
    const Turn turn(*this);
    return shared_->received;
}

std::uint64_t CallWindow::unanswered(std::uint64_t claimed) {
    const Turn turn(*this);
    return less_by(shared_->lost_at(claimed), count_running());
}

std::uint64_t CallWindow::overcharged() {
    const Turn turn(*this);
    const auto pending = std::ranges::count_if(shared_->slots(), [this](const Slot& slot) {
        return slot.meter != 0 && slot.meter != shared_->terms.meter;
    });
    return less_by(shared_->lost, static_cast<std::uint64_t>(pending));
}

void CallWindow::write_off() {
    const Turn turn(*this);
    shared_->is_written_off = 1;
}

}  // namespace sanquan::trade
