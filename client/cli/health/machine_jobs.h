// The units that are enabled on a machine, and when each background job last succeeded. `doctor` and the alert share it.
#pragma once

#include <chrono>
#include <filesystem>
#include <set>
#include <string>
#include <vector>

#include "ledger/base/ids.h"

namespace sanquan::cli {

struct MachineJob {
    std::string name;  // of its unit, without the ending
    std::chrono::seconds age_max;
    std::chrono::seconds last_success{};  // since 1970; 0: never
    bool is_hidden = false;               // from this user

    [[nodiscard]] bool is_overdue(TimeMs now) const {
        return last_success + age_max < std::chrono::milliseconds(now.value);
    }
};

// The enabled units of the machine whose root is `system`. Where a service keeps data, the backup's timer counts too, unless it is masked.
std::set<std::string> load_expected_units(const std::filesystem::path& system);
std::vector<MachineJob> load_machine_jobs(const std::filesystem::path& system);

// In Prometheus's text format. Writing them is a job too, which succeeds `now`.
std::string job_metrics(std::vector<MachineJob> jobs, TimeMs now);

}  // namespace sanquan::cli
