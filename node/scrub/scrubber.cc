#include "node/scrub/scrubber.h"

#include <pthread.h>

#include <algorithm>
#include <ranges>
#include <span>
#include <utility>

#include "ledger/store/leveldb_losses.h"
#include "ledger/store/storage_faults.h"
#include "node/base/log.h"
#include "node/base/wall_clock.h"
#include "node/scrub/repair.h"

namespace sanquan::node {
namespace {

using ScrubTime = std::chrono::steady_clock::duration;

constexpr ScrubTime kFirstPassAfter = std::chrono::seconds(1);
constexpr ScrubTime kSaveProgressEvery = std::chrono::seconds(2);
// Between passes the check rests nine times as long as it worked, within these bounds.
constexpr int kRestPerWork = 9;
constexpr ScrubTime kRestMin = std::chrono::minutes(1);
constexpr ScrubTime kRestMax = std::chrono::hours(24);
constexpr ScrubTime kLookUpEvery = std::chrono::seconds(2);  // while it rests or waits
constexpr ScrubTime kRepairGapMin = std::chrono::seconds(2);
constexpr ScrubTime kRepairGapMax = std::chrono::hours(1);
// A staged repair waits this long for the quorum to have a validator to spare.
constexpr ScrubTime kSpareWaitMax = std::chrono::minutes(10);
// BOUND: a failing disk must not make its node reopen without end.
constexpr std::size_t kReopeningsPerHourMax = 6;
constexpr std::size_t kLedgerStores =
    3;  // the first of kStoreFolders, whose damage can stop a node

// They outlive each opening of the node. One scrubber runs at a time.
std::vector<std::chrono::steady_clock::time_point>& recent_reopenings() {
    static std::vector<std::chrono::steady_clock::time_point> times;
    std::erase_if(times, [](auto time) {
        return std::chrono::steady_clock::now() - time > std::chrono::hours(1);
    });
    return times;
}

std::string folder_of_path(const std::string& path) { return path.substr(0, path.rfind('/')); }

}  // namespace

Scrubber::Scrubber(ScrubberParts parts)
    : parts_(std::move(parts)),
      source_(parts_.repair.genesis.chain, parts_.network),
      findings_(parts_.repair.directory) {
    parts_.repair.source = &source_;
    parts_.repair.goes_on = [this](std::size_t) { return goes_on(); };
}

Scrubber::~Scrubber() { stop(); }

void Scrubber::start() {
    thread_ = std::thread([this] { run(); });
    pthread_setname_np(thread_.native_handle(), "scrub");
}

void Scrubber::stop() {
    {
        const std::lock_guard lock(mutex_);
        is_stopping_ = true;
    }
    changed_.notify_all();
    source_.stop();
    if (thread_.joinable()) {
        thread_.join();
    }
}

void Scrubber::rescue(std::function<void()> give_up) {
    const std::lock_guard lock(mutex_);
    give_up_ = std::move(give_up);
    changed_.notify_all();
}

Status Scrubber::pause_until(Clock::time_point end) {
    std::unique_lock lock(mutex_);
    const auto is_called_away = [this] { return is_stopping_ || (give_up_ && !is_rescuing_); };
    return (end > Clock::now() ? changed_.wait_until(lock, end, is_called_away) : is_called_away())
               ? fail(Code::kStopping)
               : Status();
}

Status Scrubber::goes_on() { return pause_until({}); }

Status Scrubber::pace(std::size_t bytes) {
    const Clock::time_point turn = std::max(next_read_, Clock::now());
    next_read_ = turn + std::chrono::microseconds(bytes / parts_.megabytes_per_second);
    return pause_until(turn);
}

void Scrubber::run() {
    // A repair that the opening has installed is confirmed at once.
    const auto reviewed = review_damage();
    Status status =
        reviewed ? pause_until(Clock::now() + kFirstPassAfter) : tl::unexpected(reviewed.error());
    while (status || status.error().code != Code::kStopping) {
        if (!status) {
            log(LogLevel::kWarn, "data_check_paused", {{"error", to_string(status.error())}});
        }
        status = status ? check_and_rest() : pause_until(Clock::now() + kRestMin);
    }
    if (!findings_.checked_last().empty()) {
        findings_.save();
    }
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return is_stopping_ || give_up_; });
    const std::function<void()> give_up = is_stopping_ ? nullptr : give_up_;
    lock.unlock();
    if (give_up) {
        (rescue_stores() ? parts_.reopen : give_up)();
    }
}

