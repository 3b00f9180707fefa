#include "node/prune/archive.h"

#include <algorithm>

#include "ledger/store/check_report.h"

namespace sanquan::node {
namespace {

constexpr auto kConfirmationLasts = std::chrono::seconds(5);

}  // namespace

std::string archive_fault(const BlockStore& blocks) {
    if (const Height first = blocks.first_height().value_or(Height{}); first.value > 0) {
        return "this is no archive node: its blocks begin at " + std::to_string(first.value);
    }
    return check_report().damaged.empty() ? ""
                                          : "this is no archive node while its data is damaged";
}

ArchivedMessage confirm_archived(const BlockStore& blocks, Height wanted) {
    const Height height = std::min(wanted, blocks.height().value_or(Height{}));
    const auto digest = blocks.digest(height);
    return digest && archive_fault(blocks).empty() ? ArchivedMessage{height, *digest}
                                                   : ArchivedMessage{};
}

void Confirmations::note(const std::string& archive, const ArchivedMessage& answer,
                         const BlockStore& blocks, Clock::time_point now) {
    if (answer.height.value > 0 && blocks.digest(answer.height) == answer.digest) {
        entries_[archive] = {archive, answer.height, now};
    } else {
        entries_.erase(archive);
    }
}

std::optional<Confirmations::Entry> Confirmations::best(Clock::time_point now) const {
    std::optional<Entry> found;
    for (const auto& [name, entry] : entries_) {
        if (now - entry.heard < kConfirmationLasts && (!found || entry.height > found->height)) {
            found = entry;
        }
    }
    return found;
}

}  // namespace sanquan::node
