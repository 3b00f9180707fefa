#include "node/reports/subjects/order_tasks.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <optional>

#include "contracts/core/records.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/state_record.h"
#include "node/reports/subjects/selection.h"

namespace sanquan::reports::subjects {
namespace {

// FNV-1a. Two keys with one fingerprint only cause needless work.
std::uint64_t key_fingerprint(ByteView key) {
    constexpr std::uint64_t kBasis = 0xcbf29ce484222325;
    constexpr std::uint64_t kPrime = 0x100000001b3;
    std::uint64_t sum = kBasis;
    for (const char octet : key) {
        sum = (sum ^ static_cast<std::uint8_t>(octet)) * kPrime;
    }
    return sum;
}

// The first time after now at which a comparison with the moment can turn out otherwise.
std::uint64_t next_turn_ms(std::uint64_t moment_ms, std::uint64_t now_ms) {
    return moment_ms < now_ms ? UINT64_MAX : std::max(moment_ms, now_ms + 1);
}

}  // namespace

// A view that notes in `order` which keys are read, and the next of all the times that their records name.
// It calls no table empty, because the rules would then skip keys that a later block may write.
class OrderTasks::Reads final : public ReadView {
  public:
    explicit Reads(const Source& source) : source_(source) {}

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override { return look_up(split_key(key)); }
    [[nodiscard]] SharedValue look_up(RecordKey key) const override {
        SharedValue value = source_.state.look_up(key);
        const Bytes joined = key.joined();
        order.reads.push_back(key_fingerprint(joined));
        if (key.table == StateTable::kHolds) {
            order.stale_from_ms = 0;  // No record says when an objection ceases to hold a price.
        } else if (value) {
            const auto [turn, is_new] = turns_ms_.try_emplace(joined, 0);
            if (const auto record = is_new ? decode_record(joined, value->bytes()) : nullptr) {
                turn->second = next_turn_in(*record);
            }
            order.stale_from_ms = std::min(order.stale_from_ms, turn->second);
        }
        return value;
    }

    void note_moment(std::uint64_t moment_ms) {
        order.stale_from_ms =
            std::min(order.stale_from_ms, next_turn_ms(moment_ms, source_.context.time.value));
    }

    mutable Order order;
    mutable std::uint64_t next_activation = UINT64_MAX;  // of any parameter or rule that was read

  private:
    [[nodiscard]] std::uint64_t next_turn_in(const google::protobuf::Message& record) const {
        using google::protobuf::FieldDescriptor;
        const auto& reflection = *record.GetReflection();
        const auto turn_at = [&](const FieldDescriptor* field, int i) -> std::uint64_t {
            if (field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
                return next_turn_in(field->is_repeated()
                                        ? reflection.GetRepeatedMessage(record, field, i)
                                        : reflection.GetMessage(record, field));
            }
            if (field->cpp_type() != FieldDescriptor::CPPTYPE_UINT64) {
                return UINT64_MAX;
            }
            const std::uint64_t number = field->is_repeated()
                                             ? reflection.GetRepeatedUInt64(record, field, i)
                                             : reflection.GetUInt64(record, field);
            if (field->name() == "activation_height" && number > source_.context.height.value) {
                next_activation = std::min(next_activation, number);
            }
            // A number that is no time only causes needless work.
            return next_turn_ms(number, source_.context.time.value);
        };
        std::vector<const FieldDescriptor*> fields;
        reflection.ListFields(record, &fields);
        std::uint64_t turn_ms = UINT64_MAX;
        for (const FieldDescriptor* field : fields) {
            const int count = field->is_repeated() ? reflection.FieldSize(record, field) : 1;
            for (int i = 0; i < count; ++i) {
                turn_ms = std::min(turn_ms, turn_at(field, i));
            }
        }
        return turn_ms;
    }

