#include "ledger/store/check_report.h"

#include <mutex>
#include <utility>

namespace sanquan {
namespace {

struct GuardedReport {
    std::mutex mutex;
    CheckReport report;
};

GuardedReport& guarded_report() {
    static GuardedReport guarded;
    return guarded;
}

}  // namespace

CheckReport check_report() {
    const std::lock_guard lock(guarded_report().mutex);
    return guarded_report().report;
}

void set_check_report(CheckReport report) {
    const std::lock_guard lock(guarded_report().mutex);
    guarded_report().report = std::move(report);
}

}  // namespace sanquan
