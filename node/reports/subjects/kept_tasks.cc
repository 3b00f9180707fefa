#include "node/reports/subjects/kept_tasks.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <optional>

#include "contracts/core/checks.h"
#include "contracts/core/records.h"
#include "contracts/market/disputes/disputes.h"
#include "contracts/market/market_rules.h"
#include "contracts/market/orders/stranded_orders.h"
#include "contracts/market/ownership/ownership_orders.h"
#include "ledger/model/state_keys.h"
#include "ledger/model/state_record.h"
#include "node/reports/subjects/filing.h"
#include "node/reports/subjects/selection.h"

namespace sanquan::reports::subjects {
namespace {

// BOUND: each takes a few kilobytes. With more, every page works out its assets.
constexpr std::ptrdiff_t kKeptAssetsMax = 20'000;

// The lists of the assets that may await the reader's decision.
Result<std::set<Bytes>> asset_lists_of(const Source& source, bool is_governor) {
    const auto holds = [&](wire::Role role, ByteView sector) {
        return holds_role(source.state, source.context, source.reader.organisation, role, sector);
    };
    const bool has_all = is_governor || holds(wire::SECRECY_AUTHORITY, {}) ||
                         holds(wire::CYBER_SECURITY_AUTHORITY, {});
    std::set<Bytes> names;
    SANQUAN_TRY(source.scan("sector/", [&](const Bytes& key, const Bytes& /*value*/) {
        if (const ByteView sector = split_key(key).id;
            has_all || holds(wire::SECTOR_AUTHORITY, sector)) {
            names.insert(list(ListKind::kSector, sector));
        }
    }));
    if (!names.empty()) {
        names.merge(security_review_lists(source));
    }
    return names;
}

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

// A view that notes in `subject` which keys are read, and the next of all the times that their records name.
// It calls no table empty, because the rules would then skip keys that a later block may write.
class KeptTasks::Reads final : public ReadView {
  public:
    explicit Reads(const Source& source) : source_(source) {}

    [[nodiscard]] std::optional<Bytes> get(ByteView key) const override {
        return bytes_in(share(key));
    }
    [[nodiscard]] SharedValue share(ByteView key) const override { return look_up(split_key(key)); }
    [[nodiscard]] SharedValue look_up(RecordKey key) const override {
        SharedValue value = source_.state.look_up(key);
        const Bytes joined = key.joined();
        subject.reads.push_back(key_fingerprint(joined));
        if (key.table == StateTable::kHolds) {
            subject.stale_from_ms = 0;  // No record says when an objection ceases to hold a price.
        } else if (value) {
            const auto [turn, is_new] = turns_ms_.try_emplace(joined, 0);
            if (const auto record = is_new ? decode_record(joined, value->bytes()) : nullptr) {
                turn->second = next_turn_in(*record);
            }
            subject.stale_from_ms = std::min(subject.stale_from_ms, turn->second);
        }
        return value;
    }

    void note_moment(std::uint64_t moment_ms) {
        subject.stale_from_ms =
            std::min(subject.stale_from_ms, next_turn_ms(moment_ms, source_.context.time.value));
    }

