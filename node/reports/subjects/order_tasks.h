// The tasks that open orders give to one exchange or supervisor, kept sorted and counted from one page to the next. Pure.
//
// The duties still decide every task. They are asked about an order again when a record that they read for it changes,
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

class OrderTasks final : public KeptOrders {
  public:
    // Every key that was written since the last update must come here before the next one.
    void note_write(const Bytes& key);
    // Brings the tasks level with the source, whose reader must be the same each time. Passes on the errors of `read`.
    Status update(const Source& source, const ReadEntries& read);
    // The next update starts from the lists.
    void clear();
    [[nodiscard]] std::size_t size() const { return orders_.size(); }

    [[nodiscard]] bool has(const Bytes& key) const override { return orders_.contains(key); }
    void add_to(Agenda& agenda, const TaskQuery& query) const override;

  private:
    class Reads;
    struct Task {
        Duty duty;
        bool is_late;
        Item item;
        std::array<TaskPlace, 2> places;  // with the earliest first, and with the latest first
    };
    struct Order {
        std::vector<Task> tasks;
        std::vector<std::uint64_t> reads;  // fingerprints of keys
        std::uint64_t stale_from_ms = 0;
    };
    using Pile = std::array<std::map<TaskPlace, const Item*>, 2>;         // by both places
    using NumberedOrders = std::set<std::pair<std::uint64_t, ByteView>>;  // keys of `orders_`

    void work_out(const Source& source, Reads& reads, const Bytes& key);
    void keep(const Bytes& key, Order made);
    void forget(const Bytes& key);

    // What all tasks rest on.
    std::uint64_t now_ms_ = 0;
    std::uint64_t stale_from_height_ = 0;
    RulesVersion rules_ = 0;
    bool governs_ = false;

    std::map<Bytes, Order> orders_;
    std::map<std::pair<Duty, bool>, Pile> piles_;  // by duty and lateness
    NumberedOrders by_read_;
    NumberedOrders by_time_;
    std::set<Bytes> stale_;
};

}  // namespace sanquan::reports::subjects
