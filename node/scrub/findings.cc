#include "node/scrub/findings.h"

#include <sstream>
#include <utility>

#include "ledger/base/number.h"
#include "ledger/store/env.h"
#include "node/base/log.h"

namespace sanquan::node {
namespace {

constexpr const char* kFindingsFile = "scrub";
constexpr std::uint64_t kFindingsBytesMax = 1U << 20U;

}  // namespace

Findings::Findings(std::string directory) : directory_(std::move(directory)) {
    report_.is_enabled = true;
    report_.repaired = check_report().repaired;
    std::istringstream lines(
        read_whole_file(posix_env(), directory_ + "/" + kFindingsFile, kFindingsBytesMax)
            .value_or(Bytes()));
    std::string line;
    std::getline(lines, line);
    if (const auto last_pass = parse_whole<std::uint64_t>(line)) {
        report_.last_pass = TimeMs{*last_pass};
        std::getline(lines, checked_last_);
        while (std::getline(lines, line)) {
            report_.damaged.try_emplace(line);
        }
    }
    set_check_report(report_);
}

void Findings::note_pass(TimeMs now) {
    // Small stores are checked every minute, which would fill the log.
    constexpr std::uint64_t kHourMs = 3'600'000;
    log(now.value / kHourMs == report_.last_pass.value / kHourMs ? LogLevel::kDebug
                                                                 : LogLevel::kInfo,
        "data_checked", {{"damaged_files", report_.damaged.size()}});
    report_.last_pass = now;
    checked_last_.clear();
    save();
}

bool Findings::note_damage(const std::string& path, const Error& error) {
    if (!report_.damaged.try_emplace(path).second) {
        return false;
    }
    log(LogLevel::kError, "file_damaged",
        {{"file", path},
         {"error", to_string(error)},
         {"action", "the node tries to repair it; check the disk"}});
    save();
    return true;
}

void Findings::note_unrepaired(const std::string& path, const std::string& reason) {
    if (std::exchange(report_.damaged[path], reason) != reason) {
        log(LogLevel::kError, "file_not_repaired",
            {{"file", path},
             {"why", reason},
             {"action", "the node keeps trying; run sanquan doctor"}});
        set_check_report(report_);
    }
}

void Findings::note_repaired(const std::string& path) {
    report_.damaged.erase(path);
    ++report_.repaired;
    log(LogLevel::kInfo, "file_repaired", {{"file", path}});
    save();
}

void Findings::save() const {
    set_check_report(report_);
    std::string text = std::to_string(report_.last_pass.value) + "\n" + checked_last_ + "\n";
    for (const auto& [path, reason] : report_.damaged) {
        text.append(path).append("\n");
    }
    if (const Status saved = write_file_atomically(posix_env(), directory_, kFindingsFile, text);
        !saved) {
        log(LogLevel::kWarn, "data_check_not_saved", {{"error", to_string(saved.error())}});
    }
}

}  // namespace sanquan::node
