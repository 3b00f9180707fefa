#include "node/prune/archive.h"

#include <algorithm>
#include <functional>

namespace sanquan::node {
namespace {

constexpr auto kConfirmationLasts = std::chrono::seconds(5);

}  // namespace

std::string archive_fault(Height first, Height lost_before, bool is_damaged) {
    if (first > lost_before) {
        return "this is no archive node: its blocks begin at " + std::to_string(first.value);
    }
    return is_damaged ? "this is no archive node while its data is damaged" : "";
}

void Confirmations::note(const std::string& archive, Height height, Clock::time_point now) {
    if (height.value > 0) {
        entries_[archive] = {archive, height, now};
    } else {
        entries_.erase(archive);
    }
}

std::vector<Confirmations::Entry> Confirmations::reaching(Height least,
                                                          Clock::time_point now) const {
    std::vector<Entry> found;
    for (const auto& [name, entry] : entries_) {
        if (now - entry.heard < kConfirmationLasts && entry.height >= least) {
            found.push_back(entry);
        }
    }
    std::ranges::sort(found, std::greater<>(), &Entry::height);
    return found;
}

}  // namespace sanquan::node
