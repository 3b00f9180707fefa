#include "node/gateway/http/access_log.h"

#include <set>
#include <string_view>
#include <system_error>
#include <utility>

#include "ledger/display/time_text.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

constexpr std::uint64_t kAccessMinuteMs = 60'000;
constexpr std::uint64_t kAccessHourMs = 3'600'000;
constexpr Zone kAccessZone{0};
constexpr unsigned kFirstRefusalStatus = 400;
// BOUND: of one line, and of the memory that finds equal lines.
constexpr std::size_t kLoggedTargetBytesMax = 512;
constexpr std::size_t kSeenLinesMax = 20'000;
// The ledger needs the disk's last bytes more than the log does.
constexpr std::uintmax_t kAccessFreeBytesMin = 256U << 20U;

std::string access_field(const std::string& name, std::string_view value) {
    return value.empty() ? "" : ' ' + name + '=' + escape_log_value(value);
}

std::string access_file_name(TimeMs time) {
    return "access-" + date_text(time, kAccessZone) + ".log";
}

// It counts files instead of comparing dates, so that a clock that jumps ahead erases nothing.
void remove_old_access_files(const AccessLogConfig& config, const std::string& today) {
    std::set<std::string> earlier;
    std::error_code error;
    for (std::filesystem::directory_iterator at(config.dir, error), end; !error && at != end;
         at.increment(error)) {
        const std::string name = at->path().filename();
        if (name.starts_with("access-") && name.ends_with(".log") && name.size() == today.size() &&
            name < today) {
            earlier.insert(name);
        }
    }
    for (; earlier.size() > config.days; earlier.erase(earlier.begin())) {
        std::filesystem::remove(config.dir / *earlier.begin(), error);
    }
}

}  // namespace

AccessLog::AccessLog(AccessLogConfig config) : config_(std::move(config)) {}

AccessLog::~AccessLog() { write_counts(); }

void AccessLog::add(const AccessEntry& entry, TimeMs now) {
    const bool is_member = !entry.organisation.empty();
    const bool has_failed = entry.status >= kFirstRefusalStatus;
    if (config_.dir.empty() || config_.days == 0 || (!is_member && !has_failed)) {
        return;
    }
    // Programs often ask whether a record exists, which must not use up their lines for refusals.
    const bool is_refusal = has_failed && (!is_member || entry.code != Code::kNotFound);
    const std::string line =
        (is_refusal ? "refused" : "read") + access_field("organisation", entry.organisation) +
        access_field(is_member ? "key" : "claimed_key", entry.key) +
        access_field("address", entry.address) + access_field("route", entry.route) +
        access_field("status", std::to_string(entry.status)) +
        access_field("code", entry.code == Code::kOk ? std::string_view() : text(entry.code));
    const std::string target = access_field(
        "target", config_.targets ? entry.target.substr(0, kLoggedTargetBytesMax) : "");
    // BOUND: anybody can invent targets that fail, so those do not tell lines apart.
    const std::string kind = has_failed ? line : line + target;

    const std::lock_guard lock(mutex_);
    advance(now);
    if (const auto seen = seen_.find(kind);
        seen != seen_.end() && seen->second >= kEqualLinesPerMinute) {
        ++seen->second;
    } else if (!is_refusal || admit_refusal(entry)) {
        ++seen_[kind];
        write(line + target);
    }
    if (seen_.size() >= kSeenLinesMax) {
        write_counts();
    }
}

void AccessLog::tick(TimeMs now) {
    const std::lock_guard lock(mutex_);
    advance(now);
}

void AccessLog::advance(TimeMs now) {
    // Threads read the clock before they get the lock, so their times arrive slightly out of order.
    if (now < now_ && now_.value - now.value < kAccessMinuteMs) {
        return;
    }
    if (now.value / kAccessMinuteMs != now_.value / kAccessMinuteMs) {
        write_counts();
        file_.close();
        must_open_ = true;
    }
    if (now.value / kAccessHourMs != now_.value / kAccessHourMs) {
        budgets_ = {};
    }
    now_ = now;
}

bool AccessLog::admit_refusal(const AccessEntry& entry) {
    const bool is_member = !entry.organisation.empty();
    RefusalBudget& budget = is_member ? budgets_.front() : budgets_.back();
    const std::string caller = is_member ? access_field("organisation", entry.organisation)
                                         : access_field("address", entry.address);
    const auto used = budget.lines_of_caller.find(caller);
    const bool floods =
        used != budget.lines_of_caller.end() && used->second >= kRefusalsPerCallerAndHour;
    if (floods || budget.lines >= kRefusalsPerHour) {
        ++left_out_[floods ? caller : ""];
        return false;
    }
    ++budget.lines;
    ++budget.lines_of_caller[caller];
    return true;
}

void AccessLog::write_counts() {
    for (const auto& [line, count] : std::exchange(seen_, {})) {
        if (count > kEqualLinesPerMinute) {
            write(line + " count=" + std::to_string(count - kEqualLinesPerMinute));
        }
    }
    for (const auto& [caller, count] : std::exchange(left_out_, {})) {
        write("refused" + caller + " count=" + std::to_string(count));
    }
}

// Once a minute, so that the log follows the date and recovers from a full disk or a removed file.
void AccessLog::open_file() {
    std::error_code error;
    if (std::filesystem::create_directories(config_.dir, error)) {
        std::filesystem::permissions(config_.dir, std::filesystem::perms::owner_all, error);
    }
    const std::string name = access_file_name(now_);
    remove_old_access_files(config_, name);
    if (std::filesystem::space(config_.dir, error).available >= kAccessFreeBytesMin) {
        file_.open(config_.dir / name, std::ios::app);
    }
}

void AccessLog::write(const std::string& line) {
    const bool opens = std::exchange(must_open_, false);
    if (opens) {
        open_file();
    }
    const std::string time = rfc3339_text(now_, kAccessZone);
    if (lost_ > 0) {
        // The failed write may have left half a line.
        file_ << '\n' << time << " lost count=" << lost_ << '\n';
    }
    file_ << time << ' ' << line << '\n' << std::flush;
    lost_ = file_ ? 0 : lost_ + 1;
    if (lost_ == 1 || (lost_ > 0 && opens)) {
        log(LogLevel::kWarn, "access_log_failed",
            {{"folder", config_.dir.string()},
             {"lost", lost_},
             {"action", "make the folder writable, with 256 MiB free, or set access_log.dir"}});
    }
}

}  // namespace sanquan::node