Status Scrubber::check_and_rest() {
    const Clock::time_point began = Clock::now();
    const auto faults = storage_faults();
    const std::string last = findings_.checked_last();
    const auto* const resumed = std::ranges::find(kStoreFolders, folder_of_path(last));
    for (const auto* at = resumed == kStoreFolders.end() ? kStoreFolders.begin() : resumed;
         at != kStoreFolders.end(); ++at) {
        const std::string below = at == resumed ? last.substr(last.rfind('/') + 1) : std::string();
        SANQUAN_TRY(check_store(*at, below, [this](std::size_t bytes) { return pace(bytes); }));
    }
    findings_.note_pass(wall_clock());
    const Clock::time_point end =
        Clock::now() + std::clamp(kRestPerWork * (Clock::now() - began), kRestMin, kRestMax);
    // A read that has met damage ends the rest. While damage is known, such reads are no news.
    do {
        SANQUAN_TRY(repair_if_due());
        SANQUAN_TRY(pause_until(Clock::now() + kLookUpEvery));
    } while (Clock::now() < end && (!findings_.damaged().empty() || storage_faults() == faults));
    return {};
}

Status Scrubber::check_store(std::string_view folder, const std::string& below,
                             const ReadPace& pace) {
    const std::string& directory = parts_.repair.directory;
    SANQUAN_TRY_ASSIGN(const auto files, list_stored_files(directory, folder));
    for (const StoredFile& file : std::views::reverse(files)) {
        if (!below.empty() && !is_earlier_name(file.name, below)) {
            continue;
        }
        Status status = check_stored_file(directory, file, pace);
        if (!status && status.error().code != Code::kCorrupt) {
            return status;
        }
        if (!status && findings_.note_damage(file.path(), status.error())) {
            next_repair_ = {};
            repair_gap_ = {};
        }
        if (is_rescuing_) {
            continue;
        }
        findings_.note_checked(file.path());
        if (Clock::now() >= next_save_) {
            findings_.save();
            next_save_ = Clock::now() + kSaveProgressEvery;
        }
        SANQUAN_TRY(repair_if_due());
    }
    return {};
}

Result<std::vector<StoredFile>> Scrubber::review_damage() {
    const std::string& directory = parts_.repair.directory;
    std::vector<StoredFile> damaged;
    for (const auto& [path, reason] : std::map(findings_.damaged())) {
        const std::string folder = folder_of_path(path);
        SANQUAN_TRY_ASSIGN(const auto files, list_stored_files(directory, folder));
        const auto file = std::ranges::find(files, path, &StoredFile::path);
        const Status status = file == files.end()
                                  ? Status()
                                  : check_stored_file(directory, *file, parts_.repair.goes_on);
        if (status) {
            forget_storage_faults(folder);
            findings_.note_repaired(path);
        } else if (status.error().code == Code::kCorrupt) {
            damaged.push_back(*file);
        } else {
            return tl::unexpected(status.error());
        }
    }
    return damaged;
}

Result<bool> Scrubber::repair() {
    SANQUAN_TRY_ASSIGN(const auto damaged, review_damage());
    const RepairOutcome outcome =
        repair_files(parts_.repair, damaged, recent_reopenings().size() < kReopeningsPerHourMax);
    SANQUAN_TRY(goes_on());
    for (const auto& [path, reason] : outcome.reasons) {
        findings_.note_unrepaired(path, reason);
    }
    SANQUAN_TRY(review_damage());
    return outcome.must_reopen;
}

Status Scrubber::repair_if_due() {
    // The block store knows of the tables that it has set aside long before a pass reaches them.
    if (findings_.damaged().empty() && parts_.repair.blocks.is_damaged()) {
        const std::string folder(kBlocksFolder);
        SANQUAN_TRY_ASSIGN(const auto notes,
                           load_loss_notes(parts_.repair.directory + "/" + folder));
        for (const auto& [table, note] : notes) {
            findings_.note_damage(StoredFile{folder, table}.path(),
                                  {Code::kCorrupt, "it has lost records"});
        }
    }
    if (findings_.damaged().empty() || Clock::now() < next_repair_) {
        return {};
    }
    SANQUAN_TRY_ASSIGN(const bool must_reopen, repair());
    repair_gap_ = std::clamp(2 * repair_gap_, kRepairGapMin, kRepairGapMax);
    next_repair_ = Clock::now() + repair_gap_;
    if (!must_reopen) {
        return {};
    }
    for (const auto end = Clock::now() + kSpareWaitMax; parts_.is_needed() && Clock::now() < end;) {
        SANQUAN_TRY(pause_until(Clock::now() + kLookUpEvery));
    }
    recent_reopenings().push_back(Clock::now());
    parts_.reopen();
    return fail(Code::kStopping);
}

bool Scrubber::rescue_stores() {
    is_rescuing_ = true;
    for (const std::string_view folder : std::span(kStoreFolders).first(kLedgerStores)) {
        if (!check_store(folder, {}, parts_.repair.goes_on)) {
            return false;
        }
    }
    const bool had_damage = !findings_.damaged().empty();
    const Result<bool> must_reopen = repair();
    recent_reopenings().push_back(Clock::now());
    return must_reopen && (*must_reopen || (had_damage && findings_.damaged().empty()));
}

}  // namespace sanquan::node
