// The tasks that open orders and assets give to one office, kept sorted and counted from one page to the next. Pure.
//
// The duties still decide every task. They are asked about such a subject again when a record that they read for it changes,
// or when a moment passes that could matter to them.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/reports/agenda.h"
#include "node/reports/subjects/lists.h"

namespace sanquan::reports::subjects {

class KeptTasks final : public KnownTasks {
  public:
    // Every key that was written since the last update must come here before the next one.
    void note_write(const Bytes& key);
    // Brings the tasks level with the source, whose reader is always the same, and is the party of `options`.
    // Passes on the errors of `read`.
    Status update(const Source& source, const Options& options, const ReadEntries& read);
    // The next update starts from the lists.
    void clear();
    [[nodiscard]] std::size_t size() const { return subjects_.size(); }
    // Whether it has all assets that stand in this list, themselves or through their datasets.
    [[nodiscard]] bool covers(const Bytes& name) const { return asset_lists_.contains(name); }
    [[nodiscard]] bool covers_any() const { return !asset_lists_.empty(); }

    [[nodiscard]] bool has(const Bytes& key) const override { return subjects_.contains(key); }
    void add_to(Agenda& agenda, const TaskQuery& query) const override;

  private:
    class Reads;
    struct Task {
        Duty duty;
        bool is_late;
        Item item;
        std::array<TaskPlace, 2> places;  // with the earliest first, and with the latest first
    };
    struct Subject {
        std::vector<Task> tasks;
        std::vector<std::uint64_t> reads;  // fingerprints of keys
        std::uint64_t stale_from_ms = 0;
    };
    using TaskGroup = std::array<std::map<TaskPlace, const Item*>, 2>;      // by both places
    using NumberedSubjects = std::set<std::pair<std::uint64_t, ByteView>>;  // keys of `subjects_`

    Status follow_assets(const Source& source, const ReadEntries& read, std::uint64_t reach_ms);
    void note_asset(ByteView key);
    void forget_assets();
    [[nodiscard]] bool is_wanted(const Source& source, const Bytes& key) const;
    Status work_out(const Source& source, const Options& options, Reads& reads, const Bytes& key);
    void keep(const Bytes& key, Subject made);
    void forget(const Bytes& key);

    // What all tasks rest on.
    std::uint64_t now_ms_ = 0;
    std::uint64_t stale_from_height_ = 0;
    RulesVersion rules_ = 0;
    bool governs_ = false;
    // What those from assets rest on besides.
    std::set<Bytes> asset_lists_;
    std::uint64_t reach_ms_ = 0;  // from now to the horizon

    std::map<Bytes, Subject> subjects_;
    std::ptrdiff_t assets_ = 0;                          // among them
    std::map<std::pair<Duty, bool>, TaskGroup> groups_;  // by duty and lateness
    NumberedSubjects by_read_;
    NumberedSubjects by_time_;
    std::set<Bytes> stale_;
};

}  // namespace sanquan::reports::subjects