    const Source& source_;
    mutable std::map<Bytes, std::uint64_t> turns_ms_;  // by key
};

void OrderTasks::clear() {
    stale_from_height_ = 0;
    stale_.clear();
    by_time_.clear();
    by_read_.clear();
    piles_.clear();
    orders_.clear();
}

void OrderTasks::note_write(const Bytes& key) {
    if (key.starts_with("order/")) {
        stale_.insert(key);
    }
    const std::uint64_t print = key_fingerprint(key);
    for (auto at = by_read_.lower_bound({print, {}}); at != by_read_.end() && at->first == print;
         at = by_read_.erase(at)) {
        stale_.emplace(at->second);
    }
}

Status OrderTasks::update(const Source& source, const ReadEntries& read) {
    const contracts::Context& now = source.context;
    const std::string& party = source.reader.organisation;
    const bool governs_now = governs(source.state, party);
    if (now.height.value >= stale_from_height_ || now.time.value < now_ms_ || now.rules != rules_ ||
        governs_now != governs_) {
        clear();
        const auto note = [&](ByteView key, ByteView /*leads*/) { stale_.emplace(key); };
        SANQUAN_TRY(visit_current(read, list(Shelf::kVenue, party), {}, note));
        SANQUAN_TRY(governs_now ? visit_current(read, list(Shelf::kComplaints), {}, note)
                                : Status());
        stale_from_height_ = UINT64_MAX;
        rules_ = now.rules;
        governs_ = governs_now;
    }
    now_ms_ = now.time.value;
    for (auto at = by_time_.begin(); at != by_time_.end() && at->first <= now_ms_; ++at) {
        stale_.emplace(at->second);
    }
    Reads reads(source);
    const Source watched{reads, {}, now, source.rows, source.from, source.reader};
    for (const Bytes& key : stale_) {
        forget(key);
        const auto order = contracts::peek<wire::OrderRecord>(source.state, key);
        if (order && awaits_venue(*order) &&
            (order->exchange() == party || (governs_ && order->status() == wire::COMPLAINED))) {
            work_out(watched, reads, key);
        }
    }
    stale_.clear();
    stale_from_height_ = std::min(stale_from_height_, reads.next_activation);
    return {};
}

// INVARIANT: each moment that an office's duties compare with the present stands in a record that they read, or is noted here.
// An order for which that is not certain is stale at once.
void OrderTasks::work_out(const Source& source, Reads& reads, const Bytes& key) {
    const std::string& party = source.reader.organisation;
    reads.order = {{}, {}, UINT64_MAX};
    const auto order = contracts::peek_existing<wire::OrderRecord>(reads, key);
    bool is_certain =
        party != order->buyer() && party != order->seller() && !contracts::sells_ownership(*order);
    reads.note_moment(decision_deadline(reads, source.context, *order).value);
    if (const auto ruling = pending_ruling(reads, source.context, *order)) {
        reads.note_moment(ruling->final_from.value);
    }
    Options own;
    own.party = party;
    const TaskQuery paged;
    Agenda agenda(source, own, &paged);
    agenda.divert = [&](Duty duty, const Item& item) {
        // SECURITY: the right to read any other record can end without a change to those that were read.
        const bool stays_readable =
            item.key == keys::governance() || (item.key == key && party == order->exchange());
        is_certain = is_certain && stays_readable;
        if (stays_readable || agenda.may_show(item)) {
            reads.note_moment(item.deadline_ms);
            reads.order.tasks.push_back({duty,
                                         agenda.is_late(item),
                                         item,
                                         {task_place(duty, party, item, /*latest_first=*/false),
                                          task_place(duty, party, item, /*latest_first=*/true)}});
        }
    };
    add_order_duties(agenda, *order);
    if (!is_certain) {
        reads.order.stale_from_ms = 0;
    }
    keep(key, std::move(reads.order));
}

void OrderTasks::keep(const Bytes& key, Order made) {
    const std::set<std::uint64_t> prints(made.reads.begin(), made.reads.end());
    made.reads = std::vector<std::uint64_t>(prints.begin(), prints.end());
    const auto& [kept_key, order] = *orders_.emplace(key, std::move(made)).first;
    by_time_.emplace(order.stale_from_ms, kept_key);
    for (const std::uint64_t print : order.reads) {
        by_read_.emplace(print, kept_key);
    }
    for (const Task& task : order.tasks) {
        Pile& pile = piles_[{task.duty, task.is_late}];
        pile.front()[task.places.front()] = &task.item;
        pile.back()[task.places.back()] = &task.item;
    }
}

void OrderTasks::forget(const Bytes& key) {
    const auto found = orders_.find(key);
    if (found == orders_.end()) {
        return;
    }
    const Order& order = found->second;
    by_time_.erase({order.stale_from_ms, key});
    for (const std::uint64_t print : order.reads) {
        by_read_.erase({print, key});
    }
    for (const Task& task : order.tasks) {
        Pile& pile = piles_[{task.duty, task.is_late}];
        pile.front().erase(task.places.front());
        pile.back().erase(task.places.back());
    }
    orders_.erase(found);
}

void OrderTasks::add_to(Agenda& agenda, const TaskQuery& query) const {
    // The counts of a search depend on every task.
    const bool is_search = !query.words.empty() || !query.sector.empty();
    for (const auto& [kind, pile] : piles_) {
        const auto [duty, is_late] = kind;
        if (query.only_late && !is_late) {
            continue;
        }
        const auto& sorted = query.latest_first ? pile.back() : pile.front();
        std::size_t added = 0;
        for (auto at = is_search ? sorted.begin() : sorted.upper_bound(query.after);
             at != sorted.end() && (is_search || added <= query.limit); ++at, ++added) {
            agenda.add_readable(duty, agenda.party_in_question(), *at->second);
        }
        agenda.count(duty, sorted.size() - added, is_late);
    }
}

}  // namespace sanquan::reports::subjects
