#include "ledger/store/storage_faults.h"

#include <mutex>
#include <utility>

namespace sanquan {
namespace {

struct FaultBook {
    std::mutex mutex;
    std::map<std::string, std::uint64_t> counts;
    FaultListener listener;
};

FaultBook& fault_book() {
    static FaultBook book;
    return book;
}

std::string& last_fault_of_thread() {
    thread_local std::string context;
    return context;
}

}  // namespace

tl::unexpected<Error> storage_fault(const std::string& folder, Error error) {
    const std::string store = folder.substr(folder.rfind('/') + 1);
    last_fault_of_thread() = error.context;
    FaultBook& book = fault_book();
    const std::lock_guard lock(book.mutex);
    ++book.counts[store];
    if (book.listener) {
        book.listener(store, error);
    }
    return tl::unexpected(std::move(error));
}

void note_state_damage(const Error& error) {
    if (error.code == Code::kCorrupt && error.context != last_fault_of_thread()) {
        storage_fault("state", error);
    }
    last_fault_of_thread().clear();
}

std::map<std::string, std::uint64_t> storage_faults() {
    const std::lock_guard lock(fault_book().mutex);
    return fault_book().counts;
}

void forget_storage_faults(const std::string& folder) {
    const std::lock_guard lock(fault_book().mutex);
    fault_book().counts.erase(folder.substr(folder.rfind('/') + 1));
}

void listen_for_storage_faults(FaultListener listener) {
    const std::lock_guard lock(fault_book().mutex);
    fault_book().listener = std::move(listener);
}

}  // namespace sanquan