    mutable Subject subject;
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

void KeptTasks::clear() {
    stale_from_height_ = 0;
    asset_lists_.clear();
    stale_.clear();
    by_time_.clear();
    by_read_.clear();
    groups_.clear();
    subjects_.clear();
    assets_ = 0;
}

void KeptTasks::note_write(const Bytes& key) {
    if (key.starts_with("order/")) {
        stale_.insert(key);
    } else if (covers_any()) {
        note_asset(key);
    }
    const std::uint64_t print = key_fingerprint(key);
    for (auto at = by_read_.lower_bound({print, {}}); at != by_read_.end() && at->first == print;
         at = by_read_.erase(at)) {
        stale_.emplace(at->second);
    }
}

void KeptTasks::note_asset(ByteView key) {
    const ByteView table = key.substr(0, key.find('/') + 1);
    if (table == "asset/" || table == "dataset/" || std::ranges::count(kDatasetParts, table) > 0) {
        stale_.insert(keys::asset(key.substr(table.size())));
    }
}

void KeptTasks::forget_assets() {
    asset_lists_.clear();
    // Assets sort before orders.
    stale_.erase(stale_.begin(), stale_.lower_bound("order/"));
    while (assets_ > 0) {
        forget(Bytes(subjects_.begin()->first));
    }
}

// Notes the assets whose entries have come within the horizon since the last update.
Status KeptTasks::follow_assets(const Source& source, const ReadEntries& read,
                                std::uint64_t reach_ms) {
    SANQUAN_TRY_ASSIGN(auto names, asset_lists_of(source, governs_));
    if (names != asset_lists_ || reach_ms != reach_ms_) {
        forget_assets();
    }
    const Window unread{Window::Kind::kFrom, asset_lists_.empty() ? 0 : now_ms_ + reach_ms + 1};
    const auto read_rest = [&](const Bytes& name, const Bytes& after, std::size_t limit) {
        return read(name, std::max(after, place_in(name, unread)), limit);
    };
    const std::uint64_t now_ms = source.context.time.value;
    for (const Bytes& name : names) {
        SANQUAN_TRY(visit_current(read_rest, name, {now_ms, now_ms + reach_ms},
                                  [&](ByteView key, ByteView /*leads*/) { note_asset(key); }));
    }
    asset_lists_ = std::move(names);
    reach_ms_ = reach_ms;
    const auto is_new = [&](const Bytes& key) { return !has(key); };
    if (assets_ + std::count_if(stale_.begin(), stale_.lower_bound("order/"), is_new) >
        kKeptAssetsMax) {
        forget_assets();
    }
    return {};
}

bool KeptTasks::is_wanted(const Source& source, const Bytes& key) const {
    if (key.starts_with("order/")) {
        const auto order = contracts::peek<wire::OrderRecord>(source.state, key);
        return order && awaits_venue(*order) &&
               (order->exchange() == source.reader.organisation ||
                (governs_ && order->status() == wire::COMPLAINED));
    }
    const auto is_current = [&](const Entries::value_type& entry) {
        const Bytes name = entry.first.substr(0, entry.first.find('\0') + 1);
        return covers(name) &&
               entry.first <= place_in(name, {Window::Kind::kFrom, now_ms_ + reach_ms_});
    };
    const auto is_listed = [&](const Bytes& record) {
        return std::ranges::any_of(entries_of(source.state, source.context.chain, record),
                                   is_current);
    };
    return contracts::exists(source.state, key) &&
           (is_listed(key) || is_listed(keys::dataset(split_key(key).id)));
}

Status KeptTasks::update(const Source& source, const Options& options, const ReadEntries& read) {
    const contracts::Context& now = source.context;
    const std::string& party = source.reader.organisation;
    const bool governs_now = governs(source.state, party);
    if (now.height.value >= stale_from_height_ || now.time.value < now_ms_ || now.rules != rules_ ||
        governs_now != governs_) {
        clear();
        const auto note = [&](ByteView key, ByteView /*leads*/) { stale_.emplace(key); };
        SANQUAN_TRY(visit_current(read, list(ListKind::kVenue, party), {}, note));
        SANQUAN_TRY(governs_now ? visit_current(read, list(ListKind::kComplaints), {}, note)
                                : Status());
        stale_from_height_ = UINT64_MAX;
        rules_ = now.rules;
        governs_ = governs_now;
    }
    SANQUAN_TRY(follow_assets(source, read, task_horizon_ms(0, options.within_days)));
    now_ms_ = now.time.value;
    for (auto at = by_time_.begin(); at != by_time_.end() && at->first <= now_ms_; ++at) {
        stale_.emplace(at->second);
    }
    Reads reads(source);
    const Source watched{reads, {}, now, source.rows, source.from, source.reader};
    for (const Bytes& key : stale_) {
        forget(key);
        SANQUAN_TRY(is_wanted(source, key) ? work_out(watched, options, reads, key) : Status());
    }
    stale_.clear();
    stale_from_height_ = std::min(stale_from_height_, reads.next_activation);
    return {};
}

// INVARIANT: each moment that an office's duties compare with the present stands in a record that they read, or is noted.
// A subject for which that is not certain is stale at once.
Status KeptTasks::work_out(const Source& source, const Options& options, Reads& reads,
                           const Bytes& key) {
    const std::string& party = source.reader.organisation;
    reads.subject = {{}, {}, UINT64_MAX};
    const auto order =
        key.starts_with("order/") ? contracts::peek<wire::OrderRecord>(reads, key) : nullptr;
    bool is_certain = !order || (party != order->buyer() && party != order->seller() &&
                                 !contracts::sells_ownership(*order));
    const TaskQuery paged;
    Agenda agenda(source, options, &paged);
    agenda.note_moment = [&](std::uint64_t moment_ms) { reads.note_moment(moment_ms); };
    agenda.divert = [&](Duty duty, const Item& item) {
        // SECURITY: every member reads assets. The right to read any other record can end without a change to those that were read.
        const bool stays_readable = item.key == keys::governance() ||
                                    (item.key == key && (!order || party == order->exchange()));
        is_certain = is_certain && stays_readable;
        if (stays_readable || agenda.may_show(item)) {
            reads.note_moment(item.deadline_ms);
            reads.subject.tasks.push_back({duty,
                                           agenda.is_late(item),
                                           item,
                                           {task_place(duty, party, item, /*latest_first=*/false),
                                            task_place(duty, party, item, /*latest_first=*/true)}});
        }
    };
    if (order) {
        reads.note_moment(decision_deadline(reads, source.context, *order).value);
        if (const auto ruling = pending_ruling(reads, source.context, *order)) {
            reads.note_moment(ruling->final_from.value);
        }
        add_order_duties(agenda, *order);
    } else {
        SANQUAN_TRY(add_asset_decisions(agenda, Bytes(split_key(key).id)));
    }
    if (!is_certain) {
        reads.subject.stale_from_ms = 0;
    }
    keep(key, std::move(reads.subject));
    return {};
}

void KeptTasks::keep(const Bytes& key, Subject made) {
    const std::set<std::uint64_t> prints(made.reads.begin(), made.reads.end());
    made.reads = std::vector<std::uint64_t>(prints.begin(), prints.end());
    const auto& [kept_key, subject] = *subjects_.emplace(key, std::move(made)).first;
    assets_ += key.starts_with("asset/") ? 1 : 0;
    by_time_.emplace(subject.stale_from_ms, kept_key);
    for (const std::uint64_t print : subject.reads) {
        by_read_.emplace(print, kept_key);
    }
    for (const Task& task : subject.tasks) {
        TaskGroup& group = groups_[{task.duty, task.is_late}];
        group.front()[task.places.front()] = &task.item;
        group.back()[task.places.back()] = &task.item;
    }
}

void KeptTasks::forget(const Bytes& key) {
    const auto found = subjects_.find(key);
    if (found == subjects_.end()) {
        return;
    }
    const Subject& subject = found->second;
    by_time_.erase({subject.stale_from_ms, key});
    for (const std::uint64_t print : subject.reads) {
        by_read_.erase({print, key});
    }
    for (const Task& task : subject.tasks) {
        TaskGroup& group = groups_[{task.duty, task.is_late}];
        group.front().erase(task.places.front());
        group.back().erase(task.places.back());
    }
    assets_ -= key.starts_with("asset/") ? 1 : 0;
    subjects_.erase(found);
}

void KeptTasks::add_to(Agenda& agenda, const TaskQuery& query) const {
    // The counts of a search depend on every task.
    const bool is_search = !query.words.empty() || !query.sector.empty();
    for (const auto& [kind, group] : groups_) {
        const auto [duty, is_late] = kind;
        if (query.only_late && !is_late) {
            continue;
        }
        const auto& sorted = query.latest_first ? group.back() : group.front();
        std::size_t added = 0;
        for (auto at = is_search ? sorted.begin() : sorted.upper_bound(query.after);
             at != sorted.end() && (is_search || added <= query.limit); ++at, ++added) {
            agenda.add_readable(duty, agenda.party_in_question(), *at->second);
        }
        agenda.count(duty, sorted.size() - added, is_late);
    }
}

}  // namespace sanquan::reports::subjects
