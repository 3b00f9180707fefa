// Compares the tasks that the lists of subjects find with those of a scan of the whole state.
//
// It files a record only when its value changes, as a node does, so an entry that rests on a stale fact shows.
#pragma once

#include <map>
#include <set>
#include <string>

#include "contracts/core/contract.h"
#include "ledger/state/overlay.h"
#include "node/reports/subjects/kept_tasks.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::contracts::testing {

class InboxOracle {
  public:
    // Files what has changed. The overlay lies over an empty state.
    void follow(const Overlay& state, const Chain& chain);
    // The first task of any party's inbox, or of the report about everybody, on which the two ways differ; or nothing.
    // Successive calls look ahead by different numbers of days.
    std::string difference(const Overlay& state, const Chain& chain, Height height, TimeMs time);
    // The kinds of task that were compared so far.
    [[nodiscard]] const std::set<std::string>& kinds() const { return kinds_; }

  private:
    struct Filed {
        std::optional<Bytes> value;
        reports::subjects::Entries places;
    };

    void file(const Overlay& state, const Chain& chain, const Bytes& key);
    std::string compare(const reports::Source& whole, const reports::Options& options,
                        const reports::subjects::ReadEntries& read);

    std::map<Bytes, Filed> filed_;
    std::map<std::string, reports::subjects::KeptTasks> kept_;  // by party and horizon
    reports::subjects::Entries entries_;
    std::set<std::string> kinds_;
    std::size_t calls_ = 0;
};

}  // namespace sanquan::contracts::testing
