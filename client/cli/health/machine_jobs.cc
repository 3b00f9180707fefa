#include "client/cli/health/machine_jobs.h"

#include <fmt/core.h>
#include <sys/stat.h>

#include <cerrno>

#include "client/seller/storage/kept_editions.h"

namespace sanquan::cli {
namespace {

// A day, and the six hours after which a backup's unit gives up.
constexpr std::chrono::hours kNightlyJobAgeMax{30};
constexpr std::chrono::hours kRunningJobAgeMax{1};

}  // namespace

std::set<std::string> load_expected_units(const std::filesystem::path& system) {
    const std::filesystem::path settings = system / "etc/systemd/system";
    std::set<std::string> units;
    for (const char* target : {"multi-user.target.wants", "timers.target.wants"}) {
        for (const std::string& unit : seller::sorted_names_in(settings / target)) {
            if (unit.starts_with("sanquan-")) {
                units.insert(unit);
            }
            if (unit.starts_with("sanquan-node@") || unit.starts_with("sanquan-serve@") ||
                unit == "sanquan-portal.service") {
                units.insert("sanquan-backup.timer");
            }
        }
    }
    std::erase_if(units, [&](const std::string& unit) {
        std::error_code ignored;
        return std::filesystem::read_symlink(settings / unit, ignored) == "/dev/null";
    });
    return units;
}

std::vector<MachineJob> load_machine_jobs(const std::filesystem::path& system) {
    std::vector<MachineJob> jobs;
    for (const std::string& unit : load_expected_units(system)) {
        const std::string name = unit.substr(0, unit.rfind('.'));
        const bool is_nightly =
            name == "sanquan-backup" || name.starts_with("sanquan-node-backup@");
        if (is_nightly || name == "sanquan-mirror" || name == "sanquan-watch") {
            const std::filesystem::path record = system / "var/cache" / name / "last-success";
            struct stat facts{};
            const bool is_hidden = ::lstat(record.c_str(), &facts) != 0 && errno == EACCES;
            jobs.push_back({name, is_nightly ? kNightlyJobAgeMax : kRunningJobAgeMax,
                            std::chrono::seconds(facts.st_mtim.tv_sec), is_hidden});
        }
    }
    return jobs;
}

std::string job_metrics(std::vector<MachineJob> jobs, TimeMs now) {
    jobs.push_back(
        {"sanquan-jobs", kRunningJobAgeMax,
         std::chrono::floor<std::chrono::seconds>(std::chrono::milliseconds(now.value))});
    std::string page;
    const auto add = [&](const char* metric, const char* help,
                         std::chrono::seconds MachineJob::* value) {
        page += fmt::format("# HELP {0} {1}\n# TYPE {0} gauge\n", metric, help);
        for (const MachineJob& job : jobs) {
            page += fmt::format("{}{{name={:?}}} {}\n", metric, job.name, (job.*value).count());
        }
    };
    add("sanquan_job_last_success_timestamp_seconds", "When the job last succeeded; 0 if never.",
        &MachineJob::last_success);
    add("sanquan_job_max_age_seconds", "How old that success may be.", &MachineJob::age_max);
    return page;
}

}  // namespace sanquan::cli
